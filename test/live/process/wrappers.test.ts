import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test, vi } from "vitest";
import { startGroup } from "../../../src/live/process/index.ts";
import { sample } from "../../long.ts";

/**
 * Logs each signal, and that it has saved its data. It writes these events into a file too.
 * It also logs while it waits, and dies if nothing reads its log. With QUIET, it only prints the first line.
 */
const SERVICE = `const fs = require("node:fs");
const log = (line) => process.env.QUIET || fs.writeSync(1, line + "\\n");
const note = (event) => { fs.appendFileSync("events", event + "\\n"); log(event); };
process.on("SIGTERM", () => {
  note("signal");
  setTimeout(() => { note("saved"); process.exit(); }, 300);
});
if (process.env.TITLE) process.title = process.env.TITLE;
if (process.env.WORKER) require("node:child_process").spawn("sleep", ["170"]);
setInterval(log, 100, "waiting");
setTimeout(process.exit, 170000);
fs.writeSync(1, "ready\\n");`;

/** Closes when the file `stop` appears, and dies of SIGTERM. With IN_THREAD, its main thread sleeps all the time, as in a JVM. */
const STOP_FILE_SERVICE = `const fs = require("node:fs");
const { Worker, isMainThread } = require("node:worker_threads");
const note = (event) => { fs.appendFileSync("events", event + "\\n"); fs.writeSync(1, event + "\\n"); };
if (isMainThread && process.env.IN_THREAD) new Worker(__filename);
else {
  const timer = setInterval(() => {
    if (!fs.existsSync("stop")) return;
    clearInterval(timer);
    note("saved");
  }, 300);
  fs.writeSync(1, "ready\\n");
}`;

interface Wrapper {
  name: string;
  /** Starts `"$@"`, or the same command from the Makefile or package.json. */
  script: string;
  graceMs?: number;
  signalsGroup?: boolean;
  /** Whether it asks the service to close through a file. The service must then get no signal. */
  usesStopFile?: boolean;
}

const BUSY_TRAP = `trap true TERM; "$@"; true`;
const STOP_FILE_TRAP = `trap ': > stop; exit' TERM; "$@" & wait`;

const NPM_START = "npm start --silent --no-update-notifier";
const WRAPPERS: Wrapper[] = [
  { name: "no wrapper", script: 'exec "$@"' },
  { name: "make", script: "exec make --silent" },
  { name: "npm start", script: `exec ${NPM_START}` },
  { name: "timeout", script: 'exec timeout 170 "$@"' },
  { name: "timeout and a script", script: `exec timeout 170 sh -c '"$@"; true' sh "$@"` },
  { name: "timeout and npm start", script: `exec timeout 170 ${NPM_START}` },
  {
    name: "a script that passes it to its whole group",
    script: `trap 'trap - TERM; kill 0' TERM; sh -c '"$@"; true' sh "$@" & wait`,
    signalsGroup: true,
  },
  { name: "a script that dies at once", script: '"$@"; true' },
  { name: "a script with a trap for EXIT", script: `exec bash -c 'trap : EXIT; "$@"' bash "$@"`, graceMs: 4000 },
  {
    name: "a script that passes it to one with a trap for EXIT",
    script: `trap 'kill $!; wait' TERM; bash -c 'trap : EXIT; "$@"' bash "$@" & wait`,
    graceMs: 6000,
  },
  { name: "a script that passes it on", script: `trap 'sleep 0.1; kill $!; wait' TERM; "$@" & wait` },
  { name: "a script that passes it on, and exits", script: `trap 'kill $!' TERM; "$@" & wait` },
  { name: "a script that ignores it", script: `trap '' TERM; "$@"; true` },
  { name: "a script that only handles it after the service", script: BUSY_TRAP, graceMs: 6000 },
  {
    name: "three such scripts",
    script: `set -- sh -c '${BUSY_TRAP}' sh "$@"; set -- sh -c '${BUSY_TRAP}' sh "$@"; ${BUSY_TRAP}`,
    graceMs: 4000,
  },
  {
    name: "timeout and a script with a trap for EXIT",
    script: `exec timeout 170 bash -c 'trap : EXIT; "$@"' bash "$@"`,
    graceMs: 4000,
  },
  {
    name: "timeout and a script that passes it on in a trap for EXIT",
    script: `exec timeout 170 bash -c 'trap "kill \\$!" EXIT; "$@" & wait' bash "$@"`,
    graceMs: 4000,
  },
  {
    name: "a script that waits for its own tee",
    script: `exec bash -c 'exec > >(tee own.log) 2>&1; TEE=$!; "$@" & trap "kill $!; wait $! $TEE" TERM; wait' bash "$@"`,
    graceMs: 6000,
  },
  { name: "its own name timeout", script: 'TITLE=timeout exec "$@"' },
  { name: "its own name timeout, with a worker", script: 'TITLE=timeout WORKER=1 exec "$@"' },
  {
    name: "a script that needs another child until then",
    script: `sleep 170 & A=$!; trap 'kill $!; wait $!; kill $A || echo early' TERM; "$@" & wait`,
  },
  { name: "a script that writes a stop file, and exits", script: STOP_FILE_TRAP, usesStopFile: true },
  {
    name: "a stop file that another thread reads",
    script: `export IN_THREAD=1; ${STOP_FILE_TRAP}`,
    usesStopFile: true,
  },
];

interface Layout {
  name: string;
  /** The command that the wrapper runs. */
  inner: string;
  /** The command that runs the wrapper as `"$@"`. */
  outer?: string;
}

