import { joinPath, type Node, walk as walkNodes } from "../../core/trace/index.ts";
import type { Span } from "./span.ts";

/** @deprecated Walk `root` instead of `span`. */
export function walk(root: Span, visit: (span: Span, path: string, depth: number) => void): void;
/** Visits a node and all nodes in it in byte order, parents first. Copy `above` if you keep it. */
export function walk(root: Node, visit: (node: Node, above: readonly Node[]) => void): void;
export function walk(root: Node | Span, visit: (...args: never[]) => void): void {
  const call = visit as (...args: unknown[]) => void;
  if ("of" in root) return walkNodes(root, call);
  const step = (span: Span, above: string, depth: number): void => {
    const path = joinPath(above, span.key);
    call(span, path, depth);
    for (const child of span.children) step(child, path, depth + 1);
  };
  step(root, "", 0);
}
