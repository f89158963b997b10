import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect, onTestFinished, test } from "vitest";
import { Descendants } from "../../../src/live/process/descendants.ts";
import { listPipes } from "../../../src/live/process/pipes.ts";

const NODE = `"${process.execPath}" -e`;
const COPIES_OUTPUT = `require("node:child_process").spawn("sleep", ["170"]).stdout.pipe(process.stdout)`;

test.runIf(process.platform === "linux").each([
  ["sleep 170 | cat | tee", ["cat > tee", "sleep > cat"]],
  ["sleep 170 2>&1 >/dev/null | cat", ["sleep > cat"]],
  ["exec cat <(exec sleep 170)", ["sleep > cat"]],
  [`exec ${NODE} 'process.title = "runner"; ${COPIES_OUTPUT}'`, ["sleep > runner"]],
])("`%s` has the pipes %j", async (script, expected) => {
  const child = spawn("bash", ["-c", script], { detached: true, stdio: "ignore" });
  await once(child, "spawn");
  onTestFinished(() => void process.kill(-child.pid!, "SIGKILL"));
  const descendants = new Descendants(child.pid!, "KWIRE_UNUSED_MARKER");
  const describePipes = (): string[] => {
    const lines = listPipes(descendants.list()).map(({ writer, reader }) => `${writer.name} > ${reader.name}`);
    return [...new Set(lines)].sort();
  };
  await expect.poll(describePipes, { timeout: 60_000 }).toEqual(expected);
});

test("without /proc, a log filter counts as the reader of every process", () => {
  const processes = ["broker", "tee"].map((name, pid) => ({
    name,
    pid,
    parent: 9,
    group: 9,
    start: 0,
    sigterm: "caught" as const,
  }));
  expect(listPipes(processes, false).map(({ writer, reader }) => `${writer.name} > ${reader.name}`)).toEqual([
    "broker > tee",
    "tee > tee",
  ]);
});
