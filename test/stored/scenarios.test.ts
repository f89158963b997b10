import { expect, test } from "vitest";
import { PRODUCER, runBehindTap } from "../troubleshoot/tap/run-behind-tap.ts";
import { locateStored, readStored } from "./stored-files.ts";

/** Keys whose values are sentences for people. */
const SENTENCE_KEYS: readonly string[] = ["checked", "detail", "details", "fix", "notChecked", "summary"];
/** Keys whose values differ from run to run. */
const MEASURED_KEYS: readonly string[] = ["broker", "start", "end", "median", "p95", "p99", "max"];
const VARYING_KEYS: ReadonlySet<string> = new Set([...SENTENCE_KEYS, ...MEASURED_KEYS]);

/** Parses a stored report into a pattern for `toMatchObject`. A varying key only keeps its type. */
function parsePattern(text: string): object {
  return JSON.parse(text, (key, value) => {
    const isObject = typeof value === "object" && !Array.isArray(value);
    return VARYING_KEYS.has(key) && !isObject ? expect.any(value.constructor) : value;
  });
}

/** A scenario without an expectation needs one to pass. */
const COUNT = ["--expect", "count orders = 1"];

test.each([
  ["scenarios/98a4a7f/leader-change", COUNT],
  ["scenarios/98a4a7f/saved", COUNT],
  ["expectations/978eea9/expectations", []],
])("%s.rules gives a report with the keys and values of the stored one", async (name, flags) => {
  const { code, report } = await runBehindTap(["--scenario", locateStored(`${name}.rules`), ...flags], PRODUCER);
  expect(report).toMatchObject(parsePattern(readStored(`${name}.report.json`)));
  expect(code).toBe(0);
});
