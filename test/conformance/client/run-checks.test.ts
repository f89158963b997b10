import { availableParallelism } from "node:os";
import { setImmediate } from "node:timers/promises";
import { afterEach, expect, test, vi } from "vitest";
import { CLIENT_CHECKS } from "../../../src/conformance/client/cases/all.ts";
import type { ClientResult } from "../../../src/conformance/client/check.ts";
import { takeLongestFirst } from "../../../src/conformance/client/check-order.ts";
import { CheckRun } from "../../../src/conformance/client/check-run.ts";
import { runClientChecks } from "../../../src/conformance/client/run-checks.ts";
import type { NodeCall } from "../../../src/conformance/cluster/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { withModelAdapter } from "./model/model-adapter.ts";

const OPTIONS = { command: [], timeoutMs: 1000, signal: new AbortController().signal, jobs: undefined, onResult() {} };
const IDLE = { idleShare: 1, loopShare: 0, freeBytes: 8e9 };
const BUSY = { ...IDLE, idleShare: 0 };
const MIN_JOBS = Math.min(16, 4 * availableParallelism());

afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

test("hanging nodes start first, then pauses and faults by their length, and healthy clusters last", () => {
  const expected = [
    "producer/leader/idempotent/hangs",
    "producer/routing/new-address",
    "producer/leader/idempotent/silent",
    "producer/leader/idempotent/restart",
    "producer/routing/leader-moves",
    "consumer/fetch/topic-recreated",
    "producer/records/plain",
    "consumer/records/plain",
  ];
  const ids = [...takeLongestFirst(CLIENT_CHECKS, () => true)].map(({ id }) => id);
  expect(ids.filter((id) => expected.includes(id))).toEqual(expected);
  expect(ids.toSorted()).toEqual(CLIENT_CHECKS.map(({ id }) => id).sort());
});

test("a consumer gets its simple checks until it has passed one", () => {
  const passed = ["produce"];
  const queue = takeLongestFirst(CLIENT_CHECKS, (action) => passed.includes(action));
  expect(queue.next().value.id).toBe("consumer/records/plain");
  passed.push("consume");
  expect(queue.next().value.id).toContain("hangs");
});

test("an adapter that always hangs ends the run early", async () => {
  const onResult = vi.fn();
  const options = { ...OPTIONS, command: ["no-flush"], onResult, measureLoad: () => BUSY };
  await expect(withModelAdapter(() => runClientChecks(CLIENT_CHECKS, options))).rejects.toThrow("timed out in 3 jobs");
  expect(onResult.mock.calls.length).toBeLessThan(3 * MIN_JOBS);
});

test("timeouts don't end the run if another check has only failed for a flaw", async () => {
  const pass: ClientResult = { check: CLIENT_CHECKS[0]!, ruleId: "", result: "pass" };
  const flaw = { property: "position", deviations: new Map() } as const;
  vi.spyOn(CheckRun.prototype, "run")
    .mockResolvedValueOnce({ ...pass, result: "fail", judgement: { result: "fail", reason: "", flaw }, others: [pass] })
    .mockResolvedValue({ ...pass, result: "timeout" });
  await expect(runClientChecks(CLIENT_CHECKS.slice(0, 5), { ...OPTIONS, jobs: 1 })).resolves.toBeUndefined();
});

test.each([
  { when: "an idle machine", load: IDLE, count: 4 * MIN_JOBS },
  { when: "a busy machine", load: BUSY, count: MIN_JOBS },
  { when: "adapters that send no request", load: IDLE, isSilent: true, count: MIN_JOBS },
  { when: "--jobs on an idle machine", load: IDLE, jobs: 3, count: 3 },
  { when: "--jobs on a busy machine", load: BUSY, jobs: 20, count: 20 },
])("the first check runs alone, and the others keep the limit for $when", async ({ load, jobs, isSilent, count }) => {
  await loadCodecs();
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  const running: (() => void)[] = [];
  vi.spyOn(CheckRun.prototype, "run").mockImplementation(function (this: CheckRun) {
    if (!isSilent) this.transcript.calls.push({} as NodeCall);
    return new Promise((end) => running.push(() => end({ check: CLIENT_CHECKS[0]!, ruleId: "", result: "pass" })));
  });
  const countRunning = async (): Promise<number> => {
    await setImmediate();
    vi.advanceTimersByTime(10_000);
    return running.length;
  };
  void runClientChecks(CLIENT_CHECKS, { ...OPTIONS, jobs, measureLoad: () => load });
  expect(await countRunning()).toBe(1);
  running.pop()!();
  expect(await countRunning()).toBe(count);
});
