import { crc32c } from "../../core/wire/index.ts";
import { damageAt } from "./log-file.ts";

/** The kinds of indexes, which are also the endings of their names. */
export type IndexKind = "index" | "timeindex" | "txnindex";

/** An entry by the names of its fields. They are those of Kafka's dump tool. */
export type IndexEntry = Record<string, bigint>;

/**
 * The fields of an entry with their sizes, in the order of the bytes. `offset` is stored without the number in the name.
 * @source Kafka 4.4.0, `OffsetIndex`, `TimeIndex`, `AbortedTxn`, `ProducerSnapshot`
 */
const FIELDS = {
  index: { offset: 4, position: 4 },
  timeindex: { timestamp: 8, offset: 4 },
  txnindex: { version: 2, producerId: 8, firstOffset: 8, lastOffset: 8, lastStableOffset: 8 },
  producers: {
    producerId: 8,
    epoch: 2,
    lastSequence: 4,
    lastOffset: 8,
    offsetDelta: 4,
    timestamp: 8,
    coordinatorEpoch: 4,
    currentTxnFirstOffset: 8,
  },
} as const;

/** The fields that must rise from entry to entry. */
const RISING = { index: ["offset", "position"], timeindex: ["timestamp", "offset"], txnindex: ["lastOffset"] } as const;

/** What to do about a damaged index. */
export const REBUILD =
  "stop the broker, and delete the segment's .index, .timeindex and .txnindex. The broker rebuilds them when it starts";

/**
 * Reads the entries of an index, and checks their order.
 * @param isClosed whether a later segment exists. Until then, brokers keep zeros at the end of an index
 * @throws KwireError `malformed` after the first entry that no broker would write
 */
export function* readIndex(
  kind: IndexKind,
  bytes: Uint8Array,
  baseOffset = 0n,
  isClosed = false,
): Generator<IndexEntry, undefined> {
  let end = bytes.length;
  if (!isClosed && kind !== "txnindex") while (end > 0 && bytes[end - 1] === 0) end--;
  let previous: IndexEntry | undefined;
  let number = 0;
  for (const entry of readFixed(FIELDS[kind], bytes, 0, end)) {
    if (kind !== "txnindex") entry.offset! += baseOffset;
    yield entry;
    number++;
    for (const name of RISING[kind]) {
      const lowest = previous ? previous[name]! + 1n : /offset/i.test(name) ? baseOffset : 0n;
      if (entry[name]! < lowest)
        throw damageAt(`entry ${number}`, `expected the ${name} to be ${lowest} or more, got ${entry[name]}`, REBUILD);
    }
    if (entry.version) throw damageAt(`entry ${number}`, `expected version 0, got ${entry.version}`, REBUILD);
    previous = entry;
  }
}

/** Returns the position of the last entry up to an offset in an offset index, or 0. Kafka searches in the same way. */
export function lookUp(bytes: Uint8Array, relativeOffset: bigint): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let found = 0;
  for (let low = 0, high = bytes.length >> 3; low < high;) {
    const middle = (low + high) >> 1;
    const position = view.getInt32(8 * middle + 4);
    if (position <= 0 || view.getInt32(8 * middle) > relativeOffset) high = middle;
    else [low, found] = [middle + 1, position];
  }
  return found;
}

/**
 * Reads a producer snapshot: version int16, the CRC-32C of the rest, the number of entries, and the entries.
 * @source Kafka 4.4.0, `ProducerStateManager`
 */
export function* readProducers(bytes: Uint8Array): Iterable<IndexEntry> {
  const hint = "a broker deletes this file when it needs it, and reads the segments instead";
  if (bytes.length < 10 || bytes[0] !== 0 || bytes[1] !== 1)
    throw damageAt("byte 0x0", "expected a producer snapshot of version 1", hint);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const crc = view.getUint32(2);
  const computed = crc32c(bytes.subarray(6));
  const size = 10 + 46 * view.getInt32(6);
  if (size !== bytes.length) throw damageAt("byte 0x6", `expected ${size} bytes, got ${bytes.length}`, hint);
  yield* readFixed(FIELDS.producers, bytes, 10, size);
  if (crc !== computed) throw damageAt("byte 0x2", `expected the CRC ${computed}, got ${crc}`, hint);
}

function* readFixed(
  sizes: Record<string, number>,
  bytes: Uint8Array,
  start: number,
  end: number,
): Iterable<IndexEntry> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const fields = Object.entries(sizes);
  const entrySize = fields.reduce((sum, [, size]) => sum + size, 0);
  const rest = (bytes.length - start) % entrySize;
  for (let at = start; at < Math.min(end, bytes.length - rest);) {
    const entry: IndexEntry = {};
    for (const [name, size] of fields) {
      entry[name] = size === 8 ? view.getBigInt64(at) : BigInt(size === 4 ? view.getInt32(at) : view.getInt16(at));
      at += size;
    }
    yield entry;
  }
  if (rest > 0)
    throw damageAt(
      `byte 0x${(bytes.length - rest).toString(16)}`,
      `expected an entry of ${entrySize} bytes, got ${rest}`,
      REBUILD,
    );
}
