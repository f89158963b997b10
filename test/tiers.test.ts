import { expect, test } from "vitest";
import { chooseByTier, sample } from "./sample.ts";
import { isEndToEnd, listTestFiles, mocksModules, needsIsolation, SLOW_FILES } from "./tiers.ts";

const [all, fast, slow] = [listTestFiles("all"), listTestFiles("fast"), listTestFiles("slow")];

test("each file is in a tier, and a fast file with a sample is in both", () => {
  expect([...new Set([...fast, ...slow])].sort()).toEqual(all);
  expect([fast, slow].map((files) => files.includes("test/tiers.test.ts"))).toEqual([true, true]);
  expect([fast, slow].map((files) => files.includes("test/scripts/tally.test.ts"))).toEqual([true, false]);
});

test("npm test has the Vote page, Java's bytes, the guards of the repository and the cheap tests of stored formats", () => {
  const names = [
    "inspect/page/vote core/vectors/conformance",
    "architecture docstrings documents paths regular-expressions seeds spread-arguments",
    "stored/generated-code stored/links stored/messages stored/recordings stored/runtime stored/tables",
    "stored/conformance/check-ids stored/conformance/cases-and-vectors",
    "cli/guess inspect/recognize/mistakes",
  ].flatMap((line) => line.split(" "));
  const required = names.map((name) => `test/${name}.test.ts`);
  expect(required.filter((file) => !fast.includes(file))).toEqual([]);
  expect([fast, slow].map((files) => files.includes("test/stored/scenarios.test.ts"))).toEqual([false, true]);
});

test("a file that mocks a module has its own process", () => {
  const files = ["test/troubleshoot/tap/ports.test.ts", "test/scripts/tally.test.ts"];
  expect(files.map(mocksModules)).toEqual([true, false]);
  expect(files.map(needsIsolation)).toEqual([true, false]);
});

test("slow-files.txt has no file that is gone", () => {
  expect(SLOW_FILES.filter((entry) => !all.some((file) => file.startsWith(entry)))).toEqual([]);
});

test("only test/e2e is end to end, however a path names it", () => {
  const paths = ["test/e2e", "./test/e2e/kafka", "e2e/kafka", "test/core", "test/core/e2e"];
  expect(paths.map(isEndToEnd)).toEqual([true, true, true, false, false]);
});

test("a tier without its own sample takes that of the next larger one", () => {
  const cases = [1, 2, 3, 4, 5, 6, 7];
  const tiers = ["fast", "slow", "all"] as const;
  expect(tiers.map((tier) => sample(cases, { fast: 3 }, tier))).toEqual([[1, 4, 7], cases, cases]);
  expect(tiers.map((tier) => sample(cases, { fast: 1, slow: 2 }, tier))).toEqual([[1], [1, 5], cases]);
  expect(tiers.map((tier) => chooseByTier({ all: 100, slow: 10 }, tier))).toEqual([10, 10, 100]);
});
