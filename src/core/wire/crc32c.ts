import { CASTAGNOLI, fillCrcTables, TABLES_SIZE } from "./crc-tables.ts";
import { CRC_CHUNK, type CrcMemory, createCrcMemory } from "./crc32c-fold.ts";
import { plainBytes } from "./plain-bytes.ts";

// As a constant of the module it is also constant for the compiler. As a parameter, it would halve the speed.
const T: Int32Array = new Int32Array(TABLES_SIZE);
/** From this size on, WebAssembly is faster, including the copy to its memory. */
const WORTH_FOLDING = 300;
/** Room for the batch that is being written. Pages that were never touched take no memory. */
const DRAFT_SIZE = 1 << 22;

let memory: CrcMemory | undefined;

/**
 * Returns the memory in which CRCs are computed. Anyone can overwrite its first {@link CRC_CHUNK} bytes, which are for
 * copies. The rest belongs to the encoder of batches.
 */
export function getCrcMemory(): CrcMemory {
  memory ??= createCrcMemory(CRC_CHUNK + DRAFT_SIZE, slicedCrc32c);
  return memory;
}

/** Returns the CRC-32C (Castagnoli) of bytes, as an unsigned number. Record batches of magic 2 use it. */
export function crc32c(bytes: Uint8Array): number {
  return crc32cFrom(bytes, 0);
}

/** Like {@link crc32c}, without the first bytes. */
export function crc32cFrom(bytes: Uint8Array, start: number): number {
  const { length } = bytes;
  if (length < WORTH_FOLDING) return ~slicedCrc32c(-1, plainBytes(bytes), start, length) >>> 0;
  const { bytes: copy, update } = getCrcMemory();
  // Copying the few bytes before `start` too is faster than making a view.
  if (length <= CRC_CHUNK) {
    copy.set(bytes);
    return ~update(-1, start, length) >>> 0;
  }
  let register = -1;
  for (let at = start; at < length; at += CRC_CHUNK) {
    const chunk = bytes.subarray(at, at + CRC_CHUNK);
    copy.set(chunk);
    register = update(register, 0, chunk.length);
  }
  return ~register >>> 0;
}

/**
 * Returns the CRC-32C register after some bytes, given the register before them. Uses tables to process 16 bytes at a
 * time.
 */
export function slicedCrc32c(before: number, bytes: Uint8Array, at: number, end: number): number {
  if (T[1] === 0) fillCrcTables(T, CASTAGNOLI);
  let crc = before;
  let p = at;
  for (; p + 16 <= end; p += 16) {
    crc =
      T[3840 + ((crc ^ bytes[p]!) & 0xff)]! ^
      T[3584 + (((crc >>> 8) ^ bytes[p + 1]!) & 0xff)]! ^
      T[3328 + (((crc >>> 16) ^ bytes[p + 2]!) & 0xff)]! ^
      T[3072 + ((crc >>> 24) ^ bytes[p + 3]!)]! ^
      T[2816 + bytes[p + 4]!]! ^
      T[2560 + bytes[p + 5]!]! ^
      T[2304 + bytes[p + 6]!]! ^
      T[2048 + bytes[p + 7]!]! ^
      T[1792 + bytes[p + 8]!]! ^
      T[1536 + bytes[p + 9]!]! ^
      T[1280 + bytes[p + 10]!]! ^
      T[1024 + bytes[p + 11]!]! ^
      T[768 + bytes[p + 12]!]! ^
      T[512 + bytes[p + 13]!]! ^
      T[256 + bytes[p + 14]!]! ^
      T[bytes[p + 15]!]!;
  }
  for (; p < end; p++) crc = (crc >>> 8) ^ T[(crc ^ bytes[p]!) & 0xff]!;
  return crc;
}
