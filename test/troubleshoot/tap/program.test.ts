import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { IdleWatch } from "../../../src/troubleshoot/verdict/idle-watch.ts";
import { MAIN } from "../../built.ts";
import { kwire } from "../../cli/run.ts";
import { exampleFixture } from "../../live/client/example-fixture.ts";
import { posixTest } from "../../posix.ts";
import { ask, freePort } from "./sockets.ts";

const POLL = { timeout: 40_000 };
const PRODUCER = [process.execPath, join(import.meta.dirname, "producer.ts")];
const { broker, folder } = await exampleFixture();

function start(...args: string[]) {
  const child = spawn(process.execPath, [MAIN, "tap", "--to", broker.to, "--quiet", ...args]);
  onTestFinished(() => void child.kill("SIGKILL"));
  const output = { stdout: "", stderr: "" };
  child.stdout.on("data", (chunk) => (output.stdout += chunk));
  child.stderr.on("data", (chunk) => (output.stderr += chunk));
  const ended = once(child, "close").then(([code]) => ({ code, ...output }));
  return { child, output, ended };
}
const run = (...args: string[]) => start(...args).ended;
const script = (code: string) => ["--", process.execPath, "-e", code];

/** A process that has ended stays a zombie until its new parent reaps it. */
function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return process.platform !== "linux" || !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, "utf8"));
  } catch {
    return false;
  }
}

test("an error that the producer handles passes, with hits and flows", async () => {
  const { code, stderr } = await run("--scenario", "leader-change", "--trust", "orders", "--", ...PRODUCER);
  expect(stderr).toContain(
    "Verdict: passed\n  Producers sent 1 record to topic `orders`. The log has it.\n  No failure has duplicated or reordered a record.\n\npassed  topic `orders`\n  You trust it.\n\n3 hits: Produce error=NOT_LEADER_OR_FOLLOWER per-client=3\n  3 at client `test`\n\nTopic ",
  );
  expect(code).toBe(0);
});

posixTest("a program that exits after a fault is told of --restart", async () => {
  const { code, stderr } = await run(
    "--scenario",
    "leader-change",
    "--",
    "sh",
    "-c",
    '"$@"; exit 9',
    "sh",
    ...PRODUCER,
  );
  expect([code, stderr.trimEnd().split("\n").at(-1)]).toEqual([9, expect.stringContaining("add --restart")]);
});

test("a record that is written twice fails, and the report has the same", async () => {
  const file = join(folder, "report.json");
  const { code, stderr } = await run("--scenario", "lost-responses", "--report", file, "--", ...PRODUCER);
  expect(stderr).toContain("Verdict: failed\n  1 record was written twice.\n");
  expect(stderr).toContain("Client `test` wrote 1 record to topic `orders` more than once");
  expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject({
    verdict: "failed",
    records: { sent: 1, writtenTwice: 1 },
    faults: [{ id: 1, hits: 3 }],
    summary: { failed: 3 },
  });
  expect(code).toBe(3);
});

test("a rule that never hits fails, but the program's own failure comes first", async () => {
  const results = await Promise.all(
    [0, 9].map((code) => run("--fault", "silence", ...script(`process.exit(${code})`))),
  );
  expect(results.map(({ code }) => code)).toEqual([3, 9]);
  expect(results[1]!.stderr).not.toContain("--restart");
  expect(results[1]!.stderr).toContain("exit code 9.\n  The rule `silence` never hit: no client used the tap.");
});

test("scenarios add up, and the report has the program's failure", async () => {
  const file = join(folder, "failed.json");
  await run(
    "--scenario",
    "lost-responses",
    "--scenario",
    "leader-change",
    "--report",
    file,
    ...script("process.exit(9)"),
  );
  const { verdict, reasons, faults } = JSON.parse(readFileSync(file, "utf8"));
  expect([verdict, reasons[0], faults.length]).toEqual(["failed", "The program ended with exit code 9.", 2]);
});

test("the program gets its arguments as they are, the address, and standard input", async () => {
  const code = `console.log(process.env.KWIRE_BOOTSTRAP, process.argv.slice(1), fs.readFileSync(0, "utf8"))`;
  const tap = start(...script(code), "--", "$HOME; *", "--to");
  tap.child.stdin.end("input");
  const { stdout, stderr, code: exitCode } = await tap.ended;
  expect(stdout).toBe(`${/Listening on (\S+)/.exec(stderr)![1]} [ '$HOME; *', '--to' ] input\n`);
  expect(stderr).toContain("Verdict: unknown\n  No client sent a request through the tap.");
  expect(exitCode).toBe(1);
});

