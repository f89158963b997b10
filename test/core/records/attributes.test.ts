import { expect, test } from "vitest";
import { attributeBits, BATCH, emptyBatch, readBatches } from "../../../src/core/records/index.ts";
import { valueText } from "../../../src/inspect/render/index.ts";

test.each([
  [0x0000, "none, CreateTime"],
  [0x0001, "gzip, CreateTime"],
  [0x0002, "snappy, CreateTime"],
  [0x0003, "lz4, CreateTime"],
  [0x0004, "zstd, CreateTime"],
  [0x0005, "compression 5, CreateTime"],
  [0x0008, "none, LogAppendTime"],
  [0x0030, "none, CreateTime, transactional, control"],
  [0x0054, "zstd, CreateTime, transactional, delete horizon"],
  [0x8080, "none, CreateTime, bit 7, bit 15"],
])("a batch's attributes %i are %s", (attributes, label) => {
  const bytes = emptyBatch();
  new DataView(bytes.buffer, bytes.byteOffset).setUint16(BATCH.attributes.at, attributes);
  const [batch] = readBatches(bytes).nodes;
  const node = batch!.children.find(({ of }) => of === BATCH.attributes)!;
  expect(valueText(node, batch)).toBe(`${node.value} (${label})`);
});

// Kafka's MemoryRecordsBuilder: "ZStandard compression is not supported for magic".
test.each([
  [0, "3 lz4.", 3],
  [1, "3 lz4.", 4],
  [2, "3 lz4, 4 zstd.", 7],
])("the compression types of magic %i end with %s", (magic, end, count) => {
  const bits = attributeBits(magic);
  expect(bits[0]!.about.slice(-end.length)).toBe(end);
  expect(bits.filter(({ about }) => about.endsWith("."))).toHaveLength(count);
});
