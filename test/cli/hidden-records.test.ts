// `capture --tree` hides compressed records, and judges them as they were before.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { crc32c } from "../../src/core/wire/index.ts";
import { writePcap } from "../e2e/tools/wireshark/pcap.ts";
import { kwire } from "./run.ts";
import { copyOf } from "./written-copy.ts";

/** Kafka wrote it. It has messages of magic 0 and 1, and batches, with each compression type of their time. */
const SEGMENT = readFileSync("test/cli/logdir/old-formats-0/00000000000000000000.log");
const readBatch = (start: number, size: number): Buffer => Buffer.from(SEGMENT.subarray(start, start + size));
const lz4Batch = (): Buffer => readBatch(1408, 126);
const [CRC, ATTRIBUTES, LAST_OFFSET_DELTA, COUNT, RECORDS] = [17, 21, 23, 57, 61];

function withSize(...parts: Buffer[]): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(4), ...parts]);
  bytes.writeInt32BE(bytes.length - 4);
  return bytes;
}

/** A capture of a Produce request of v3, without acks, for partition 0 of topic `t`. */
function captureOf(records: Buffer): Buffer {
  const head = "0000 0003 00000001 0001 63 ffff 0000 00007530 00000001 0001 74 00000001 00000000";
  const bytes = withSize(Buffer.from(head.replaceAll(" ", ""), "hex"), withSize(records));
  return writePcap([{ stream: 0, isFromClient: true, bytes }]);
}

function withRightCrc(batch: Buffer): Buffer {
  batch.writeUInt32BE(crc32c(batch.subarray(ATTRIBUTES)), CRC);
  return batch;
}

async function printTree(capture: Buffer, ...options: string[]): Promise<string> {
  return (await kwire(["capture", "-", "--tree", "1", ...options], capture)).stdout;
}

const listMarks = (tree: string): string[] => tree.match(/<-- .*|\(warning: .*/g) ?? [];

test.each([
  ["a message of magic 0", readBatch(107, 106)],
  ["a message of magic 1", readBatch(743, 153)],
  ["a batch", lz4Batch()],
  ["a batch before a truncated one", Buffer.concat([lz4Batch(), readBatch(1157, 90)])],
])("%s with sound compressed records is hidden, and has no mark", async (_, records) => {
  const tree = await printTree(captureOf(records));
  expect(tree).toMatch(/B\] hidden$/m);
  expect(listMarks(tree)).toEqual([]);
});

test.each([
  ["compressed bytes", lz4Batch().fill(0xc0, RECORDS + 4, RECORDS + 5), "<-- lz4: expected frame version 1, got 3"],
  ["count", lz4Batch().fill(2, COUNT + 3, RECORDS), "<-- records_count is 2, but"],
  ["last offset delta", lz4Batch().fill(0, LAST_OFFSET_DELTA, LAST_OFFSET_DELTA + 4), "(warning: expected 2 for"],
])("a hidden batch with wrong %s keeps the mark that --records shows", async (_, batch, mark) => {
  const capture = captureOf(withRightCrc(batch));
  const tree = await printTree(capture);
  expect(listMarks(tree)).toEqual([expect.stringContaining(mark)]);
  expect(listMarks(tree)).toEqual(listMarks(await printTree(capture, "--records")));
  expect(tree).not.toContain("decompressed");
});

test("a wrong CRC keeps its mark, but the right one stays hidden", async () => {
  const tree = await printTree(captureOf(lz4Batch().fill(0, CRC, ATTRIBUTES)));
  expect(listMarks(tree)).toEqual([expect.stringContaining("the CRC is wrong")]);
  expect(tree).not.toContain(lz4Batch().toString("hex", CRC, ATTRIBUTES));
});

test("an error doesn't quote a value that was sent in place of zstd's data", async () => {
  const batch = lz4Batch()
    .fill(4, ATTRIBUTES + 1, LAST_OFFSET_DELTA)
    .fill("password", RECORDS);
  const tree = await printTree(captureOf(withRightCrc(batch)));
  expect(listMarks(tree)).toEqual(["<-- zstd: expected a frame, which starts with 0xfd2fb528, got other bytes"]);
});

test("a damaged batch stays damaged in a copy, where it is all x", async () => {
  const copy = await copyOf(captureOf(withRightCrc(lz4Batch().fill(0, RECORDS, RECORDS + 4))));
  expect(copy.includes("x".repeat(65))).toBe(true);
  expect(listMarks(await printTree(copy))).toEqual(["<-- lz4: expected an lz4 frame"]);
});
