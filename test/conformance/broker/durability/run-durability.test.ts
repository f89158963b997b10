import { expect, test } from "vitest";
import { compilePatterns } from "../../../../src/conformance/shared/index.ts";
import { runVirtually, VirtualProcess } from "./virtual-run.ts";

const RECORDS = "term/records kill/records kill/after-term/records";

test("a failure has the steps up to the restart that lost the record", async () => {
  const { checks, passed } = await runVirtually(RECORDS, new VirtualProcess(["kill-loses-last-batch"]), {
    timeoutMs: 500,
  });
  expect(passed).toEqual(["term/records"]);
  expect(checks[1]!.story).toMatchObject({
    steps: [
      "A producer wrote offset 0.",
      "A producer wrote offset 1.",
      "kwire sent SIGKILL, and started your broker again.",
    ],
    found: "Fetch doesn't return offset 1, and the high watermark is 1.",
    expected: "Kafka returns it.",
  });
});

test("without a command, the checks with restarts are absent, and the others run", async () => {
  const needingCommand = `manners/stays-up ${RECORDS}`;
  const run = await runVirtually(`${needingCommand} running/concurrent-commits`, undefined, { broker: undefined });
  expect(run).toMatchObject({
    passed: ["running/concurrent-commits"],
    absent: needingCommand.split(" "),
    restartCount: 0,
  });
});

test("on a system without SIGTERM, the checks that need it are absent", async () => {
  const broker = new VirtualProcess();
  broker.signals = ["SIGKILL"];
  expect(await runVirtually(RECORDS, broker)).toMatchObject({
    passed: ["kill/records"],
    absent: ["term/records", "kill/after-term/records"],
  });
  expect(broker.receivedSignals).toEqual(["SIGKILL", "SIGKILL"]);
});

test("with durability/kill skipped, the broker gets no SIGKILL", async () => {
  const broker = new VirtualProcess();
  const { passed } = await runVirtually(RECORDS, broker, { isBanned: compilePatterns(["durability/kill"]) });
  expect(passed).toEqual(["term/records"]);
  expect(broker.receivedSignals).toEqual(["SIGTERM", "SIGTERM"]);
});

test("a failure after the second restart has the steps between the restarts", async () => {
  const broker = new VirtualProcess(["kill-loses-last-batch"]);
  const { checks } = await runVirtually("kill/after-term/records", broker, { timeoutMs: 500 });
  expect(checks[0]!.story!.steps).toMatchInlineSnapshot(`
    [
      "A producer wrote offset 0.",
      "A producer wrote offset 1.",
      "kwire sent SIGTERM, and started your broker again.",
      "A producer wrote offset 2.",
      "kwire sent SIGKILL, and started your broker again.",
    ]
  `);
});