test("with --control, the program can read the report and the exchanges", async () => {
  const code = `
    child_process.execFileSync(...${JSON.stringify([PRODUCER[0], PRODUCER.slice(1)])});
    const headers = { Authorization: "Bearer " + process.env.KWIRE_TOKEN };
    const paths = ["/report", "/exchanges?api=Produce&errors=true", "/exchanges?topik=a"];
    Promise.all(paths.map(async (path) => (await fetch(process.env.KWIRE_CONTROL + path, { headers })).json()))
      .then((all) => console.log(JSON.stringify(all)));`;
  const { stdout } = await run("--control", "0", "--fault", "Produce error=6 times=1", "--trust", "*", ...script(code));
  expect(JSON.parse(stdout)).toMatchObject([
    { verdict: "passed", records: { stored: 1 } },
    { dropped: 0, exchanges: [{ errors: ["NOT_LEADER_OR_FOLLOWER"], request: { acks: -1 } }] },
    { error: 'unknown filter "topik" (did you mean "topic"?)' },
  ]);
});

test("the time of the rules starts with the program's first connection", async () => {
  const code = `setTimeout(() => net.connect(process.env.KWIRE_BOOTSTRAP.split(":")[1]).on("error", () => {}), 1200)`;
  expect((await run("--fault", "down for=1s", ...script(code))).stderr).toContain("1 hit: down for=1s");
});

test("the tap goes on while all its ports are closed", async () => {
  const tap = start("--listen", "0", "--fault", "down for=3s");
  await expect.poll(() => tap.output.stderr, POLL).toContain("Listening");
  const address = /Listening on (\S+)/.exec(tap.output.stderr)![1]!;
  const isUp = () => ask(address, requests.Metadata(12), {}).then(Boolean, () => false);
  await expect.poll(isUp, POLL).toBe(true);
});

test("a missing program and a broker that can't be reached get one line", async () => {
  const port = await freePort();
  const recording = join(folder, "unused.pcapng");
  expect(await run("--write", recording, "--", "kwire-has-no-such-program")).toMatchObject({
    code: 1,
    stderr: '"kwire-has-no-such-program": no such program\n',
  });
  expect(readFileSync(recording)).toHaveLength(0);
  const unreachable = await run("--to", `127.0.0.1:${port}`, ...script("console.log('ran')"));
  expect(unreachable).toEqual({ code: 1, stdout: "", stderr: expect.stringMatching(/^cannot connect to .*\n$/) });
});

test("without a program, a broker that can't be reached gets a warning at the start", async () => {
  const tap = start("--to", `127.0.0.1:${await freePort()}`, "--listen", "0");
  await expect.poll(() => tap.output.stderr, POLL).toMatch(/^Listening .*\nwarning: cannot connect to .*\n$/);
});

test.each([
  [["npm", "test"], 'unexpected "npm". To run a program, put -- before it'],
  [["--"], "expected a program after --"],
  [["--time-limit", "60"], '--time-limit: expected a time such as 60s, got "60"'],
  [["--wait", "soon"], '--wait: expected a time such as 60s, got "soon"'],
  [["--allow", "duplicate"], 'did you mean "duplicates"?'],
  [["--scenario", "crash-before-commit"], "kill needs a program"],
  [["--scenario", "deployment"], "stop needs a program"],
  [["--seed", "x"], "expected an integer from 0"],
  [["--scenario", "flaky-netwrok"], 'unknown scenario "flaky-netwrok" (did you mean "flaky-network"?)'],
])("%j is a usage error", async (args, message) => {
  expect(await kwire(["tap", "--to", broker.to, ...args])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(message),
  });
});

test("a wrong scenario names its line", async () => {
  const file = join(folder, "wrong.rules");
  writeFileSync(file, "# An outage\n\nbroker=2 down\nProduce disconect\n");
  expect((await kwire(["tap", "--to", broker.to, "--scenario", file])).stderr).toBe(
    `${file}, line 4: unknown word "disconect" (did you mean "disconnect"?)\n`,
  );
});

/** Starts a child that ignores signals, prints both IDs, and then does something. */
const withChild = (code: string) =>
  script(`
    const stubborn = 'process.on("SIGTERM", () => {}).on("SIGINT", () => {}); console.log(); setTimeout(() => {}, 9e4)';
    const child = child_process.spawn(process.execPath, ["-e", stubborn]);
    child.stdout.once("data", () => { ${code}; console.log(process.pid, child.pid); });`);

