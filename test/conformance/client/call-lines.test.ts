// The lines of a case file that say what a consumer's application does, and how `--explore` treats them.
import { expect, test } from "vitest";
import { CheckState } from "../../../src/conformance/client/check-state.ts";
import { Dice } from "../../../src/conformance/client/explore/dice.ts";
import { listTriggers, removeTriggers } from "../../../src/conformance/client/explore/findings.ts";
import { generateCase } from "../../../src/conformance/client/explore/generate-case.ts";
import { shrinkCase } from "../../../src/conformance/client/explore/shrink-case.ts";
import { toCheck } from "../../../src/conformance/client/fault-cases/case-check.ts";
import { formatCase, parseCase } from "../../../src/conformance/client/fault-cases/case-file.ts";
import type { FaultCase } from "../../../src/conformance/client/fault-cases/fault-case.ts";

const parse = (lines: string, workload = "classic") =>
  parseCase(["kwire-case 1", `workload ${workload}`, ...lines.split("; ")], "my.case");

test.each([
  ["call poll", "line 3: expected subscribe or assign as the first call, got poll"],
  ["call subscribe a; call assign a-0", "line 4: expected subscribe again, got assign. A consumer can't use both"],
  ["call subscribe a; call close; call poll", "line 5: expected no call after close, got poll"],
  ["call subscribe a; call paus a-0", 'seek-to-end, got "paus"'],
  ["call subscribe a; poll limit=1", 'line 4: expected "call" before poll'],
  ["call subscribe a a", 'line 3: subscribe: expected different topics, got "a a"'],
  ["call subscribe c", 'line 3: expected one of a, b, got "c"'],
  ["call assign", 'line 3: assign: expected different partitions, got ""'],
  ["call assign a-0; call pause", 'line 4: pause: expected one partition, got ""'],
  ["call assign a-0; call commit a-0", 'line 4: commit: expected no further word, got "a-0"'],
  ["call assign a-0; call seek a-0 2", "line 4: seek: expected a partition and a distance from its start, +0 to +8"],
  ["call assign a-0; call seek a-0 +9", "+0 to +8"],
  ["call assign a-0; call poll limit=0", 'line 4: limit: expected 1 to 500, got "0"'],
  ["call assign a-0; call poll timeout=11s", 'line 4: timeout: expected a time of at most 10s, got "11s"'],
  ["call assign a-0; call poll wait=1s", 'line 4: expected one of timeout, limit, work, got "wait"'],
  ["call assign a-0; round a-0", 'line 4: expected only one of "call" and "round"'],
  ["with seek; call assign a-0", "line 3: expected no seek in a case with calls"],
  ["with latest; close-after 2", "line 3: expected no latest in a case with close-after"],
  ["close-after 9", 'line 3: expected 1 to 8 records, got "9"'],
  ["log empty", 'line 3: expected one of plain, committed, aborted, compacted, got "empty"'],
  [`call assign a-0${"; call poll".repeat(60)}`, "line 63: expected at most 60 calls"],
])("the lines %s are refused", (lines, message) => {
  expect(() => parse(lines)).toThrow(message);
});

test("a producer makes no calls", () => {
  expect(() => parse("call subscribe a", "plain")).toThrow("line 3: call needs the workload classic or consumer");
});

test.each([
  [
    "call seek b-1 +2",
    { call: "seek", topic: "b", partition: 1, offset: "1102" },
    { timeoutMs: 500, limit: 50, workMs: 0 },
  ],
  [
    "call poll timeout=0 limit=2",
    { call: "poll", timeoutMs: 0, limit: 2, workMs: 0 },
    { timeoutMs: 0, limit: 2, workMs: 100 },
  ],
])("the job for %s ends with a poll that takes a while", (line, call, lastPoll) => {
  const check = toCheck(parse(`call subscribe b; ${line}`));
  const calls = [{ call: "subscribe", topics: ["b"] }, call, { call: "poll", ...lastPoll }];
  expect(check.needs).toContain("calls");
  expect(check.begin(new CheckState(check)).job).toEqual({ topics: [], group: "g", groupProtocol: "classic", calls });
});

const generate = (hasFeature: (feature: string) => boolean): FaultCase[] =>
  Array.from({ length: 200 }, (_, seed) => generateCase(new Dice(`${seed}`), "classic", hasFeature));

test("generated cases have each call, closes and logs, also without faults, and can be read back", () => {
  const cases = generate(() => true);
  const faultless = cases.filter(({ faults }) => faults.length === 0);
  expect([...new Set(faultless.flatMap(listTriggers))].sort().join(" ")).toBe(
    "aborted assign close commit committed compacted pause position resume seek seek-to-end seek-to-start short-poll subscribe",
  );
  for (const faultCase of cases) expect(parseCase(formatCase(faultCase).split("\n"), "")).toEqual(faultCase);
});

test("an adapter gets no case with a feature that it lacks", () => {
  const lacking = ["calls", "close", "read-committed", "seek"];
  const needs = generate((feature) => !lacking.includes(feature)).flatMap((faultCase) => toCheck(faultCase).needs!);
  expect(needs.filter((feature) => lacking.includes(feature))).toEqual([]);
});

const BUSY =
  "log aborted; call assign a-0; call commit; call pause a-0; call poll timeout=0; call resume a-0; call poll";

test("shrinking keeps the first call, and those that the failure needs", async () => {
  const fails = async ({ calls }: FaultCase) => calls.includes("pause a-0") && calls.includes("resume a-0");
  expect(await shrinkCase(parse(BUSY), fails)).toEqual(parse("call assign a-0; call pause a-0; call resume a-0"));
});

test("a stall's suspects can be removed from a case", () => {
  expect(removeTriggers(parse(BUSY), ["aborted", "short-poll", "commit", "assign"])).toEqual(
    parse("call assign a-0; call pause a-0; call resume a-0; call poll"),
  );
  expect(listTriggers(removeTriggers(parse("log compacted; close-after 2"), ["close"]))).toEqual(["compacted"]);
});
