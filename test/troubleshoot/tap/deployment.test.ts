import { join } from "node:path";
import { expect, test } from "vitest";
import { Injector, RuleBook, readScenario } from "../../../src/live/faults/index.ts";
import { kwire } from "../../cli/run.ts";
import { exampleFixture } from "../../live/client/example-fixture.ts";
import { posixTest } from "../../posix.ts";
import { produce, scriptedLink } from "./scripted-link.ts";

const SERVICE = [process.execPath, join(import.meta.dirname, "stopped-service.ts")];
const RESTARTED = "A rule stopped the program with SIGTERM. It starts again, with KWIRE_RESTARTS=1.";
const { broker } = await exampleFixture();

function runService(name: string, mode: string, flags: string[]) {
  const faults = ["--fault", "Fetch stop times=1 optional"];
  const expectation = ["--expect", `each ${name}-in -> ${name}-out by key`, "--expect", `count ${name}-in = 2`];
  return kwire([
    "tap",
    "--to",
    broker.to,
    "--quiet",
    ...faults,
    ...expectation,
    ...flags,
    "--",
    ...SERVICE,
    name,
    mode,
  ]);
}

posixTest.each([
  ["closes", [], 0, "The log has 2 inputs and 2 outputs."],
  ["commits-all", ["--allow", "duplicates"], 3, "1 input has no output with the same key."],
  ["dies", [], 3, "1 record was written twice."],
  ["dies", ["--allow", "duplicates"], 0, "1 record was written twice, which you allow."],
])("at a stop, a service that %s, with the flags %j, gets exit code %i", async (mode, flags, exitCode, reason) => {
  const { code, stderr } = await runService(`${mode}-${exitCode}`, mode, flags);
  expect(stderr).toContain(RESTARTED);
  expect(stderr).toContain(reason);
  expect(code).toBe(exitCode);
});

posixTest("without a stop, the verdict is unknown, even if another fault has hit", async () => {
  const { code, stderr } = await runService("hurries", "hurries", ["--fault", "OffsetCommit delay=1"]);
  expect(stderr).toContain("Verdict: unknown\n  The program wasn't stopped, because no rule hit");
  expect(code).toBe(1);
});

posixTest("a stop in the middle of a record that never came is listed as not checked", async () => {
  const { code, stderr } = await runService("one-write", "closes", ["--fault", "Produce stop after optional"]);
  expect(stderr).toContain("at SIGTERM between two writes: the rule `Produce stop after optional` never hit.");
  expect(code).toBe(0);
});

test.runIf(process.platform === "linux")("if a connection outlives the stop, the verdict is unknown", async () => {
  const { code, stderr } = await runService("escapes", "escapes", []);
  expect(stderr).toContain("Verdict: unknown\n  The client's connections outlived the stop");
  expect(code).toBe(1);
});

test("a stop waits until the program is busy, and lets its request pass", () => {
  let isBusy = false;
  const injector = new Injector(new RuleBook(1, true), () => isBusy);
  const { client, events, got } = scriptedLink(readScenario("deployment"), injector);
  client(produce(1));
  expect(events).toEqual([]);
  isBusy = true;
  client(produce(2), produce(3));
  expect(events).toEqual(["stop"]);
  expect(got.broker).toHaveLength(3);
});
