import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { toCheck } from "../../../src/conformance/client/fault-cases/case-check.ts";
import { parseCase } from "../../../src/conformance/client/fault-cases/case-file.ts";
import { CLIENT_CHECKS, readCases } from "../../../src/conformance/client/index.ts";
import { CLUSTER_FAULT_KINDS } from "../../../src/conformance/cluster/faults/kinds.ts";
import { kwire } from "../../cli/run.ts";
import { readText } from "../../source-file.ts";

const folder = mkdtempSync(join(tmpdir(), "kwire-cases-"));
afterAll(() => rmSync(folder, { recursive: true }));

test("the file of each of kwire's cases gives the same check", () => {
  const checks = CLIENT_CHECKS.filter(({ caseFile }) => caseFile);
  expect(checks.length).toBeGreaterThan(100);
  for (const { begin: _begin, ...facts } of checks)
    expect(toCheck(parseCase(facts.caseFile!.split("\n"), facts.id))).toMatchObject(facts);
});

test("format 1 keeps its defaults", () => {
  expect(parseCase(["kwire-case 1", "workload plain"], "f")).toMatchObject({
    release: "4.4",
    leaders: [1, 1, 2, 3],
    rounds: new Array(3).fill("a-0 a-1 b-0 b-1"),
  });
});

test("the manual has each kind of fault, and its example is a case", () => {
  const page = readText("docs/cases.md");
  expect(Object.keys(CLUSTER_FAULT_KINDS).filter((word) => !page.includes(`\`${word}`))).toEqual([]);
  expect(parseCase(/^kwire-case[^`]+/m.exec(page)![0].split("\n"), "page").faults).toHaveLength(2);
});

test("a folder's files can have comments, tabs, CRLF, UTF-16 and an ending in capitals", () => {
  const text =
    "\ufeff# mine\r\nkwire-case 1\r\n\r\nworkload\tidempotent # why\r\nround a-0  continue\r\nProduce times=1 silence";
  writeFileSync(join(folder, "my first.case"), text, "utf16le");
  writeFileSync(join(folder, "second.CASE"), text);
  writeFileSync(join(folder, "notes.md"), "# Notes");
  expect(readCases(folder)).toMatchObject([
    { id: "case/my-first", needs: ["produce", "idempotence", "pipelining", "short-timeouts"] },
    { id: "case/second" },
  ]);
});

test.each([
  ["relase 3.9", 'unknown word "relase" (did you mean "release"?)'],
  ["release constructor", "expected one of 4.4, 3.9"],
  ["workload plain", 'expected "workload" once'],
  ["id ../x", "expected an ID"],
  ["leaders 1 2", "expected a node for each"],
  ["leaders 1 2 3 4", "expected one of 1, 2, 3"],
  ["with seek", "expected one of bootstrap-list, short-timeouts"],
  ["round a-0 commit", "expected partitions (a-0, a-1, b-0, b-1) and then wait or continue"],
  ["round wait", "expected 1 to 20 partitions"],
  ["round pause=11s a-0", "pause: expected a time of at most 10s"],
  ["Produce disconnect", "expected times= up to 20 or for= up to 10s"],
  ["Produce for=11s disconnect", "expected times= up to 20 or for= up to 10s"],
  ["Produce times=1 delay=11s", "expected one time of at most 10s"],
  ["Produce times=1 error=NOT_COORDINATOR", "expected an error that a correct client can get for Produce"],
  ["Produce times=1 error=MESSAGE_TOO_LARGE after", "expected an error that a correct client can get for Produce"],
  ["* times=1 error=NOT_COORDINATOR", "a case can't give all APIs an error"],
  ["Produce times=1 kill", 'unknown word "kill"'],
  ["Produce times=1 group=g disconnect", 'unknown word "group"'],
  ["Produce times=1 topic=a disconnect", "expected one topic= with one partition="],
  ["Produce times=1 topic=c partition=0 disconnect", "expected one of a-0"],
  ["Produce times=1 broker=4 disconnect", "broker: expected 1, 2 or 3"],
  ["CreateTopics times=1 disconnect", "expected one of Produce"],
  ["Produce times=1 rebalance", "rebalance needs the workload classic or consumer"],
  ["then Produce times=1 disconnect", 'expected another fault before "then"'],
])("%s is refused with its line", (line, reason) => {
  expect(() => parseCase(["kwire-case 1", "workload plain", "", line], "f")).toThrow(`f, line 4: ${reason}`);
});

test.each([
  [[""], 'f: expected "kwire-case 1", got nothing'],
  [["kwire-case 2"], 'f, line 1: expected "kwire-case 1", got "kwire-case 2"'],
  [["kwire-case 1"], 'f: expected a line "workload NAME"'],
  [["kwire-case 1", "workload consumer", "release 2.8"], "f, line 3: expected one of 4.4,"],
  [["kwire-case 1", "workload plain", ...new Array(31).fill("round a-0")], "f, line 33: expected at most 30 rounds"],
])("wrong file %#", (lines, message) => {
  expect(() => parseCase(lines, "f")).toThrow(message);
});

test("a story in Windows-1252 does no harm", async () => {
  const path = join(folder, "french.case");
  writeFileSync(path, "kwire-case 1\nworkload plain\nstory Le réseau tombe\n", "latin1");
  const { code, stdout } = await kwire(["test", "client", "--case", path, "--list"]);
  expect([code, stdout]).toEqual([0, expect.stringContaining("seau tombe")]);
});

test("a folder without cases is no pass", async () => {
  mkdirSync(join(folder, "empty"));
  const { code, stderr } = await kwire(["test", "client", "--case", join(folder, "empty"), "--", "node"]);
  expect([code, stderr]).toEqual([1, expect.stringContaining("expected files that end with .case")]);
});
