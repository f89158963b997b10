import { joinBytes } from "./join-bytes.ts";

/** A change of bytes: `insert` replaces `remove` bytes at `at`. */
export interface ByteEdit {
  at: number;
  remove: number;
  insert: Uint8Array;
}

/** Makes edits. Each applies to the bytes that the one before it left. */
export function editedBytes(bytes: Uint8Array, edits: readonly ByteEdit[]): Uint8Array {
  // While the edits go towards the start, nothing is copied. `pieces` has what follows `head`, the last piece first.
  let head = bytes;
  const pieces: Uint8Array[] = [];
  const join = (): Uint8Array => (pieces.length > 0 ? joinBytes([head, ...pieces.splice(0).reverse()]) : head);
  for (const { at, remove, insert } of edits) {
    if (at + remove > head.length) head = join();
    pieces.push(head.subarray(at + remove), insert);
    head = head.subarray(0, at);
  }
  return join();
}
