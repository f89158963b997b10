import { Unreadable } from "./unreadable.ts";

const HEADER_SIZE = 5;
/** Encrypted bytes rarely look like a header, so a few tries are enough. */
const MAX_TRIES = 4;

/**
 * Whether the start of a record is really a whole one. It then ends where the next header begins, or with the bytes.
 * @param decrypts says whether a record is authentic; it can throw `Unreadable` instead of returning false
 */
export function hasWrongLength(rest: Uint8Array, decrypts: (record: Uint8Array) => boolean): boolean {
  let tries = 0;
  for (let end = HEADER_SIZE + 1; end <= rest.length && tries < MAX_TRIES; end++) {
    if (end < rest.length && !isHeaderAt(rest, end)) continue;
    tries++;
    const record = rest.slice(0, end);
    new DataView(record.buffer).setUint16(3, end - HEADER_SIZE);
    try {
      if (decrypts(record)) return true;
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
    }
  }
  return false;
}

/** A type of record, then the version 3.3. */
function isHeaderAt(bytes: Uint8Array, at: number): boolean {
  return bytes[at]! >= 20 && bytes[at]! <= 23 && bytes[at + 1] === 3 && bytes[at + 2] === 3;
}
