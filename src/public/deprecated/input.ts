import { KwireError } from "../../core/error/index.ts";
import * as today from "../../inspect/input/index.ts";

/** @deprecated See docs/upgrading.md. */
export type { JsonReading, TextReading } from "../../inspect/input/index.ts";

/** @deprecated See docs/upgrading.md. */
export type ReadInputOptions = { maxTextBytes?: number };
/** @deprecated See docs/upgrading.md. */
export interface BytesReading extends Omit<today.BytesReading, "format" | "others"> {
  dress: string;
  others: { bytes: Uint8Array; dress: string }[];
}
/** @deprecated See docs/upgrading.md. */
export type InputReading = BytesReading | today.JsonReading | today.TextReading;

/** @deprecated `explain` returns the `bytes` and their `format`. */
export function readInput(
  input: string | Uint8Array,
  { maxTextBytes = Infinity }: ReadInputOptions = {},
): InputReading {
  const reading = today.readInput(input);
  if (reading.text !== undefined && input.length > maxTextBytes)
    throw new KwireError(`expected at most ${maxTextBytes} characters, got ${input.length}`, { code: "limit" });
  if (reading.kind !== "bytes") return reading;
  const { format, others, ...rest } = reading;
  return { ...rest, dress: format, others: others.map(({ bytes, format }) => ({ bytes, dress: format })) };
}
