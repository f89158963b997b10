import { KwireError } from "../../core/error/index.ts";

type NumberType = "int16" | "int32" | "int64";

/**
 * The fields of an index entry, in the order of the bytes. They have the names of Kafka's dump tool. If a name starts with
 * `+`, the value is added to the first offset of the segment.
 */
export type IndexFormat = readonly (readonly [name: string, type: NumberType])[];

const SIZES: Readonly<Record<NumberType, number>> = { int16: 2, int32: 4, int64: 8 };

/**
 * The formats by the ending of the file's name.
 * @source Kafka 4.4.0, `OffsetIndex`, `TimeIndex`, `AbortedTxn`
 */
export const INDEX_FORMATS: Readonly<Record<string, IndexFormat>> = {
  index: [
    ["+offset", "int32"],
    ["position", "int32"],
  ],
  timeindex: [
    ["timestamp", "int64"],
    ["+offset", "int32"],
  ],
  txnindex: [
    ["version", "int16"],
    ["producerId", "int64"],
    ["firstOffset", "int64"],
    ["lastOffset", "int64"],
    ["lastStableOffset", "int64"],
  ],
};

/** An entry by the names of its fields. */
export type IndexEntry = Record<string, bigint>;

/**
 * Reads the entries of an index. Brokers make the file of the newest segment longer than it needs to be, so zeros at the
 * end aren't entries.
 * @param baseOffset the first offset of the segment, which the file's name has
 * @throws KwireError `truncated` if the last entry isn't complete
 */
export function* readIndex(
  fields: IndexFormat,
  bytes: Uint8Array,
  baseOffset: bigint,
): Generator<IndexEntry, void, undefined> {
  const size = fields.reduce((sum, [, type]) => sum + SIZES[type], 0);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let end = bytes.length;
  while (end > 0 && bytes[end - 1] === 0) end--;
  for (let at = 0; at < end; at += size) {
    if (at + size > bytes.length)
      throw new KwireError(`expected an entry of ${size} bytes, got ${bytes.length - at}`, {
        code: "truncated",
        location: `byte 0x${at.toString(16)}`,
      });
    const entry: IndexEntry = {};
    let place = at;
    for (const [name, type] of fields) {
      const value =
        type === "int64"
          ? view.getBigInt64(place)
          : BigInt(type === "int32" ? view.getInt32(place) : view.getInt16(place));
      if (name.startsWith("+")) entry[name.slice(1)] = baseOffset + value;
      else entry[name] = value;
      place += SIZES[type];
    }
    yield entry;
  }
}
