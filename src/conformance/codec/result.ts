import type { MistakeEvidence } from "../shared/index.ts";
import type { Vector, VectorSet } from "../vectors/index.ts";

/** The symptom of a codec that turns bytes into text. */
export const DAMAGED_TEXT = "damaged-text";

/** Something that a codec did with a vector, and Kafka's code doesn't. */
export interface Deviation {
  /** A `note` is a legal choice. `skipped` means that the reply doesn't show what the vector is about. */
  result: "fail" | "note" | "skipped";
  /** The kind of deviation, without the numbers of this vector. Notes with the same one are listed together. */
  symptom: string;
  reason: string;
  /** The field that shows it. */
  path?: string | undefined;
  /** The bytes that the codec wrote, if they are wrong, and the first wrong one. */
  written?: { bytes: Uint8Array; byteOffset: number };
  /** The end of the adapter's standard error, if it stopped or hung. */
  stderr?: readonly string[];
}

/** The outcome of one vector. */
export interface CodecResult extends MistakeEvidence {
  id: string;
  set: VectorSet;
  vector: Vector;
  result: Deviation["result"] | "pass" | "absent";
  /** The number of the vector's bytes; 0 if it wasn't sent. */
  size: number;
  deviation?: Deviation | undefined;
  /** Is set for a failure after a plain vector that the codec may have misread: the first value that kwire can't find. */
  unreadPath?: string | undefined;
}

/** Leaves out the indexes of a path, so that it names a field of the schema. */
export function stripIndexes(path: string): string {
  return path.replace(/\[\d+\]/g, "");
}

/** Whether a path names this field, or one inside it. */
export function isInside(path: string, outer: string): boolean {
  return outer === "" || `${stripIndexes(path)}.`.startsWith(`${stripIndexes(outer)}.`);
}
