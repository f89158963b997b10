import { afterEach, expect, test, vi } from "vitest";
import { describeFault, FaultPatience, NoVerdict } from "../../../../src/conformance/broker/durability/patience.ts";
import { UseProblem } from "../../../../src/conformance/broker/imitation/problem.ts";

type Details = UseProblem["details"];

const TIMEOUT_MS = 10_000;
const stopWith = (details: Details) => new UseProblem("stops", "it failed", details);
const refuse = (error: string): Details => ({ api: "Produce", symptom: { kind: "error", error }, retry: "later" });

afterEach(() => vi.useRealTimers());

/** Each attempt fails, and takes one timeout. */
async function countAttempts(details: Details): Promise<number> {
  vi.useFakeTimers({ toFake: ["Date"] });
  const pulse = { responsiveMs: 0 };
  const run = { links: { target: { timeoutMs: TIMEOUT_MS } }, cluster: {} };
  const patience = new FaultPatience(run as never, { deadline: Infinity, lastingMs: 0, pulse, signal: undefined });
  const attempt = vi.fn(async () => {
    vi.setSystemTime(Date.now() + TIMEOUT_MS);
    pulse.responsiveMs += TIMEOUT_MS;
    throw stopWith(details);
  });
  await expect(patience.persist(attempt)).rejects.toThrow(UseProblem);
  return attempt.mock.calls.length;
}

test.each<[string, number, Details]>([
  ["a corrupt message", 1, refuse("CORRUPT_MESSAGE")],
  ["a retriable error", 2, refuse("REQUEST_TIMED_OUT")],
  ["a coordinator that loads", 4, refuse("COORDINATOR_LOAD_IN_PROGRESS")],
  ["a closed port of the given address", 3, { symptom: { kind: "unreachable" }, retry: "reconnect" }],
  ["a closed port of another node", 4, { api: "Metadata", symptom: { kind: "unreachable" }, retry: "reconnect" }],
])("%s gets %i attempts", async (_, count, details) => {
  expect(await countAttempts(details)).toBe(count);
});

test.each([
  ["Metadata", "partitions", "a topic has another number of partitions"],
  ["Metadata", "topics", "a topic is gone"],
  ["Metadata", "leaderId", "Metadata returns the wrong `leaderId`"],
  ["Fetch", "partitions", "Fetch returns the wrong `partitions`"],
  ["OffsetFetch", "topics", "OffsetFetch returns the wrong `topics`"],
] as const)("%s with wrong %s means: %s", (api, field, title) => {
  expect(describeFault(stopWith({ api, symptom: { kind: "value", field } })).title).toBe(title);
});

test.each(["MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE", "POLICY_VIOLATION"])("%s blames nobody", (error) => {
  expect(() => describeFault(stopWith(refuse(error)))).toThrow(NoVerdict);
});
