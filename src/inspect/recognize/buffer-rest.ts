// A program often prints its whole read buffer: a frame, and then zeros or stale bytes of earlier messages.
import type { Catalog } from "../../core/catalog/index.ts";
import { hasOwnSize } from "../../core/protocol/index.ts";
import { counted } from "../../core/text/index.ts";
import type { NodeBudget } from "../../core/trace/index.ts";
import { joinBytes } from "../../core/wire/index.ts";
import type { DecodedBytes, Reading, Verdict } from "../explanation/index.ts";
import { decodeReading } from "./decode-reading.ts";
import { createFix } from "./fix.ts";

/** Fewer bytes are more likely a field that the size leaves out. `splitFrames` doesn't split those off either. */
const MIN_REST = 8;

/** The bytes after a valid frame, if they aren't another frame. */
export interface BufferRest {
  bytes: Uint8Array;
  /** Whether a fix may remove them. */
  isRemovable: boolean;
}

/** Says how many bytes follow a frame. It's a fault, because the paste doesn't show whether its program sends them. */
function describeRest(rest: Uint8Array): string[] {
  const isZeros = rest.every((byte) => byte === 0);
  const amount = counted(rest.length, isZeros ? "zero byte" : "byte");
  const fault = `${amount} follow the frame, probably the rest of a buffer. They must not be sent.`;
  return isZeros ? [fault] : [fault, "If they belong to the message, its size and a length or a count are too small."];
}

/** Adds the rest of a buffer to the verdicts on its last frame, and to their trees. */
export function addRest(
  catalog: Catalog,
  verdicts: readonly Verdict[],
  rest: BufferRest | undefined,
  { left }: NodeBudget,
): readonly Verdict[] {
  if (!rest) return verdicts;
  return verdicts.map((verdict) => {
    const { reading, decoded } = verdict;
    const faults = [...verdict.faults, ...describeRest(rest.bytes)];
    // A fix for the frame alone would drop the rest.
    if (!reading || !decoded || verdict.faults.length > 0)
      return { ...verdict, faults, mistakes: undefined, fix: undefined };
    const bytes = joinBytes([decoded.bytes, rest.bytes]);
    const removal = { at: decoded.bytes.length, remove: rest.bytes.length, insert: new Uint8Array(0) };
    const correction = rest.isRemovable && { mistakes: [], fix: createFix(bytes, [removal], false) };
    return { ...verdict, faults, ...correction, decoded: decodeReading(catalog, reading, bytes, { left }) };
  });
}

/** Describes the rest of a buffer, if decoding has stopped at one. The frame before it then ends where its size says. */
export function findRestFaults(reading: Reading, { bytes, error }: DecodedBytes): string[] | undefined {
  if (reading.kind !== "frame" || !reading.sizePrefix || error?.code !== "leftover") return undefined;
  const rest = bytes.subarray(error.byteOffset);
  return rest.length >= MIN_REST && hasOwnSize(bytes.subarray(0, error.byteOffset)) ? describeRest(rest) : undefined;
}
