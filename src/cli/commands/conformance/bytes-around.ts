import { toHex } from "../../../core/wire/index.ts";
import { style } from "../../io/style.ts";

const BYTES_AROUND = 8;

/** Returns a line of hex with one byte marked. Without a position, it has the first bytes. */
export function formatBytesAround(bytes: Uint8Array, byteOffset: number | undefined): string {
  const middle = Math.min(byteOffset ?? BYTES_AROUND, bytes.length);
  const start = Math.max(0, middle - BYTES_AROUND);
  const cells = Array.from(bytes.subarray(start, middle + BYTES_AROUND), (byte) => toHex(Uint8Array.of(byte)));
  if (byteOffset !== undefined) cells[middle - start] = style("red", `[${cells[middle - start] ?? "end"}]`);
  return `${style("gray", `0x${start.toString(16).padStart(4, "0")}`)}  ${cells.join(" ")}`;
}
