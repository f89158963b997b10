// A released suite never changes. test/e2e/clients/released-adapters.test.ts runs the released adapters.

import { expect, test } from "vitest";
import { formatCase, listCaseLines, parseCase } from "../../src/conformance/client/fault-cases/case-file.ts";
import { kwire } from "../cli/run.ts";
import { sample } from "../sample.ts";
import { hashVectors, listCases, listChecks, listClusterChecks } from "./record-suites.ts";
import { dropRepeats, readSuites } from "./release.ts";

const PARTS = 30;

const lists = readSuites().flatMap(([release, { checks }]) =>
  Object.entries(checks).map(([flags, released]) => ({ release, flags, released })),
);
const vectorSets = readSuites().flatMap(([release, { vectors, laterVectors = {} }]) => [
  { release, flags: [], vectors },
  ...Object.entries(laterVectors).map(([suite, vectors]) => ({ release, flags: ["--suite", suite], vectors })),
]);
const vectorParts = vectorSets.flatMap(({ release, flags, vectors }) =>
  Array.from({ length: PARTS }, (_, part) => ({
    release,
    flags,
    part,
    hashes: Object.fromEntries(Object.entries(vectors).filter((_, index) => index % PARTS === part)),
  })),
);
const caseSets = readSuites().flatMap(([release, { cases }]) => (cases ? { release, cases } : []));
const clusterLists = readSuites().flatMap(([release, { clusterChecks }]) =>
  clusterChecks?.length ? { release, clusterChecks } : [],
);

test.each(dropRepeats(clusterLists))("test cluster begins with the checks of $release", async ({ clusterChecks }) => {
  const todaysChecks = await listClusterChecks(kwire);
  expect(todaysChecks.slice(0, clusterChecks.length)).toEqual(clusterChecks);
});

test.each(dropRepeats(lists))("conformance $flags has the checks of $release", async ({ flags, released }) => {
  expect(await listChecks(kwire, flags)).toEqual(released);
});

test.each(sample(dropRepeats(vectorParts), { fast: 1 }))(
  "part $part of the vectors $flags is as in $release",
  async ({ flags, hashes }) => {
    expect(await hashVectors(kwire, [...flags, "--messages", Object.keys(hashes).join()])).toMatchObject(hashes);
  },
);

test.each(caseSets)("the case files of $release open whole, and their checks keep them", async ({ cases }) => {
  const todaysCases = await listCases(kwire);
  for (const [id, text] of Object.entries(cases)) {
    expect(formatCase(parseCase(text.split("\n"), id))).toBe(text);
    expect(listCaseLines(todaysCases[id]!), id).toEqual(listCaseLines(text));
  }
});
