import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import { listSeries } from "../../../src/conformance/broker/checks/all.ts";
import { canOverlap } from "../../../src/conformance/broker/model/plan.ts";
import { type PausingTask, takeTurns } from "../../../src/conformance/broker/series/take-turns.ts";
import { withoutWaiting } from "./made-up-broker.ts";

test.each([1, 3])("with %i jobs, that many tasks work at once, and each ends", async (jobs) => {
  const counts = { working: 0, most: 0, ended: 0 };
  async function* work(): PausingTask {
    yield 100;
    counts.most = Math.max(counts.most, ++counts.working);
    await sleep(1000);
    counts.working--;
    counts.ended++;
  }
  await withoutWaiting(() =>
    takeTurns(
      Array.from({ length: 5 }, work),
      () => false,
      () => jobs,
    ),
  );
  expect(counts).toEqual({ working: 0, most: jobs, ended: 5 });
});

test.each([
  ["behaviour/records", true],
  ["behaviour/session-timeout", true],
  ["behaviour/waiting", false],
  ["behaviour/waking-topics", false],
  ["behaviour/topics", false],
  ["manners", false],
])("%s can run next to others: %s", (id, expected) => {
  const series = listSeries({ errorCode: 0, apiKeys: [] }).find((candidate) => candidate.id === id)!;
  expect(canOverlap({ series, number: 0, reported: new Set() })).toBe(expected);
});

test("after an error, no task starts, and those that work end first", async () => {
  const ended: number[] = [];
  async function* work(ms: number): PausingTask {
    await sleep(ms);
    if (ms === 1) throw new Error("a bug");
    yield ended.push(ms);
  }
  await expect(
    withoutWaiting(() =>
      takeTurns(
        [1, 50, 2].map(work),
        () => false,
        () => 2,
      ),
    ),
  ).rejects.toThrow("a bug");
  expect(ended).toEqual([50]);
});
