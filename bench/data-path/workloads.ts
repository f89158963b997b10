import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { CompressionType } from "../../src/core/compression/index.ts";
import { CHATS, CLICKS, type Event, FIRST_TIMESTAMP, IDS, ORDER_LISTS, ORDERS } from "./events.ts";

/** The application's keys and values: bytes, strings, or string keys with objects as values. */
export type Form = "bytes" | "text" | "json";

/** A set of records, and how to write and read it. */
export interface Workload {
  set: string;
  compression: CompressionType;
  form: Form;
}

/** A record as a producer gets it. */
export interface InputRecord<Data = Buffer> {
  key: Data;
  value: Data;
  timestamp: number;
  headers: { key: string; value: Buffer }[];
}

const HEADERS: Event[] = [
  ["traceparent", "00-7d1c9a3be5f04c6d8a21b47e90c3f5d2-5e8b1a7c3d9f2046-01"],
  ["content-type", "application/json"],
];

/** The records of one request or response. */
const SETS: Record<string, { events: Event[]; recordsPerBatch: number; headers: Event[] }> = {
  "100B": { events: CLICKS, recordsPerBatch: 128, headers: [] },
  "1KB": { events: ORDERS, recordsPerBatch: 64, headers: [] },
  "100B+headers": { events: CLICKS.slice(0, 4096), recordsPerBatch: 64, headers: HEADERS },
  "1KB-single": { events: ORDERS.slice(0, 256), recordsPerBatch: 1, headers: [] },
  "16B": { events: IDS, recordsPerBatch: 512, headers: [] },
  "100KB": { events: ORDER_LISTS, recordsPerBatch: 1, headers: [] },
  "100B-five": { events: CLICKS.slice(0, 1280), recordsPerBatch: 5, headers: [] },
  "non-ASCII": { events: CHATS, recordsPerBatch: 64, headers: [] },
};

const COMPRESSIONS: CompressionType[] = ["none", "gzip", "snappy", "lz4", "zstd"];

/** The workloads by group. Each is measured for Produce and for Fetch. */
export const WORKLOADS: Record<string, Workload[]> = {
  bytes: [
    ...["100B", "1KB"].flatMap((set) =>
      COMPRESSIONS.map((compression): Workload => ({ set, compression, form: "bytes" })),
    ),
    { set: "100B+headers", compression: "none", form: "bytes" },
    { set: "1KB-single", compression: "none", form: "bytes" },
    { set: "1KB-single", compression: "zstd", form: "bytes" },
  ],
  strings: [
    { set: "100B", compression: "none", form: "text" },
    { set: "1KB", compression: "lz4", form: "text" },
    { set: "100B", compression: "none", form: "json" },
    { set: "1KB", compression: "lz4", form: "json" },
  ],
  other: [
    { set: "16B", compression: "none", form: "bytes" },
    { set: "100KB", compression: "none", form: "bytes" },
    { set: "100B-five", compression: "lz4", form: "bytes" },
    { set: "1KB-single", compression: "snappy", form: "bytes" },
    { set: "1KB-single", compression: "gzip", form: "bytes" },
    { set: "non-ASCII", compression: "none", form: "text" },
  ],
};

/** Returns a task for a column, such as "fetch:json 1KB lz4". */
export function formatTask(operation: string, { set, compression, form }: Workload): string {
  return `${operation}${form === "bytes" ? "" : `:${form}`} ${set} ${compression}`;
}

/** Reads a line that has a task and its duration. */
export function parseTask(line: string): { operation: string; workload: Workload; ms: number } {
  const [action, set, compression, ms] = line.split(" ");
  const [operation, form = "bytes"] = action!.split(":");
  return { operation: operation!, workload: { set, compression, form } as Workload, ms: Number(ms) };
}

/** Returns the records of a set, batch by batch. */
export function makeBatches(set: string): InputRecord[][] {
  const { events, recordsPerBatch, headers } = SETS[set]!;
  const records = events.map(([key, value], i) => ({
    key: Buffer.from(key),
    value: Buffer.from(value),
    timestamp: FIRST_TIMESTAMP + i,
    headers: headers.map(([name, text]) => ({ key: name, value: Buffer.from(text) })),
  }));
  return [...Map.groupBy(records, (_, i) => Math.floor(i / recordsPerBatch)).values()];
}

/** Returns the records in the form that the application has. */
export function convertBatches(batches: InputRecord[][], form: Form): InputRecord<unknown>[][] {
  if (form === "bytes") return batches;
  return batches.map((records) =>
    records.map(({ key, value, timestamp, headers }) => ({
      key: key.toString(),
      value: form === "json" ? JSON.parse(value.toString()) : value.toString(),
      timestamp,
      headers,
    })),
  );
}

/**
 * Writes `SET.tsv` for Java and Go. The first line has the records per batch, then each header's name and value.
 * Each other line has a key and a value.
 */
export function writeSets(folder: string): void {
  for (const [name, { events, recordsPerBatch, headers }] of Object.entries(SETS)) {
    const lines = [[recordsPerBatch, ...headers.flat()], ...events];
    writeFileSync(join(folder, `${name}.tsv`), lines.map((cells) => cells.join("\t")).join("\n"));
  }
}
