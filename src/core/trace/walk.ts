import type { KwireError } from "../error/index.ts";
import { type Found, isFault } from "./finding.ts";
import { keyOf, type Node } from "./node.ts";
import { joinPath } from "./path.ts";

/**
 * Visits a node and all below it in byte order, parents first.
 * @param visit also gets the nodes around it, the outermost first. This list changes with the next node.
 */
export function walk(root: Node, visit: (node: Node, above: readonly Node[]) => void): void {
  const above: Node[] = [];
  const step = (node: Node): void => {
    visit(node, above);
    if (node.children.length === 0) return;
    above.push(node);
    for (const child of node.children) step(child);
    above.pop();
  };
  step(root);
}

/** Returns the path of a node: `topics[0].name`. */
export function pathOf(above: readonly Node[], node: Node): string {
  return joinPath(
    above.reduce((path, around) => joinPath(path, keyOf(around)), ""),
    keyOf(node),
  );
}

/** Returns the nodes around a byte, from the root to the leaf; empty if the byte is outside. */
export function nodesAt(root: Node, byteOffset: number): Node[] {
  if (byteOffset < root.start || byteOffset >= root.end) return [];
  const chain = [root];
  for (let node: Node | undefined = root; node;) {
    node = node.children.find((child) => byteOffset >= child.start && byteOffset < child.end);
    if (node) chain.push(node);
  }
  return chain;
}

/**
 * Returns the faults of a trace with their paths, including those of decompressed content.
 * @param except the error that the caller reports itself
 */
export function faultsIn(root: Node, except?: KwireError): Found[] {
  const found: Found[] = [];
  const collect = (top: Node, outside: string): void =>
    walk(top, (node, above) => {
      const { notes } = node;
      if (!notes) return;
      const path = joinPath(outside, pathOf(above, node) || undefined);
      for (const finding of notes.findings) if (isFault(finding)) found.push({ path, finding });
      if (notes.error && notes.error !== except) found.push({ path, finding: { code: "error", error: notes.error } });
      if (notes.inner) collect(notes.inner.root, path);
    });
  collect(root, "");
  return found;
}

/** Adds the position of a slice to all positions in its trace. The trace of decompressed content doesn't change. */
export function shiftNodes(root: Node, by: number): void {
  walk(root, (node) => {
    node.start += by;
    node.end += by;
  });
}
