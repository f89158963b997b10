import type { CrcMistake } from "../trace/index.ts";
import { crc32, crc32c } from "../wire/index.ts";
import { BATCH, BATCH_HEADER } from "./format.ts";

/** Returns the mistake that explains a wrong CRC of a batch of magic 2, if it is one of the usual ones. */
export function crcMistake(stored: number, batch: Uint8Array): CrcMistake | undefined {
  const covered = batch.subarray(BATCH.attributes.at);
  if (stored === crc32(covered)) return { kind: "crc-32" };
  // Check the nearest field first, because it's more common to start one field too early than four.
  const tooEarly = BATCH_HEADER.filter(({ at }) => at < BATCH.crc.at).reverse();
  for (const { name, at } of tooEarly)
    if (rangesFrom(batch, at).some((bytes) => crc32c(bytes) === stored)) return { kind: "starts-at", field: name };
  const view = new DataView(new ArrayBuffer(4));
  view.setUint32(0, stored);
  return view.getUint32(0, true) === crc32c(covered) ? { kind: "byte-order" } : undefined;
}

/** Returns the bytes from a field on: without those of the CRC, with zeros in their place, and as they are. */
function rangesFrom(batch: Uint8Array, from: number): Uint8Array[] {
  const start = BATCH.crc.at - from;
  const end = BATCH.attributes.at - from;
  // The `slice` of a Buffer doesn't copy.
  const zeroed = new Uint8Array(batch.subarray(from)).fill(0, start, end);
  const without = new Uint8Array(zeroed.length - (end - start));
  without.set(zeroed.subarray(0, start));
  without.set(zeroed.subarray(end), start);
  return [without, zeroed, batch.subarray(from)];
}
