import { joinBytes } from "./join-bytes.ts";

/** A change of bytes: `insert` replaces `remove` bytes at `at`. */
export interface ByteEdit {
  at: number;
  remove: number;
  insert: Uint8Array;
}

/** Makes edits. Each applies to the bytes that the one before it left. */
export function editedBytes(bytes: Uint8Array, edits: readonly ByteEdit[]): Uint8Array {
  return edits.reduce(
    (left, { at, remove, insert }) => joinBytes([left.subarray(0, at), insert, left.subarray(at + remove)]),
    bytes,
  );
}
