import { expect, test } from "vitest";
import {
  BATCH,
  BATCH_HEADER,
  BATCH_HEADER_SIZE,
  LOG_OVERHEAD,
  MESSAGE,
  SMALLEST_MESSAGE,
} from "../../../src/core/records/format.ts";

/** @source Kafka 4.4.0, the `…_OFFSET` constants of `DefaultRecordBatch` */
test("the header of a batch has the offsets of DefaultRecordBatch", () => {
  expect(BATCH_HEADER.map(({ name, at, size }) => [name, at, size])).toEqual([
    ["base_offset", 0, 8],
    ["batch_length", 8, 4],
    ["partition_leader_epoch", 12, 4],
    ["magic", 16, 1],
    ["crc", 17, 4],
    ["attributes", 21, 2],
    ["last_offset_delta", 23, 4],
    ["base_timestamp", 27, 8],
    ["max_timestamp", 35, 8],
    ["producer_id", 43, 8],
    ["producer_epoch", 51, 2],
    ["base_sequence", 53, 4],
    ["records_count", 57, 4],
  ]);
  expect(BATCH_HEADER_SIZE).toBe(61);
  expect(LOG_OVERHEAD).toBe(12);
});

/** @source Kafka 4.4.0, `LegacyRecord`: `RECORD_OVERHEAD_V0` is 14 */
test("a message has the offsets of LegacyRecord", () => {
  const { offset, messageSize, crc, magic, attributes, timestamp } = MESSAGE;
  expect([offset, messageSize, crc, magic, attributes, timestamp].map(({ at }) => at)).toEqual([0, 8, 12, 16, 17, 18]);
  expect(SMALLEST_MESSAGE).toBe(14);
});

test("each field is one frozen object", () => {
  expect(BATCH.baseOffset).toBe(BATCH_HEADER[0]);
  expect(BATCH.baseOffset).toMatchObject({
    name: "base_offset",
    key: "baseOffset",
    typeName: "int64",
    at: 0,
    size: 8,
  });
  expect(Object.isFrozen(BATCH.baseOffset)).toBe(true);
});
