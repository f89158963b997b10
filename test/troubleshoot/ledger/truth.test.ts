import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { sumOf } from "../../../src/core/collections/index.ts";
import { flowsOf, partitionFiguresOf } from "../../../src/troubleshoot/ledger/index.ts";
import { readLedger } from "./read-ledger.ts";

/** What the applications counted while they were recorded. */
interface Recording {
  file: string;
  truth: { topic: string; confirmed: number; groups: Record<string, { delivered: number; committed: number }> };
}

/** When a consumer seeks or closes, it drops the records that it has fetched ahead. */
const DROPPED: Record<string, number> = {
  "healthy-seek-back-kafka-python.pcap.gz": 10,
  "healthy-static-restart-confluent-kafka.pcap.gz": 6,
};

const read = (path: string): Buffer => readFileSync(new URL(path, import.meta.url));
const recordings: Recording[] = String(read("truth.jsonl"))
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));

test.each(recordings)("the counts of $file equal those of its applications", async ({ file, truth }) => {
  const { ledger, notRead } = await readLedger(read(`../diagnosis/data/${file}`));
  const partitions = flowsOf(ledger, notRead)
    .map(partitionFiguresOf)
    .filter(({ topic }) => topic === truth.topic);
  expect(sumOf(partitions, ({ confirmed }) => confirmed ?? Number.NaN)).toBe(truth.confirmed);
  expect(sumOf(partitions, ({ lost, seen }) => lost ?? seen?.lost ?? 0)).toBe(0);
  for (const [group, { delivered, committed }] of Object.entries(truth.groups)) {
    const readers = partitions.flatMap((own) => own.readers).filter((reader) => reader.group === group);
    expect(sumOf(readers, ({ fetched }) => fetched ?? Number.NaN)).toBe(delivered + (DROPPED[file] ?? 0));
    expect(sumOf(readers, (reader) => reader.committed ?? 0)).toBe(committed);
  }
});
