import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { ROOT } from "../../scripts/lib/repository.mjs";
import { readText } from "../source-file.ts";

test("each folder of test/e2e is a part of .ci/run, of its script and of the workflow", () => {
  const entries = readdirSync(`${ROOT}test/e2e`, { withFileTypes: true });
  expect(entries.filter(({ name }) => name.endsWith(".test.ts"))).toEqual([]);
  const folders = entries.flatMap((entry) => (entry.isDirectory() ? entry.name : []));
  const listWords = (path: string, list: RegExp) => list.exec(readText(path))![1]!.split(/,? /).sort();
  const parts = ["fast", "check", "slow", ...folders].sort();
  expect(listWords(".ci/run", /^all_parts=\((.*)\)/m)).toEqual(parts);
  expect(listWords(".github/workflows/all-tests.yml", /part: \[(.*)\]/)).toEqual(parts);
  expect(
    readText("scripts/ci.ts")
      .match(/(?<=^ {2})\w+(?=: \[")/gm)!
      .sort(),
  ).toEqual(folders.sort());
});

test.runIf(process.platform === "linux")("an unknown part gets the list of parts, and nothing runs", () => {
  const { status, stdout, stderr } = spawnSync(`${ROOT}.ci/run`, ["fast", "kafak"], { encoding: "utf8" });
  expect([status, stdout, stderr]).toEqual([2, "", expect.stringMatching(/one of fast .* kafka .*, got kafak\n$/)]);
});
