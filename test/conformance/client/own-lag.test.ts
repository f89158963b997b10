import { describe, expect, test } from "vitest";
import { toCheck } from "../../../src/conformance/client/fault-cases/case-check.ts";
import { completeCase } from "../../../src/conformance/client/fault-cases/fault-case.ts";
import { connect, deliver, exit, fetchFrom, print, runHistory, type Step, wait } from "./made-up-client.ts";

const LATE_MS = 15_000;

/** Lets time pass in which kwire doesn't run. The end of virtual time restores the clock. */
const lag: Step = () => {
  const { now } = Date;
  Date.now = () => now() + LATE_MS;
};

describe.each([
  { kind: "rounds", calls: [], start: [fetchFrom(0n), deliver([0])] },
  { kind: "calls", calls: ["assign a-0"], start: [fetchFrom(0n), print({ event: "returned" })] },
])("in a case with $kind, a fault", ({ calls, start }) => {
  const check = toCheck(completeCase({ workload: "classic", faults: ["Metadata times=1 delay=10ms"], calls }));

  test.each([
    ["waits for a request that is late because of kwire", [wait(1000), lag], 1],
    ["doesn't wait for a client that is late", [wait(1000), wait(LATE_MS)], 0],
  ])("%s", async (_, delay, expected) => {
    let hitCount: number | undefined;
    const countHits: Step = ({ cluster }) => {
      hitCount = cluster.script.schedule!.listHits().length;
    };
    await runHistory(check, [...start, ...delay, wait(), connect, countHits, exit], { timeoutMs: 30_000 });
    expect(hitCount).toBe(expected);
  });
});
