import { fillCrcTables, TABLES_SIZE } from "./crc-tables.ts";

const T: Int32Array = new Int32Array(TABLES_SIZE);

/** Returns the CRC-32 (as in gzip) of bytes, as an unsigned number. Messages of magic 0 and 1 use it. */
export function crc32(bytes: Uint8Array): number {
  if (T[1] === 0) fillCrcTables(T, 0xedb88320);
  let crc = -1;
  for (let p = 0; p < bytes.length; p++) crc = (crc >>> 8) ^ T[(crc ^ bytes[p]!) & 0xff]!;
  return ~crc >>> 0;
}
