import { expect, test } from "vitest";
import { parseRule } from "../../../src/live/faults/parse-rule.ts";
import { parseDuration, parseFilter } from "../../../src/traffic/analysis/index.ts";
import { kwire } from "../../cli/run.ts";

test.each([
  ["500ms", 500, 500],
  ["2s", 2000, 2000],
  ["0.5", 0.5, 500],
  ["0", 0, 0],
])("%s is %d ms, or %d ms where seconds are the default", (text, ms, asSeconds) => {
  expect([parseDuration(text), parseDuration(text, "s")]).toEqual([ms, asSeconds]);
});

test.each(["", "s", "ms", "-1", "2h", "2ss", "two"])("%j is no duration", (text) => {
  expect(parseDuration(text)).toBeUndefined();
});

test("flags, words and rules take the same durations", async () => {
  const slow = (text: string) => kwire(["capture", "examples/broker.pcap.gz", "--slow", text]);
  expect((await slow("0.1s")).stdout).toContain("Fetch");
  expect(await slow("0.1s")).toEqual(await slow("100"));
  expect(parseFilter(["slow=2s"]).filter).toEqual({ slow: 2000 });
  expect(parseFilter(["slow="]).filter).toEqual({ slow: 0 });
  expect(() => parseRule("Produce delay=2h")).toThrow("expected a time such as 500ms or 2s");
  // Without a broker, only the missing address is left to complain about.
  expect((await kwire(["send", "Metadata", "--timeout", "500ms"])).stderr).toContain("expected a broker");
});
