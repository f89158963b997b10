import { type DecodeOptions, decode } from "../../codec/index.ts";
import type { KwireError } from "../../error/index.ts";
import type { MessageLayout, StructValue } from "../../layout/index.ts";
import type { ByteSlice } from "../../records/index.ts";
import {
  CONTENT,
  createNode,
  type Finding,
  type FormatPart,
  type Misfit,
  type Node,
  type NodeBudget,
  note,
} from "../../trace/index.ts";
import { Reader } from "../../wire/index.ts";

/** Bytes that contain a message, and the remaining number of nodes. */
export interface EmbeddedPlace extends ByteSlice {
  budget?: NodeBudget | undefined;
}

/** A message in the bytes of a field. */
export interface EmbeddedMessage {
  node: Node;
  value: StructValue;
  /** End of the message. A complete message ends with the slice. */
  end: number;
  error: KwireError | undefined;
}

/** Decodes a message's body from a slice, as far as possible. */
export function readEmbedded(
  layout: MessageLayout,
  { bytes, start, end, budget }: EmbeddedPlace,
  openBytes?: DecodeOptions["openBytes"],
): EmbeddedMessage {
  const before = budget?.left ?? 0;
  const { root, value, end: stop, error } = decode(layout, bytes, { start, end, budget, openBytes });
  // Nodes of a failed attempt aren't shown, so they don't count.
  if (error && budget) budget.left = before;
  return { node: root, value, end: stop, error };
}

/** Returns why a message doesn't fill a slice; undefined if it does. */
export function misfit({ end, error }: Pick<EmbeddedMessage, "end" | "error">, slice: ByteSlice): Misfit | undefined {
  if (error) return { kind: "error", error };
  return end < slice.end ? { kind: "leftover", count: slice.end - end } : undefined;
}

/** Reads an int16 before a message, such as its version; undefined if there are too few bytes. */
export function readInt16(
  { bytes, end }: ByteSlice,
  start: number,
  of: FormatPart,
): (Node & { value: number }) | undefined {
  if (end - start < 2) return undefined;
  return createNode(of, start, start + 2, new Reader(bytes, start, end).int16()) as Node & { value: number };
}

/**
 * Returns the rest of a slice as a leaf with a finding that says why it wasn't decoded. Returns nothing if there is no
 * rest.
 */
export function restOf({ bytes, end }: ByteSlice, start: number, finding: Finding): Node[] {
  if (start >= end) return [];
  const node = createNode(CONTENT, start, end, bytes.subarray(start, end));
  note(node, finding);
  return [node];
}

/** Returns the decoded part of a slice, then the rest as a leaf with a finding that says why it wasn't decoded. */
export function unread(slice: ByteSlice, read: readonly Node[], finding: Finding): Node[] {
  const last = read.at(-1);
  const rest = restOf(slice, last?.end ?? slice.start, finding);
  if (rest.length === 0 && last) note(last, finding);
  return [...read, ...rest];
}

/** Like {@link unread}, for bytes that aren't a valid message of the expected type. */
export function notOpened(slice: ByteSlice, read: readonly Node[], as: string, why: Misfit): Node[] {
  return unread(slice, read, { code: "not-opened", as, misfit: why });
}
