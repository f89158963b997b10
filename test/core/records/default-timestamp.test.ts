import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { recordsAsJson } from "../../../src/core/protocol/index.ts";
import { createBatchBuilder, encodeBatch, encodeBatchInto, type NewRecord } from "../../../src/core/records/index.ts";
import { presetBatch } from "../../../src/inspect/edit/preset-payloads.ts";

const NOW = 1_800_000_000_000;
const NONE = { key: null, value: null };

beforeEach(() => void vi.spyOn(Date, "now").mockReturnValue(NOW));
afterEach(() => void vi.restoreAllMocks());

/** Reads the base timestamp and the maximum timestamp. */
function timesIn(batch: Uint8Array): number[] {
  return [27, 35].map((at) => Number(new DataView(batch.buffer, batch.byteOffset).getBigInt64(at)));
}

function build(records: NewRecord[]): Uint8Array {
  const builder = createBatchBuilder({ maxBytes: 999 });
  for (const record of records) builder.tryAppend(record);
  return builder.build();
}

describe.each<[string, (records: NewRecord[]) => Uint8Array]>([
  ["encodeBatch", (records) => encodeBatch({ records })],
  ["encodeBatchInto", (records) => encodeBatchInto({ records }, new Uint8Array(999)).bytes!],
  ["the builder", build],
])("%s", (_, encode) => {
  test.each([
    [[undefined, undefined], NOW],
    [[undefined, 5], NOW],
    [[5, undefined], 5],
    [[0], 0],
    [[-1, undefined], -1],
    [[], -1],
  ])("dates records with the timestamps %j at %d", (timestamps, time) => {
    const records = timestamps.map((timestamp) => (timestamp === undefined ? NONE : { ...NONE, timestamp }));
    expect(timesIn(encode(records))).toEqual([time, time]);
  });
});

test.each([
  [{ baseTimestamp: -1 }, [-1, -1]],
  [{ baseTimestamp: 5 }, [5, 5]],
  [{ maxTimestamp: -1 }, [-1, -1]],
  [{ maxTimestamp: 5 }, [-1, 5]],
])("a batch with %j doesn't get the current time", (fields, times) => {
  expect(timesIn(encodeBatch({ ...fields, records: [NONE] }))).toEqual(times);
});

test.each([
  [{ records: [NONE] }, [-1, -1]],
  [{ records: [NONE], baseTimestamp: null }, [-1, -1]],
  [{ records: [NONE], baseTimestamp: 5 }, [5, 5]],
  [{ records: [{ timestamp: 5 }] }, [5, 5]],
])("the JSON %j doesn't get the current time", (batch, times) => {
  expect(timesIn(recordsAsJson().read([{ magic: 2, ...batch }], "records"))).toEqual(times);
});

test("the preset with defaults has no timestamp", () => {
  expect(timesIn(presetBatch("defaults"))).toEqual([-1, -1]);
});
