import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { toCheck } from "../../../src/conformance/client/fault-cases/case-check.ts";
import { listReleases, parseCase, parseRound } from "../../../src/conformance/client/fault-cases/case-file.ts";
import { listCaseFeatures } from "../../../src/conformance/client/fault-cases/fault-case.ts";
import { readCases } from "../../../src/conformance/client/index.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";

const { folder } = temporaryFiles();
const FAULT = "Produce times=1 truncate\n";
const parse = (lines: string) => parseCase(`kwire-case 1\nworkload ${lines}`.split("\n"), "f");

// Each row has the lines of a case that is refused, and of a similar one that is accepted.
test.each([
  ["expected at most 500 characters", `plain\nstory ${"x".repeat(495)}`, `plain\nstory ${"x".repeat(494)}`],
  ["expected at most 20 faults", `plain\n${FAULT.repeat(21)}`, `plain\n${FAULT.repeat(20)}`],
  ["expected at most 30 rounds", `plain${"\nround a-0".repeat(31)}`, `plain${"\nround a-0".repeat(30)}`],
  ["expected 1 to 20 partitions, got 21", `plain\nround${" a-0".repeat(21)}`, `plain\nround${" a-0".repeat(20)}`],
  ["pause: expected a time of at most 10s", "plain\nround pause=10001ms a-0", "plain\nround pause=10s a-0"],
  ["pause: expected a time of at most 10s", "plain\nround pause=soon a-0", "plain\nround pause=0s a-0"],
  [
    "expected an ID of up to 200 letters, digits and . + / -",
    `plain\nid ${"x".repeat(201)}`,
    `plain\nid ${"x".repeat(200)}`,
  ],
  ["expected an ID of up to 200 letters, digits and . + / -", "plain\nid a b", "plain\nid a.b+c/d-e"],
  ["expected one assignor", "classic\nwith sticky-assignor cooperative-assignor", "classic\nwith sticky-assignor seek"],
  ["expected a node for each of a-0, a-1, b-0, b-1", "plain\nleaders 1 2 3", "plain\nleaders 1 2 3 1"],
  ['expected one of 1, 2, 3, got "0"', "plain\nleaders 0 1 1 1", "plain\nleaders 1 1 1 1"],
  ['expected "story" once, got it twice', "plain\nstory a\nstory a", "plain\nstory a"],
  [
    "working needs the workload classic or consumer",
    "plain\n* working times=1 truncate",
    "classic\n* working times=1 truncate",
  ],
  ['expected another fault before "then"', `plain\nthen ${FAULT}`, `plain\n${FAULT}then ${FAULT}`],
  ['expected one of plain, idempotent, transactions, classic, consumer, got "plain classic"', "plain classic", "plain"],
  [
    'expected partitions (a-0, a-1, b-0, b-1) and then commit or abort for the workload transactions, got "wait"',
    "transactions\nround a-0 wait",
    "transactions\nround a-0 commit",
  ],
])("%s: row %#", (reason, wrong, right) => {
  expect(() => parse(wrong)).toThrow(expect.objectContaining({ reason, code: "usage" }));
  expect(right).toContain(parse(right).workload);
});

test.each([
  [["", "x".repeat(41)], `f, line 2: expected "kwire-case 1", got "${"x".repeat(40)}"`],
  [
    ["kwire-case 1", "id a"],
    'f, line 2: expected a line "workload NAME", with one of plain, idempotent, transactions, classic, consumer',
  ],
])("the start %j is refused", (lines, message) => {
  expect(() => parseCase(lines, "f")).toThrow(message);
});

test("a round ends with wait or commit by default", () => {
  expect(parseRound("pause=1.5s a-0 b-1", "plain")).toEqual({
    pauseMs: 1500,
    records: [{ to: "a-0" }, { to: "b-1" }],
    end: "wait",
  });
  expect(parseRound("a-0", "transactions")).toEqual({ pauseMs: 0, records: [{ to: "a-0" }], end: "commit" });
});

test("only Kafka 4.4 has the consumer protocol, and only classic groups have assignors", () => {
  expect([listReleases("consumer"), listReleases("classic")]).toEqual([["4.4"], ["4.4", "3.9", "2.8", "2.3"]]);
  const ofConsumers = [
    "bootstrap-list",
    "short-timeouts",
    "slow-processing",
    "commit",
    "seek",
    "static-membership",
    "rack",
    "latest",
  ];
  expect(listCaseFeatures("consumer")).toEqual(ofConsumers);
  expect(listCaseFeatures("classic")).toEqual([...ofConsumers, "sticky-assignor", "cooperative-assignor"]);
});

test("only a producer needs pipelining for a round with continue", () => {
  const needsOf = (workload: string) => toCheck(parse(`${workload}\nround a-0 continue\nround a-0`)).needs;
  expect([needsOf("plain"), needsOf("classic")]).toEqual([
    ["produce", "pipelining"],
    ["consume", "classic-groups"],
  ]);
});

test("a folder's hidden files and subfolders aren't cases, and a missing one is named", () => {
  const cases = mkdtempSync(`${folder}/`);
  for (const name of ["b.case.x.case", "a.case", ".hidden.case"])
    writeFileSync(`${cases}/${name}`, "kwire-case 1\nworkload plain");
  mkdirSync(`${cases}/folder.case`);
  expect(readCases(cases).map(({ id }) => id)).toEqual(["case/a", "case/b.case.x"]);
  const failsWith = (reason: string, location: string) =>
    expect(() => readCases(location)).toThrow(expect.objectContaining({ code: "file", reason, location }));
  failsWith("no such file or folder", `${cases}/none`);
  failsWith("expected files that end with .case, got none", `${cases}/folder.case`);
});
