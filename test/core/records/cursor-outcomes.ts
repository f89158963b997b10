import { type LazyRecordsOptions, RecordCursor, readPartition } from "../../../src/core/records/index.ts";
import { decodeUtf8 } from "../../../src/core/wire/index.ts";

export type Partition = Parameters<typeof readPartition>[0];

const toHex = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString("hex");
const toText = (bytes: Uint8Array | null) => bytes && decodeUtf8(bytes).text;
const describeError = (error: unknown) => ({ error: { ...(error as Error), message: String(error) } });

/** Returns what `readPartition` gives or throws. */
export function readObjects(partition: Partition, fetchOffset: bigint, options?: LazyRecordsOptions) {
  try {
    const { records, ...position } = readPartition(partition, fetchOffset, options);
    const rows = records.map(({ offset, timestamp, key, value, headers }) => [
      ...[offset, timestamp, toHex(key), toHex(value), toText(key), toText(value)],
      headers.map((header) => [header.key, toHex(header.value)]),
    ]);
    return { rows, ...position };
  } catch (error) {
    return { rows: [], ...describeError(error) };
  }
}

/** Like {@link readObjects}, with a cursor. */
export function readByCursor(partition: Partition, fetchOffset: bigint, cursor = new RecordCursor()) {
  const readRange = (start: number, size: number) =>
    size === -1 ? null : toHex(cursor.bytes.subarray(start, start + size));
  const rows = [];
  try {
    for (cursor.open(partition, fetchOffset); cursor.next();)
      rows.push([
        ...[cursor.offset, cursor.timestamp],
        ...[readRange(cursor.keyStart, cursor.keySize), readRange(cursor.valueStart, cursor.valueSize)],
        ...[cursor.keyText(), cursor.valueText()],
        cursor.headers().map((header) => [header.key, toHex(header.value)]),
      ]);
    return { rows, nextOffset: cursor.nextOffset, leaderEpoch: cursor.leaderEpoch };
  } catch (error) {
    return { rows, ...describeError(error) };
  }
}
