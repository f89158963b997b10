import { closeSync, constants, fstatSync, openSync, readSync } from "node:fs";
import { basename } from "node:path";
import { KwireError } from "../../../core/error/index.ts";
import { BATCH, LOG_OVERHEAD, SMALLEST_MESSAGE } from "../../../core/records/index.ts";
import type { IndexEntry } from "../../../traffic/log/index.ts";
import { fileError } from "../../io/input.ts";

/**
 * Checks that each entry of an offset index points to a batch of its segment.
 * @throws KwireError `malformed` for the first one that doesn't, `file` if the segment can't be read
 */
export function checkIndex(path: string, entries: Iterable<IndexEntry>): void {
  const segment = path.replace(/index$/, "log");
  const head = Buffer.alloc(BATCH.magic.at + 1);
  let file: number | undefined;
  try {
    // Without the flag, opening a named pipe would wait forever.
    file = openSync(segment, constants.O_RDONLY | constants.O_NONBLOCK);
    const { size } = fstatSync(file);
    for (const { offset = 0n, position = 0n } of entries) {
      const isInside = position >= 0n && readSync(file, head, 0, head.length, position) === head.length;
      if (isInside && isBatchUpTo(offset, head, size - Number(position))) continue;
      const found = isInside ? "got other bytes" : `but it has ${size} bytes`;
      throw new KwireError(`expected a batch at position ${position} of ${basename(segment)}, ${found}`, {
        code: "malformed",
        location: `entry for offset ${offset}`,
      });
    }
  } catch (error) {
    throw error instanceof KwireError ? error : fileError(basename(segment), error as Error);
  } finally {
    if (file !== undefined) closeSync(file);
  }
}

/** A broker can append several batches at once. The entry then has the first one's position and the last one's offset. */
function isBatchUpTo(offset: bigint, head: Buffer, bytesLeft: number): boolean {
  const length = head.readInt32BE(BATCH.batchLength.at);
  const fits = length >= SMALLEST_MESSAGE && LOG_OVERHEAD + length <= bytesLeft;
  return fits && head[BATCH.magic.at]! <= 2 && head.readBigUInt64BE(BATCH.baseOffset.at) <= offset;
}
