import { expect, test } from "vitest";
import { formatBaseline, parseBaseline } from "../../../src/conformance/shared/index.ts";

const HEADER = "kwire-baseline 1 codec";
const STORED = `${HEADER}
Heartbeat/v0/response/* 4
Heartbeat/v{0-1,3}/request/plain
records/plain
not Heartbeat/v0/response/max/errorCode
`;
const SET = "Heartbeat/v0/response";
const ALL = ["plain", "max/errorCode", "min/errorCode", "error/errorCode"].map((name) => ({ id: `${SET}/${name}` }));
const PASSED = [
  "Heartbeat/v0/request/plain",
  `${SET}/error/errorCode`,
  `${SET}/min/errorCode`,
  `${SET}/plain`,
  "Heartbeat/v1/request/plain",
  "Heartbeat/v3/request/plain",
  "records/plain",
];
const SCOPE = { kind: "codec", allowsChanges: false } as const;
const listPassed = (text: string): string[] => [...parseBaseline(text, "FILE", ALL).passed.keys()].sort();

test.each(["", " --suite 1"])("a file whose first line ends with %j is read", (flag) => {
  const text = STORED.replace(HEADER, HEADER + flag);
  expect(parseBaseline(text, "FILE", ALL)).toMatchObject({ ...SCOPE, namesSuite: flag !== "", warnings: [] });
  expect(listPassed(text)).toEqual(PASSED);
});

test("a set's line doesn't claim the vectors that were appended later", () => {
  const { passed, warnings } = parseBaseline(STORED, "FILE", [...ALL, { id: `${SET}/real/java`, writer: "Java" }]);
  expect([[...passed.keys()].sort(), warnings]).toEqual([PASSED, []]);
});

test("the text doesn't depend on the order of the results", () => {
  expect(formatBaseline(SCOPE, PASSED, ALL)).toBe(STORED);
  expect(formatBaseline(SCOPE, PASSED.toReversed(), ALL.toReversed())).toBe(STORED);
});

test("a set in which only half of the checks pass lists them", () => {
  const passed = [`${SET}/min/errorCode`, `${SET}/plain`];
  expect(formatBaseline(SCOPE, passed, ALL)).toBe(`${HEADER}\n${passed.join("\n")}\n`);
});

test("lines may be repeated, and in any order", () => {
  const lines = STORED.split("\n").slice(1);
  expect(listPassed([HEADER, ...lines, ...lines.toReversed()].join("\n"))).toEqual(PASSED);
});

test.each([3, 5])("a set that had %i vectors gets a warning, and one that is gone stays in the list", (count) => {
  const text = `${HEADER}\n${SET}/* ${count}\nGone/v0/* 2`;
  expect(parseBaseline(text, "FILE", ALL).warnings).toEqual([
    `FILE, line 2: ${SET} had ${count} checks, and now has 4. If its schema has changed, write the baseline again`,
  ]);
  expect(listPassed(text)).toContain("Gone/v0");
});

test.each(["<<<<<<< HEAD", "=======", "plain", "a/b c", "a/*", "a/v{2-1}", "a/v{1-", "not", "a/v{1}/{2}"])(
  "the line %j is damaged",
  (line) => {
    const message = `FILE, line 3: expected the ID of a check, as --list prints it, got "${line}"`;
    expect(() => listPassed(`${HEADER}\n\n${line}\n`)).toThrow(message);
  },
);

test("a file can't stand for any number of checks", () => {
  const text = HEADER + "\nnot a/v{0-99999}".repeat(6);
  expect(() => listPassed(text)).toThrow("line 7: expected at most 500000 checks");
});

test.each(["a/LONG/v{0-99999}", "not a/v{0-99999}/LONG", "a/LONG", "a/LONG/* 1"])(
  "the ID in %s is too long",
  (line) => {
    const text = `${HEADER}\n${line.replace("LONG", "x".repeat(20_000))}`;
    expect(() => listPassed(text)).toThrow("line 2: expected an ID of at most 1000 characters");
  },
);

test("a file can't stand for any amount of text", () => {
  const text = HEADER + `\nnot a/${"x".repeat(900)}/v{0-9999}`.repeat(2);
  expect(() => listPassed(text)).toThrow("line 3: expected at most 16000000 characters in all IDs");
});

test("a case whose file has the longest name is read", () => {
  const id = `case/${"x".repeat(255)}`;
  expect(listPassed(`${HEADER}\n${id}`)).toEqual([id]);
});

test("a newer format asks for an upgrade", () => {
  const hint = "A newer kwire wrote this file. Upgrade kwire";
  expect(() => listPassed("kwire-baseline 2 broker")).toThrow(expect.objectContaining({ hint }));
});
