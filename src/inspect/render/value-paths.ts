import { keyOf, type Node } from "../../core/trace/index.ts";

/**
 * Returns the path of each field and element, with the names in the schema: `Topics[0].Partitions[0].ReplicaEpoch`.
 * Other nodes, such as lengths and counts, have no path.
 */
export function valuePaths(root: Node): Map<Node, string> {
  const paths = new Map<Node, string>();
  const taken = new Set<string>();
  const step = (node: Node, parentPath: string): void => {
    const path = joinValuePath(parentPath, node);
    if (path !== "" && !taken.has(path)) {
      taken.add(path);
      paths.set(node, path);
    }
    for (const child of node.children) step(child, path);
  };
  step(root, "");
  return paths;
}

/** Returns the path of a node, given that of its parent. */
export function joinValuePath(parentPath: string, node: Node): string {
  const key = keyOf(node);
  if (key === undefined) return parentPath;
  if (key.startsWith("[")) return parentPath + key;
  const name = node.of.kind === "field" ? node.of.name : key;
  return parentPath === "" ? name : `${parentPath}.${name}`;
}
