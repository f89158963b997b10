// A released suite never changes. test/live-clients/released-adapters.test.ts runs the released adapters.
import { describe, expect, test } from "vitest";
import { kwire } from "../cli/run.ts";
import { sweep } from "../sweep.ts";
import { hashVectors, listChecks } from "./record-suites.ts";
import { readSuites } from "./release.ts";

describe.each(readSuites())("release %s", (_, { checks, vectors }) => {
  test.each(sweep(Object.keys(checks)))("conformance %s has the same checks", async (flags) => {
    expect(await listChecks(kwire, flags)).toEqual(checks[flags]);
  });

  test("its vectors have the same IDs, bytes and values", async () => {
    const names = sweep(Object.keys(vectors), 20);
    const released = Object.fromEntries(names.map((name) => [name, vectors[name]]));
    expect(await hashVectors(kwire, ["--messages", names.join()])).toMatchObject(released);
  });
});
