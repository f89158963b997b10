import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { readPlan } from "../../../src/troubleshoot/verdict/index.ts";
import { fitsAny } from "../../../src/troubleshoot/verdict/plan/name-patterns.ts";

const folder = mkdtempSync(join(tmpdir(), "kwire-plan-"));
afterAll(() => rmSync(folder, { recursive: true }));

function planOf(...lines: string[]) {
  writeFileSync(join(folder, "own.rules"), lines.join("\r\n"));
  return readPlan({ scenario: join(folder, "own.rules") });
}

test("a scenario file can have criteria next to its rules", () => {
  const lines = [
    "expect 'each a-in->b, c by key' # why",
    "allow duplicates, given-up",
    "only-topic\ta*",
    "time-limit 2m",
    "trust my group",
    "trust x, y*",
  ];
  expect(planOf("Produce disconnect", ...lines)).toEqual({
    rules: ["Produce disconnect"],
    criteria: {
      expectations: [
        { text: "each a-in->b, c by key", kind: "each", inputs: ["a-in"], outputs: ["b", "c"], isByKey: true },
      ],
      allowed: new Set(["writtenTwice", "givenUp"]),
      topics: ["a*"],
      trusted: ["my group", "x, y*", "x", "y*"],
      timeLimitMs: 120_000,
    },
  });
});

test.each([
  ["expect count a 3", 'expected the form "count invoices = 300", also with >= or <=, got "count a 3"'],
  ["expect constructor", 'expected the form "each orders -> invoices", "count'],
  ["allow duplicate", 'expected duplicates, reordering or given-up, got "duplicate" (did you mean "duplicates"?)'],
  ["time-limit 60", 'expected a time such as 60s, got "60"'],
  ["expcet lag a = 0", 'unknown word "expcet" (did you mean "expect"?)'],
  ["only-topic", 'expected the name of a topic, got ""'],
])("the line `%s` gets an error with its place", (line, reason) => {
  expect(() => planOf("", line)).toThrow(`own.rules, line 2: ${reason}`);
});

test.each([
  ["a", "ab", false],
  ["a*", "ab", true],
  ["*-in", "case-in-out", false],
  ["a*a", "a", false],
  ["a*b*c", "acbbc", true],
  ["a.c", "abc", false],
])("`%s` fits `%s`: %s", (pattern, name, fits) => {
  expect(fitsAny(name, [pattern])).toBe(fits);
});

test("a file with a built-in scenario's name needs its folder", () => {
  const before = process.cwd();
  writeFileSync(join(folder, "leader-change"), "Fetch delay=1");
  process.chdir(folder);
  onTestFinished(() => process.chdir(before));
  expect(readPlan({ scenario: ["./leader-change", "leader-change"] }).rules).toEqual([
    "Fetch delay=1",
    "Produce error=NOT_LEADER_OR_FOLLOWER per-client=3",
  ]);
});

test("a rule can still begin with any of its words", () => {
  const rules = ["down", "disconnect", "silence", "truncate", "kill", "after disconnect", "before disconnect"];
  expect(planOf(...rules).rules).toEqual(rules);
});

test.each(["", " ", "a,", "--"])("%j isn't a name to trust", (trust) => {
  expect(() => readPlan({ trust })).toThrow("trust: expected the name of a topic or group");
});
