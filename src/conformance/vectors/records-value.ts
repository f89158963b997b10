import type { StructValue } from "../../core/layout/index.ts";
import { BATCH, type RecordBatch, readBatches } from "../../core/records/index.ts";
import { pathOf, walk } from "../../core/trace/index.ts";
import type { VectorSet } from "./vector.ts";

const HEADER_KEYS = [
  "baseOffset",
  "lastOffset",
  "partitionLeaderEpoch",
  "producerId",
  "producerEpoch",
  "baseSequence",
  "transactional",
  "control",
] as const;

/**
 * Reads a records field as a vector's value: the records, and the header of each batch of magic 2. What a writer may
 * choose, such as the compression type and the base timestamp, is left out. Call `loadCodecs` first.
 */
export function readRecordsValue(bytes: Uint8Array): ReturnType<VectorSet["read"]> {
  const { batches, error, validBytes } = readBatches(bytes);
  const records = batches.flatMap(({ records = [], magic }) =>
    records.map(({ offset, timestamp, key, value, headers }) => ({
      offset,
      ...(magic !== 0 && { timestamp }),
      key,
      value,
      ...(magic === 2 && { headers: headers.map((header) => ({ ...header })) }),
    })),
  );
  const headers = batches.filter(({ magic }) => magic === 2).map(pickHeader);
  const corrupt = batches.find(({ valid }) => valid === false);
  return {
    value: headers.length > 0 ? { batches: headers, records } : { records },
    end: validBytes,
    error:
      error ??
      (corrupt && {
        reason: "the CRC is wrong",
        path: "crc",
        byteOffset: corrupt.position + (corrupt.magic === 2 ? BATCH.crc.at : 12),
      }),
  };
}

function pickHeader(batch: RecordBatch): StructValue {
  return Object.fromEntries(HEADER_KEYS.map((key) => [key, batch[key]]));
}

/** Returns the position of a field of that value, if it is in the first batch and isn't compressed. */
export function locateInRecords(bytes: Uint8Array, path: string): number | undefined {
  const inBatch = path
    .replace("batches[0].", "")
    .replace(/(offset|timestamp|lastOffset)$/, "$1Delta")
    .replace(/^(transactional|control)$/, "attributes");
  let start: number | undefined;
  walk(readBatches(bytes).nodes[0]!, (node, above) => {
    if (pathOf(above.slice(1), node) === inBatch) start ??= node.start;
  });
  return start;
}
