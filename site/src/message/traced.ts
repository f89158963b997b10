import type { Node } from "../../../src/core/trace/index.ts";
import { type Region, type RegionLeaf, regionLeaves } from "../../../src/inspect/render/index.ts";

/** A message's bytes and what each of them is: what the byte layout, the tree and the gloss are drawn from. */
export interface Traced {
  bytes: Uint8Array;
  root: Node;
  /** Nodes with bytes of their own, in order. */
  leaves: readonly RegionLeaf[];
  regions: ReadonlyMap<Node, Region>;
  parents: ReadonlyMap<Node, Node>;
}

/**
 * Prepares a trace for drawing.
 * @param body the region of the message's own fields
 * @param range of the bytes that are drawn; all by default
 */
export function tracedBytes(
  bytes: Uint8Array,
  root: Node,
  body: Region,
  range: Pick<Node, "start" | "end"> = root,
): Traced {
  const leaves = regionLeaves(root, body, range);
  const parents = new Map<Node, Node>();
  const visit = (node: Node): void => {
    for (const child of node.children) {
      if (child.end < range.start || child.start > range.end) continue;
      parents.set(child, node);
      visit(child);
    }
  };
  visit(root);
  return { bytes, root, leaves, regions: new Map(leaves.map(({ node, region }) => [node, region])), parents };
}

/** The index of the first leaf that ends after a position. */
export function leafAfter(leaves: readonly RegionLeaf[], position: number): number {
  let [low, high] = [0, leaves.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (leaves[middle]!.node.end <= position) low = middle + 1;
    else high = middle;
  }
  return low;
}
