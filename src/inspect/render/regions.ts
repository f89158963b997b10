import { TAG_COUNT } from "../../core/codec/index.ts";
import { joinPath, keyOf, kindOf, type Node } from "../../core/trace/index.ts";

/** The parts of a message in the legend. */
export type Region = "frame" | "header" | "request" | "response" | "body" | "batch" | "record" | "tagged" | "undecoded";

/** Name of each region, and its letter for output without colours. */
export const REGIONS: Readonly<Record<Region, { name: string; letter: string }>> = {
  frame: { name: "frame", letter: "F" },
  header: { name: "rpc header", letter: "H" },
  request: { name: "request body", letter: "B" },
  batch: { name: "RecordBatch", letter: "R" },
  record: { name: "Record", letter: "r" },
  response: { name: "response body", letter: "S" },
  tagged: { name: "tagged_fields", letter: "T" },
  body: { name: "message body", letter: "B" },
  undecoded: { name: "not decoded", letter: "?" },
};

/** A leaf of a trace, with everything that a grid needs to draw it. */
export interface RegionLeaf {
  node: Node;
  region: Region;
  /** Path: `topics[0].topicName`. */
  path: string;
}

/**
 * Returns all leaves with at least one byte, in order, each with its region.
 * @param body name of the region for the message's own fields
 * @param range leaves outside of it are left out
 */
export function regionLeaves(root: Node, body: Region, range: Pick<Node, "start" | "end"> = root): RegionLeaf[] {
  const found: RegionLeaf[] = [];
  const step = (node: Node, inherited: Region, parentPath: string): void => {
    const path = joinPath(parentPath, keyOf(node));
    const inside = regionInside(node, inherited);
    if (node.children.length === 0 && node.end > node.start) found.push({ node, region: regionOf(node, inside), path });
    for (const child of node.children)
      if (child.end > range.start && child.start < range.end) step(child, inside, path);
  };
  step(root, body, "");
  return found;
}

/** Returns the region of the bytes in a node, unless one of its children has another. */
export function regionInside(node: Node, inherited: Region): Region {
  switch (kindOf(node)) {
    case "frame":
    case "prefix":
      return "frame";
    case "header":
      return "header";
    case "record-batch":
      return "batch";
    case "record":
      return "record";
    default:
      return inherited;
  }
}

/**
 * Returns the region of a leaf. The count, tags and sizes of tagged fields have their own colour. Their values have the colour
 * of the body.
 */
export function regionOf(leaf: Node, inside: Region): Region {
  switch (kindOf(leaf)) {
    case "undecoded":
    case "leftover":
      return "undecoded";
    case "tagged-fields":
    case "tag":
      return "tagged";
    case "size":
      return inside === "frame" ? inside : "tagged";
    default:
      return leaf.of === TAG_COUNT ? "tagged" : inside;
  }
}
