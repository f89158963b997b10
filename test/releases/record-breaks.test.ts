// Each line under "From 0.4.0" in docs/upgrading.md gives the result that 0.4.0 gave without it.
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { encodeBatch, iterateBatches, iterateRecords } from "../../src/public/records.ts";
import { readText } from "../source-file.ts";

function runRemedy(label: string, variables: object) {
  const [, code] = readText("docs/upgrading.md").match(`${label}: \`([^\`]+)\``)!;
  return runInNewContext(code!, variables);
}

function makeBatch(): Uint8Array {
  return encodeBatch({ records: [0, 1, 2, 3].map((number) => ({ value: Uint8Array.of(number) })) });
}

test("a mock broker reads the last offset after it has written the base offset", () => {
  const [batch] = iterateBatches(makeBatch());
  new DataView(batch!.bytes.buffer).setBigInt64(0, 100n);
  const variables = { batch, iterateBatches };
  runRemedy("Read the batch again", variables);
  expect([batch!.lastOffset, variables.batch!.lastOffset]).toEqual([3n, 103n]);
});

test("a fan-out adds one header for each destination", () => {
  const [record] = iterateRecords(makeBatch());
  const countHeaders = (read: () => object[]) => ["a", "b"].map((key) => read().push({ key, value: null }));
  expect(countHeaders(() => runRemedy("Copy the headers", { record }))).toEqual([1, 1]);
  expect(countHeaders(() => record!.headers)).toEqual([1, 2]);
});

test("a filtering proxy writes offsets without gaps", () => {
  const kept = [...iterateRecords(makeBatch())].filter(({ offset }) => offset % 2n === 0n);
  const listOffsets = (records: Omit<(typeof kept)[0], "batch">[]) =>
    Array.from(iterateRecords(encodeBatch({ records })), ({ offset }) => offset);
  expect(listOffsets(runRemedy("Name the fields", { records: kept }))).toEqual([0n, 1n]);
  expect(listOffsets(kept.map((record) => ({ ...record })))).toEqual([0n, 2n]);
});
