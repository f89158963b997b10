import type { DecodedFrame } from "../../../core/protocol/index.ts";
import { pathOf, walk } from "../../../core/trace/index.ts";

/** Finds the first byte of a field. For one that has no bytes of its own, it finds the nearest field around it. */
export type ByteFinder = (field: string | undefined) => number | undefined;

/** Returns the finder for a frame. It reads the tree at its first use. */
export function createByteFinder(frame: DecodedFrame | undefined): ByteFinder {
  const starts = new Map<string, number>();
  return (field) => {
    if (!frame || !field) return undefined;
    if (starts.size === 0)
      walk(frame.root, (node, above) => {
        const path = pathOf(above, node);
        if (!starts.has(path)) starts.set(path, node.start);
      });
    for (let path = field; path; path = path.replace(/[.[]?[^.[]*$/, "")) if (starts.has(path)) return starts.get(path);
    return undefined;
  };
}
