// The parts that the simple and the fast calls of kwire share.
import { createRequire } from "node:module";
import { join } from "node:path";
import type { CompressionType } from "../../src/core/compression/index.ts";
import type { Form, InputRecord } from "./workloads.ts";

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

/** Loads the package in a folder, with its compression codecs. */
export async function loadBuild(folder: string = join(import.meta.dirname, "../..")): Promise<Build> {
  const load = createRequire(join(folder, "package.json"));
  const build: Build = { ...load("kafka-wire/messages"), ...load("kafka-wire/records") };
  await build.loadCodecs();
  return build;
}
