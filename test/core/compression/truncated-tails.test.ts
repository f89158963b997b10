// Each batch has one whole record, and then ends inside a second stream or frame.
import { readFileSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { iterateRecords, readBatches } from "../../../src/core/records/index.ts";
import { kwire } from "../../cli/run.ts";
import { produceBody } from "../../e2e/kafka/formats/compression-cases.ts";

beforeAll(() => loadCodecs());

const readBatch = (type: string): Buffer =>
  Buffer.from(readFileSync(`test/core/records/data/${type}-tail.hex`, "utf8").trim(), "hex");

test.each([
  ["snappy", "snappy: truncated header"],
  [
    "zstd",
    "zstd: expected 3 bytes, got 0: the data ends inside frame 2. Kafka may store this batch, and Java may read it, but librdkafka can't",
  ],
])("a truncated tail of %s is an error, also in explain", async (type, reason) => {
  const batch = readBatch(type);
  expect(() => [...iterateRecords(batch)]).toThrow(reason);
  const frame = requests.Produce(9).encodeFrame({ correlationId: 1 }, produceBody("orders", batch));
  const { stdout } = await kwire(["explain", "--json"], Buffer.from(frame));
  expect(JSON.parse(stdout).verdicts[0].faults).toEqual([expect.stringContaining(reason)]);
});

test("the error doesn't say that Kafka may store a zstd batch that lacks a record", () => {
  const batch = readBatch("zstd");
  batch.writeInt32BE(2, 57);
  expect(readBatches(batch).error?.reason).toBe("zstd: expected 3 bytes, got 0: the data ends inside frame 2");
});

test.each([
  ["the first frame", 20, "zstd: expected 3 bytes, got 2"],
  ["bytes that may not be a frame", 3, "zstd: expected 4 bytes, got 3"],
])("the error names no second frame if the data ends inside %s", (_, missing, reason) => {
  const batch = readBatch("zstd").subarray(0, -missing);
  batch.writeInt32BE(batch.length - 12, 8);
  expect(readBatches(batch).error?.reason).toBe(reason);
});