const START = `"${process.execPath}" service.cjs`;
const LAYOUTS: Layout[] = [
  { name: "without a pipe", inner: START },
  { name: "with a pipe", inner: `${START} | tee log` },
  { name: "with a pipe after the wrapper", inner: START, outer: '"$@" | cat | tee log' },
  { name: "with a process substitution", inner: `bash -c 'exec ${START} > >(tee log)'` },
];

const hasMake = spawnSync("sh", ["-c", "command -v make"]).status === 0;
const root = mkdtempSync(join(tmpdir(), "kwire-wrappers-"));
// Most cases only wait.
vi.setConfig({ maxConcurrency: 12 });
afterAll(() => {
  vi.resetConfig();
  rmSync(root, { recursive: true });
});

/** Starts the service, stops it, and returns what happened. */
async function stopService(wrapper: Wrapper, { inner, outer }: Layout, isQuiet: boolean) {
  const { script, graceMs = 60_000, usesStopFile } = wrapper;
  const folder = mkdtempSync(join(root, "service-"));
  writeFileSync(join(folder, "service.cjs"), usesStopFile ? STOP_FILE_SERVICE : SERVICE);
  writeFileSync(join(folder, "events"), "");
  writeFileSync(join(folder, "Makefile"), `run:\n\t${inner}\n`);
  writeFileSync(join(folder, "package.json"), JSON.stringify({ scripts: { start: inner } }));
  // Bash replaces itself with a simple command.
  const wrapped = ["sh", "-c", script, "sh", "bash", "-c", inner];
  const command = ["sh", "-c", `cd "$0"; ${outer ?? 'exec "$@"'}`, folder, ...wrapped];
  const group = await startGroup(command, { QUIET: isQuiet ? "1" : "" }, { stdio: "pipe" });
  let output = "";
  const stdout = group.pipes.stdout!.on("data", (chunk) => {
    output += chunk;
  });
  await once(stdout, "data");
  const [wasEnough] = await Promise.all([group.end(graceMs), once(stdout, "end")]);
  const events = readFileSync(join(folder, "events"), "utf8");
  return { wasEnough, events, output: output.replaceAll("waiting\n", "") };
}

describe.runIf(process.platform === "linux").concurrent("a service is told once to stop, and closes", () => {
  const wrappers = WRAPPERS.filter(({ name }) => hasMake || name !== "make");
  const cases = wrappers.flatMap((wrapper) =>
    LAYOUTS.map((layout) => [wrapper.name, layout.name, wrapper, layout] as const),
  );

  // The sample takes every third pair, which still covers each wrapper and each layout.
  test.each(sample(cases, cases.length / 3))("behind %s, %s", async (_wrapperName, _layoutName, wrapper, layout) => {
    // A wrapper that signals its whole group kills `tee` itself.
    const isQuiet = wrapper.signalsGroup === true && layout !== LAYOUTS[0];
    const result = await stopService(wrapper, layout, isQuiet);
    const events = wrapper.usesStopFile ? "saved\n" : "signal\nsaved\n";
    const output = isQuiet ? "ready\n" : `ready\n${events}`;
    expect(result).toEqual({ wasEnough: true, events, output });
  });

  test.each([
    ["a named pipe", `mkfifo pipe; cat pipe & ${START} > pipe`],
    ["a reader behind a script", `${START} | sh -c 'tee log; true'`],
  ])("if it logs through %s", async (_, inner) => {
    const result = await stopService(
      { name: "", script: `trap 'kill $!; wait' TERM; "$@" & wait` },
      { name: "", inner },
      false,
    );
    expect(result).toMatchObject({ wasEnough: true, events: "signal\nsaved\n" });
  });
});

/** Runs a script that prints a line when it is ready, stops it, and returns the lines of its file `events`. */
async function stopScript(script: string, graceMs: number) {
  const folder = mkdtempSync(join(root, "script-"));
  writeFileSync(join(folder, "events"), "");
  const group = await startGroup(["bash", "-c", `cd "$0"; ${script}`, folder], {}, { stdio: "pipe" });
  await once(group.pipes.stdout!, "data");
  const wasEnough = await group.end(graceMs);
  return { wasEnough, events: readFileSync(join(folder, "events"), "utf8") };
}

describe.runIf(process.platform === "linux").concurrent("SIGKILL only follows SIGTERM", () => {
  const STUBBORN = `"${process.execPath}" -e 'process.on("SIGTERM", () => {}); setInterval(console.log, 50, "up")'`;
  const HELPER = `sh -c 'trap "sleep 0.1; echo closed >events; exit" TERM; sleep 170 & wait'`;

  test.each([`${STUBBORN} | tee log`, `exec ${STUBBORN} > >(tee log)`])(
    "a service that doesn't exit fails, although it would die without its reader: %#",
    async (script) => {
      expect(await stopScript(script, 1000)).toMatchObject({ wasEnough: false });
    },
  );

  test("a process that starts during the stop gets it too", async () => {
    const script = `leave() { ${HELPER} & exit; }; trap leave TERM; echo up; sleep 170 & wait`;
    expect(await stopScript(script, 2000)).toEqual({ wasEnough: true, events: "closed\n" });
  });

  test("such a process doesn't give its parent more time", async () => {
    const script = `leave() { ${HELPER}; exit; }; trap leave TERM; echo up; sleep 170 & wait`;
    expect(await stopScript(script, 2000)).toEqual({ wasEnough: false, events: "closed\n" });
  });
});
