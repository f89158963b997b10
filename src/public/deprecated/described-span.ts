import { type Found, isFault, type Node, type NodeBudget, walk } from "../../core/trace/index.ts";
import { describe, findingText, foundText, type TreeOptions } from "../../inspect/render/index.ts";
import { labelText } from "../../inspect/render/words/values.ts";
import { type Span, spanOf, undescribed, withLazy } from "./span.ts";

/** The tree and the findings of a result, under their former names. */
export interface Traced {
  /** @deprecated Use `root`. */
  span: Span;
  /** @deprecated Use `findings`. */
  warnings: string[];
}

/** Options of decoders, under their former names. */
export interface SpanOptions {
  /** @deprecated Give `isSample` to `renderTree`. */
  sample?: boolean | undefined;
  /** @deprecated Use `maxNodes`. */
  maxSpans?: number | undefined;
  /** @deprecated Use `budget`. */
  spans?: NodeBudget | undefined;
}

/** Adds today's names of the limits. */
export function withLimits<T extends SpanOptions>(options: T): T {
  return { maxNodes: options.maxSpans, budget: options.spans, ...options };
}

/** Returns the span of a node, with descriptions and labels. */
export function describedSpan(root: Node, options: TreeOptions = {}): Span {
  walk(root, (node, above) => {
    const span = spanOf(node);
    if (!undescribed.delete(span)) return;
    const parent = above.at(-1);
    const remarks = node.notes?.findings.filter((finding) => !isFault(finding)).map(findingText) ?? [];
    const words = describe(node, parent, options.isSample).replaceAll("`", "");
    span.description = [words, ...remarks].filter(Boolean).join("; ");
    span.warnings &&= node.notes?.findings.filter(isFault).map(findingText);
    if (node.value !== undefined) span.label = labelText(node, parent, options.catalog);
    if (node.notes?.inner) describedSpan(node.notes.inner.root, options);
  });
  return spanOf(root);
}

/** Adds `span` and `warnings` to a result. */
export function traced<T extends { root: Node; findings: readonly Found[] }>(
  result: T,
  options: TreeOptions,
): T & Traced {
  return withLazy(result, {
    span: () => describedSpan(result.root, options),
    warnings: () => result.findings.map(foundText),
  });
}
