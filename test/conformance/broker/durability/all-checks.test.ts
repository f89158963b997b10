import { expect, test } from "vitest";
import { DURABILITY_CHECKS } from "../../../../src/conformance/broker/index.ts";
import { longTest } from "../../../long.ts";
import { edit } from "../applications/faults.ts";
import { runVirtually, VirtualProcess } from "./virtual-run.ts";

/** All durability checks, without the table of uses after the restarts. */
const RESTARTS = "running term kill";

longTest("without bugs, all checks pass, share four restarts and leave no topic", async () => {
  const broker = new VirtualProcess();
  const run = await runVirtually(RESTARTS, broker);
  expect(run).toMatchObject({ others: [], error: undefined, restartCount: 4, crashCount: 0 });
  // The broker has no DeleteGroups.
  expect(run.leftovers.filter((leftover) => !leftover.startsWith("group "))).toEqual([]);
  expect(run.passed).toHaveLength(DURABILITY_CHECKS.length);
  expect(broker.receivedSignals).toEqual(["SIGTERM", "SIGTERM", "SIGKILL", "SIGKILL"]);
});

test("a broker that keeps nothing gets one entry for all checks, which says how to skip them", async () => {
  const { causes, passed } = await runVirtually(RESTARTS, new VirtualProcess(["keeps-nothing"]), {
    timeoutMs: 500,
  });
  expect(causes).toMatchObject([{ effect: expect.stringContaining("`--skip durability/term,durability/kill`") }]);
  expect(passed.filter((id) => !id.startsWith("running/"))).toEqual([]);
});

test("an automatic topic that never gets a leader is deleted too", async () => {
  const listed = new Set<string>();
  const hideLeaders = edit("Metadata", ({ topics }) => {
    for (const topic of topics) {
      if (topic.partitions.length > 0) listed.add(topic.name);
      Object.assign(topic, { errorCode: 5, partitions: [] });
    }
  });
  const noteDeletions = edit("DeleteTopics", ({ responses }) => {
    for (const { name } of responses) listed.delete(name);
  });
  const broker = new VirtualProcess([], [hideLeaders, noteDeletions]);
  const { absent } = await runVirtually("term/automatic-topic", broker);
  expect([absent, [...listed]]).toEqual([["term/automatic-topic"], []]);
});
