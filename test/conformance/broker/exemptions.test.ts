// Legal responses that don't show the behaviour that a check is about.
import { expect, test } from "vitest";
import { listSeries } from "../../../src/conformance/broker/checks/all.ts";
import type { Body, CheckStep, SeriesState } from "../../../src/conformance/broker/model/check.ts";

function findStep(series: string, step: string): CheckStep {
  const { steps } = listSeries({ errorCode: 0, apiKeys: [] }).find(({ id }) => id === `behaviour/${series}`)!;
  return steps.find(({ name }) => name === step)!;
}

const inEpoch = (leaderEpoch: number) => ({ partition: { leaderEpoch } as Body }) as SeriesState;
const fetched = (partition: Body): Body => ({ responses: [{ partitions: [partition] }] });

test.each<[series: string, step: string, response: Body, leaderEpoch: number, isExempt: boolean]>([
  ["starting-leader", "endpoints", fetched({ currentLeader: { leaderId: -1 } }), 0, true],
  ["starting-leader", "endpoints", fetched({ currentLeader: { leaderId: 0 } }), 0, false],
  ["fetch-session", "new-records", { errorCode: 70 }, 0, true],
  ["fetch-session", "new-records", { errorCode: 71 }, 0, false],
  ["fetch-session", "after-close", { errorCode: 70 }, 0, false],
  ["leader-epoch", "lower/list-offsets", { errorCode: 0 }, 0, true],
  ["leader-epoch", "lower/list-offsets", { errorCode: 74 }, 0, false],
  ["leader-epoch", "lower/list-offsets", { errorCode: 0 }, 1, false],
])("%s/%s with %j in epoch %i is exempt: %s", (series, step, response, leaderEpoch, isExempt) => {
  expect(Boolean(findStep(series, step).findExemption?.(response, inEpoch(leaderEpoch)))).toBe(isExempt);
});

test("a fetch from a deleted topic is repeated until the leader has forgotten its ID", () => {
  const { until } = findStep("deleted-topic", "fetch");
  expect([0, 3, 100].map((errorCode) => until!(fetched({ errorCode }), inEpoch(0)))).toEqual([false, false, true]);
});
