// A released suite never changes. test/live-clients/released-adapters.test.ts runs the released adapters.
import { expect, test } from "vitest";
import { kwire } from "../cli/run.ts";
import { sweep } from "../sweep.ts";
import { hashVectors, listChecks } from "./record-suites.ts";
import { readSuites } from "./release.ts";

const PARTS = 30;

const lists = readSuites().flatMap(([release, { checks }]) =>
  Object.entries(checks).map(([flags, released]) => ({ release, flags, released })),
);
const vectorParts = readSuites().flatMap(([release, { vectors }]) =>
  Array.from({ length: PARTS }, (_, part) => ({
    release,
    part,
    hashes: Object.fromEntries(Object.entries(vectors).filter((_, index) => index % PARTS === part)),
  })),
);

test.each(sweep(lists))("conformance $flags has the checks of $release", async ({ flags, released }) => {
  expect(await listChecks(kwire, flags)).toEqual(released);
});

test.each(sweep(vectorParts, 1))("part $part of the vectors is as in $release", async ({ hashes }) => {
  expect(await hashVectors(kwire, ["--messages", Object.keys(hashes).join()])).toMatchObject(hashes);
});