async function pidsOf(tap: ReturnType<typeof start>): Promise<number[]> {
  await expect.poll(() => tap.output.stdout, POLL).toMatch(/^\d+ \d+\n/);
  return tap.output.stdout.split(/\s/, 2).map(Number);
}

posixTest.each(["SIGINT", "SIGTERM", "SIGHUP"] as const)(
  "%s reaches the program, and nothing is left",
  async (signal) => {
    const tap = start(...withChild(`process.on("${signal}", () => process.exit(42))`));
    const pids = await pidsOf(tap);
    tap.child.kill(signal);
    expect((await tap.ended).code).toBe(42);
    await expect.poll(() => pids.filter(isRunning), POLL).toEqual([]);
  },
);

posixTest("kill ends all processes of the program, which starts again after the one ready line", async () => {
  const shell = 'sleep 90 & echo $KWIRE_RESTARTS $KWIRE_SECURITY_PROTOCOL $!; "$@"; echo done';
  const flags = ["--wait", "--ready-json", "--control", "0", "--seed", "7", "--fault", "Produce kill after times=1"];
  const { stdout, stderr, code } = await run(...flags, "--", "sh", "-c", shell, "sh", ...PRODUCER);
  const [, bootstrap, control, token] = /Listening on (\S+).*Control: (\S+)\/faults token (\w+)/s.exec(stderr)!;
  const [ready, ...lines] = stdout.trim().split("\n");
  expect(JSON.parse(ready!)).toEqual({ bootstrap, control, token, seed: 7, securityProtocol: "PLAINTEXT" });
  expect(lines.join()).toMatch(/^0 PLAINTEXT \d+,1 PLAINTEXT \d+,done$/);
  expect(stderr).toContain("  bootstrap.servers=$KWIRE_BOOTSTRAP\n  security.protocol=PLAINTEXT");
  expect(stderr).toContain("injected a fault here: Produce kill after times=1");
  expect(code).toBe(3);
  await expect.poll(() => lines.slice(0, 2).filter((line) => isRunning(Number(line.split(" ")[2]))), POLL).toEqual([]);
});

test("the time limit ends a program, and is the reason of the verdict", async () => {
  const file = join(folder, "late.xml");
  const { stderr, code } = await run("--time-limit", "100ms", "--junit", file, ...script("setTimeout(() => {}, 9e4)"));
  expect(stderr).toContain("Verdict: failed\n  The program didn't finish within the time limit of 0.1 s");
  expect(readFileSync(file, "utf8")).toMatch(/<failure .*within the time limit of 0.1 s/);
  expect(code).toBe(3);
});

posixTest("the time limit of a test from the control API doesn't count the wait for a stop", async () => {
  const [doneFile, stopFile] = [join(folder, "done"), join(folder, "stop")];
  const service = `
    const [producer, doneFile, stopFile] = process.argv.slice(1);
    process.on("SIGTERM", () => { fs.writeFileSync(stopFile, ""); process.exit(); });
    setTimeout(() => {}, 9e4);
    const headers = { Authorization: "Bearer " + process.env.KWIRE_TOKEN };
    fetch(process.env.KWIRE_CONTROL + "/test", { method: "POST", headers, body: '{"timeLimitMs": 600000}' })
      .then(({ ok }) => (ok ? import(producer) : process.exit(9)))
      .then(() => fs.writeFileSync(doneFile, ""));`;
  const { now } = Date;
  onTestFinished(() => void vi.restoreAllMocks());
  // The stop seems to take an hour.
  vi.spyOn(Date, "now").mockImplementation(() => now() + (existsSync(stopFile) ? 3_600_000 : 0));
  vi.spyOn(IdleWatch.prototype, "findOpenInput").mockImplementation(() => (existsSync(doneFile) ? undefined : "busy"));
  const flags = ["--to", broker.to, "--quiet", "--control", "0", "--stop-when-idle", "50ms"];
  const { stderr } = await kwire(["tap", ...flags, ...script(service), PRODUCER[1]!, doneFile, stopFile]);
  expect(stderr).toContain("Verdict: untested");
});

posixTest("a program that a signal ends gives 128 plus its number", async () => {
  expect((await run(...script('process.kill(process.pid, "SIGKILL")'))).code).toBe(137);
});

posixTest("a tap that is killed takes its program along", async () => {
  const tap = start(...withChild(""));
  const pids = await pidsOf(tap);
  await expect.poll(() => tap.output.stderr, POLL).toContain("Listening");
  tap.child.kill("SIGKILL");
  await expect.poll(() => pids.filter(isRunning), POLL).toEqual([]);
});
