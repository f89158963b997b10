import { type Node, pathOf, walk } from "../src/core/trace/index.ts";

/** The leaves below a node that have bytes, in order. */
export function leavesOf(root: Node): Node[] {
  return nodesOf(root, ({ children, start, end }) => children.length === 0 && end > start);
}

/** The nodes of a trace that pass, parents first. */
export function nodesOf(root: Node, passes: (node: Node) => boolean): Node[] {
  const found: Node[] = [];
  walk(root, (node) => {
    if (passes(node)) found.push(node);
  });
  return found;
}

/** Says where a trace doesn't tile its bytes, a sentence each. Empty if every byte has exactly one leaf. */
export function tilingProblems(root: Node): string[] {
  const problems: string[] = [];
  walk(root, (node, above) => {
    const { start, end, children } = node;
    const where = (): string => `${pathOf(above, node) || "root"} [${start}, ${end})`;
    if (end < start) problems.push(`${where()} ends before it starts`);
    if (children.length === 0) return;
    let at = start;
    for (const child of children) {
      if (child.start !== at) problems.push(`${where()}: expected a child at ${at}, got one at ${child.start}`);
      at = child.end;
    }
    if (at !== end) problems.push(`${where()}: its children end at ${at}`);
  });
  return problems;
}
