import { MAX_DEPTH } from "../limits.ts";
import type { MessageTree, ProtoMessage } from "./types.ts";

const MAX_CANDIDATES = 4;

/** The path to a message in its file: `[1, 0]` is the first message in the second one. */
export interface MessageIndexes {
  path: number[];
  end: number;
}

/**
 * Reads a count, then that many indexes, all as zigzag varints. A count of 0 is short for `[0]`. Returns undefined if the
 * bytes aren't valid.
 * @source Confluent's `MessageIndexes`
 */
export function readMessageIndexes(bytes: Uint8Array, start: number): MessageIndexes | undefined {
  let end = start;
  /** Returns -1 for a negative or invalid number. */
  const next = (): number => {
    let zigzag = 0;
    for (let shift = 0; shift < 28 && end < bytes.length; shift += 7) {
      const byte = bytes[end++]!;
      zigzag |= (byte & 0x7f) << shift;
      if (byte < 0x80) return zigzag % 2 === 0 ? zigzag / 2 : -1;
    }
    return -1;
  };
  const count = next();
  if (count < 0 || count > MAX_DEPTH) return undefined;
  const path = count === 0 ? [0] : [];
  while (path.length < count) path.push(next());
  return path.includes(-1) ? undefined : { path, end };
}

/**
 * Returns the messages that indexes may lead to, the likeliest first. Each map adds a nested message for its entries.
 * Serializers that work on descriptors count those, and `.proto` text doesn't show where they are.
 * @source `_create_index_array` of confluent-kafka 2.16 for Python
 */
export function messagesAt(messages: readonly MessageTree[], path: readonly number[]): ProtoMessage[] {
  const top = messages[path[0]!];
  let trees = top ? [top] : [];
  for (let level = 1; level < path.length; level++)
    trees = trees.flatMap(({ nested }) => candidatesIn(nested, path[level]!)).slice(0, MAX_CANDIDATES);
  return trees.map(({ message }) => message);
}

function candidatesIn(nested: readonly MessageTree[], index: number): MessageTree[] {
  const written = nested.filter(({ message }) => !message.isMapEntry);
  const mapCount = nested.length - written.length;
  const possible = written.slice(Math.max(index - mapCount, 0), index + 1).reverse();
  const exact = nested[index];
  return exact && possible.includes(exact) ? [exact, ...possible.filter((tree) => tree !== exact)] : possible;
}
