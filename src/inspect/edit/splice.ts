import { TAG_SIZE } from "../../core/codec/index.ts";
import { FRAME, FRAME_SIZE } from "../../core/protocol/index.ts";
import { BATCH, MESSAGE, RECORD } from "../../core/records/index.ts";
import { kindOf, type Node } from "../../core/trace/index.ts";
import { childOf, writtenAs } from "./fields.ts";
import { fixedBytes, rangeOf } from "./typed-value.ts";

/** A range of bytes and its replacement. */
export interface Splice {
  start: number;
  end: number;
  bytes: Uint8Array;
  /** Whether it's the edit itself, or an update because of it. */
  why: "edited" | "followed";
}

/** A range of the new bytes that a splice wrote. */
export interface Change {
  start: number;
  end: number;
  why: "edited" | "followed";
}

/** Applies all splices at once. Their ranges refer to the old bytes and don't overlap. */
export function spliced(bytes: Uint8Array, splices: readonly Splice[]): { bytes: Uint8Array; changes: Change[] } {
  const ordered = [...splices].sort((a, b) => a.start - b.start || a.end - b.end);
  const size = ordered.reduce((sum, { start, end, bytes }) => sum + bytes.length - (end - start), bytes.length);
  const result = new Uint8Array(size);
  const changes: Change[] = [];
  let from = 0;
  let at = 0;
  for (const { start, end, bytes: own, why } of ordered) {
    result.set(bytes.subarray(from, start), at);
    at += start - from;
    result.set(own, at);
    changes.push({ start: at, end: at + own.length, why });
    at += own.length;
    from = end;
  }
  result.set(bytes.subarray(from), at);
  return { bytes: result, changes };
}

/**
 * Writes an updated number into its node. If it doesn't fit, the nearest possible value is written, so that a wrong
 * length or count can stay wrong.
 */
export function numberSplice(node: Node, value: number): Splice {
  const { start, end } = node;
  const type = writtenAs(node);
  const [lowest, highest] = rangeOf(type)!;
  const nearest = Math.min(Math.max(value, Number(lowest)), Number(highest));
  return { start, end, bytes: fixedBytes(type, nearest), why: "followed" };
}

/** Removes a node. */
export function removal({ start, end }: Node): Splice {
  return { start, end, bytes: new Uint8Array(0), why: "edited" };
}

/** Returns the node with the length of another. Compact lengths are one higher than the number of bytes. */
export function lengthOf(node: Node): Node | undefined {
  switch (kindOf(node)) {
    case "message":
      return childOf(childOf(node, FRAME), FRAME_SIZE);
    case "records":
    case "value":
      return node.children.find((child) => kindOf(child) === "length");
    case "tagged-field":
      return childOf(node, TAG_SIZE);
    case "record-batch":
    case "record":
      return childOf(node, BATCH.batchLength, MESSAGE.messageSize, RECORD.length);
    default:
      return undefined;
  }
}
