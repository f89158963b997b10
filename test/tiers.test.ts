import { expect, test } from "vitest";
import { readText } from "./source-file.ts";
import { isEndToEnd, listTestFiles, mocksModules, needsIsolation, SLOW_FILES } from "./tiers.ts";

const [all, fast, slow] = [listTestFiles(), listTestFiles("fast"), listTestFiles("slow")];

test("each file is either fast or slow", () => {
  expect([...fast, ...slow].sort()).toEqual(all);
  expect(listTestFiles("long")).toEqual(slow);
});

// npm test runs every test and every case of its files, even the long ones.
test("no fast file has a long test or a sample", () => {
  expect(fast.filter((file) => /^import .*\.\/long\.ts";$/m.test(readText(file)))).toEqual([]);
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
