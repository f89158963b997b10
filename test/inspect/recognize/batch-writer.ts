// A batch encoder in hex, each part of which a test can replace. It shares only the CRC with kwire's.
import { crc32c } from "../../../src/core/wire/index.ts";

/** Returns a writer of integers with this many bytes. */
export const int =
  (size: number) =>
  (value: number): string =>
    BigInt.asUintN(8 * size, BigInt(value))
      .toString(16)
      .padStart(2 * size, "0");
/** Writes a varint without zigzag. */
export const plain = (value: number): string =>
  value >>> 7 ? int(1)(value | 0x80) + plain(value >>> 7) : int(1)(value);
/** Writes a varint. */
export const zigzag = (value: number): string => plain((value << 1) ^ (value >> 31));

type Part = "offset" | "batchLength" | "epoch" | "crc" | "attributes" | "last" | "time" | "producerId" | "count";
type RecordPart = "varint" | "length" | "timestampDelta" | "offsetDelta" | "key" | "headers";
/** The parts that an encoder writes in its own way. */
export type Parts = Partial<Record<Part | RecordPart, (value: number) => string>> & {
  compress?: (records: Buffer) => Buffer;
};

/** Writes a batch of records with null keys. */
export function writeBatch(count: number, parts: Parts = {}): string {
  const fixed = (part: Part, size: number, value: number) => (parts[part] ?? int(size))(value);
  const varint = (part: RecordPart, value: number) => (parts[part] ?? parts.varint ?? zigzag)(value);
  const records = Array.from({ length: count }, (_, index) => {
    const value = Buffer.from(`order ${index} is paid`);
    const deltas = varint("timestampDelta", 7 * index) + varint("offsetDelta", index);
    const fields = `00${deltas}${varint("key", -1)}${varint("varint", value.length)}${value.toString("hex")}${varint("headers", 0)}`;
    return varint("length", fields.length / 2) + fields;
  }).join("");
  const body = [
    fixed("attributes", 2, parts.compress ? 1 : 0),
    fixed("last", 4, count - 1),
    fixed("time", 8, 1760000123456),
    int(8)(1760000123456 + 7 * (count - 1)),
    fixed("producerId", 8, -1),
    "ffffffffffff",
    fixed("count", 4, count),
    parts.compress?.(Buffer.from(records, "hex")).toString("hex") ?? records,
  ].join("");
  const rest = `${fixed("epoch", 4, -1)}02${fixed("crc", 4, crc32c(Buffer.from(body, "hex")))}${body}`;
  return fixed("offset", 8, 0) + fixed("batchLength", 4, rest.length / 2) + rest;
}

/** Writes a Produce request v3 with the same records in each partition. */
export function writeProduce(records: string, partitionCount = 1): string {
  const partitions = Array.from(
    { length: partitionCount },
    (_, index) => int(4)(index) + int(4)(records.length / 2) + records,
  );
  const rest = `0000000300000001000163ffff00010000753000000001000174${int(4)(partitionCount)}${partitions.join("")}`;
  return int(4)(rest.length / 2) + rest;
}
