// The parts that the simple and the fast calls of kwire share.
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type { CompressionType } from "../../src/core/compression/index.ts";
import type { Form, InputRecord } from "./workloads.ts";

const ROOT = join(import.meta.dirname, "../..");

/** A built kafka-wire package. */
export type Build = typeof import("../../src/public/messages.ts") & typeof import("../../src/public/records.ts");

type FetchedPartition = Parameters<Build["readPartition"]>[0];

/** Returns the checksum of a partition's records, and moves the position past them. */
export type Consume = (partition: FetchedPartition, position: { fetchOffset: bigint }) => number;

/** One way to write and read records. */
export interface Calls {
  readerOptions: { reuseMemory?: boolean };
  /** Returns a partition for each batch. */
  encode(
    batches: InputRecord<unknown>[][],
    compression: CompressionType,
    form: Form,
  ): { index: number; records: Uint8Array }[];
  consume: Record<Form, Consume>;
}

/** Loads the package in a folder, with its compression codecs. A generated runtime gets this checkout's messages. */
export async function loadBuild(folder: string = ROOT): Promise<Build> {
  const isRuntime = !existsSync(join(folder, "dist"));
  const load = createRequire(join(isRuntime ? ROOT : folder, "package.json"));
  const build: Build = { ...load("kafka-wire/messages"), ...load(isRuntime ? folder : "kafka-wire/records") };
  await build.loadCodecs();
  return build;
}

/** Turns objects into JSON text. Bytes and strings stay as they are. */
export function serialize(records: InputRecord<unknown>[], form: Form): InputRecord<Buffer | string>[] {
  if (form !== "json") return records as InputRecord<Buffer | string>[];
  return records.map(({ key, value, timestamp, headers }) => ({
    key: key as string,
    value: JSON.stringify(value),
    timestamp,
    headers,
  }));
}
