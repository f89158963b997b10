import { KwireError } from "../../core/error/index.ts";
import * as today from "../../inspect/input/index.ts";

export type {
  /** @deprecated Internal, with no replacement. */
  JsonReading,
  /** @deprecated Internal, with no replacement. */
  TextReading,
} from "../../inspect/input/index.ts";

/** @deprecated Internal, with no replacement. */
export type ReadInputOptions = { maxTextBytes?: number };
/** @deprecated Internal, with no replacement. */
export interface BytesReading extends Omit<today.BytesReading, "format" | "others"> {
  dress: string;
  others: { bytes: Uint8Array; dress: string }[];
}
/** @deprecated Internal, with no replacement. */
export type InputReading = BytesReading | today.JsonReading | today.TextReading;

/** @deprecated Use `explain` of `kafka-wire`, which returns the `bytes` and their `format`. */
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
