import { WireError } from "../../core/error/index.ts";
import { createNode, formatPart, joinPath, type NodeBudget } from "../../core/trace/index.ts";
import { type Span, type SpanKind, spanOf } from "./span.ts";
import { walk } from "./walk.ts";

export type {
  /** @deprecated Internal, with no replacement. */
  NodeBudget as SpanBudget,
} from "../../core/trace/index.ts";
export {
  /** @deprecated Internal, with no replacement. */
  joinPath,
  /** @deprecated Internal, with no replacement. */
  type LengthPrefix,
} from "../../core/trace/index.ts";
export type {
  Span,
  SpanKind,
  SpanValue,
} from "./span.ts";
export {
  /** @deprecated Import it from `kafka-wire`. */
  walk,
} from "./walk.ts";

/** @deprecated Use `walk` of `kafka-wire`. */
export function leaves(root: Span): Span[] {
  if (root.children.length > 0) return root.children.flatMap(leaves);
  return root.end > root.start ? [root] : [];
}

/** @deprecated Use `walk` of `kafka-wire`. */
export function spansAt(root: Span, byteOffset: number): Span[] {
  if (byteOffset < root.start || byteOffset >= root.end) return [];
  return [root, ...root.children.flatMap((child) => spansAt(child, byteOffset))];
}

/** @deprecated Use `walk` of `kafka-wire`. */
export function shiftSpan(root: Span, by: number): void {
  walk(root, (span) => Object.assign(span, { start: span.start + by, end: span.end + by }));
}

/** @deprecated Internal, with no replacement. Nodes always cover their parent without gaps. */
export function tilingProblems(root: Span): string[] {
  const problems: string[] = [];
  walk(root, ({ name, start, end, children }, path) => {
    const where = `${path || name} [${start}, ${end})`;
    if (end < start) problems.push(`${where} ends before it starts`);
    let at = start;
    for (const child of children) {
      if (child.start !== at) problems.push(`${where}: ${child.name} starts at ${child.start}, not ${at}`);
      at = child.end;
    }
    if (children.length > 0 && at !== end) problems.push(`${where}: its children end at ${at}`);
  });
  return problems;
}

/** @deprecated Internal, with no replacement. Only decoders make nodes. */
export function createSpan(kind: SpanKind, name: string, type: string, start: number): Span {
  return { ...spanOf(createNode(formatPart("value", name, type), start)), kind };
}

/** @deprecated Internal, with no replacement. Only decoders make nodes. */
export function appendChild(parent: Span, child: Span): void {
  parent.children.push(child);
}

/** @deprecated Internal, with no replacement. Only decoders make nodes. */
export function appendRest(
  parent: Span,
  kind: "undecoded" | "leftover",
  start: number,
  end: number,
  description = "",
): void {
  if (start < end) appendChild(parent, { ...createSpan(kind, kind, "", start), end, description });
}

/** @deprecated Internal, with no replacement. Only decoders make nodes. */
export class TraceBuilder {
  readonly warnings: string[] = [];
  readonly #open: Span[] = [];
  readonly #budget: NodeBudget;
  readonly #keeps: boolean;

  constructor(budget: NodeBudget, keeps = true) {
    this.#budget = budget;
    this.#keeps = keeps;
  }

  open(kind: SpanKind, name: string, type: string, start: number): Span {
    if (this.#keeps && this.#budget.left-- <= 0)
      throw new WireError("more fields than the limit of spans allows", { code: "limit", byteOffset: start });
    const span = createSpan(kind, name, type, start);
    const parent = this.#open.at(-1);
    if (parent && this.#keeps) appendChild(parent, span);
    this.#open.push(span);
    return span;
  }

  close(end: number): void {
    this.#open.pop()!.end = end;
  }

  adopt(spans: readonly Span[]): void {
    const parent = this.#open.at(-1)!;
    for (const span of spans) appendChild(parent, span);
    const path = this.path();
    for (const span of spans) this.#collect(span, path);
  }

  #collect(root: Span, above: string): void {
    walk(root, (span, path) => {
      const place = path === "" ? above : joinPath(above, path);
      for (const text of span.warnings ?? []) this.warnings.push(`${place}: ${text}`);
      if (span.error !== undefined) this.warnings.push(`${place}: ${span.error}`);
      if (span.inner) this.#collect(span.inner.span, place);
    });
  }

  warn(span: Span, text: string): void {
    if (!this.#keeps) return;
    span.warnings = [...(span.warnings ?? []), text];
    const path = this.path();
    this.warnings.push(path === "" ? text : `${path}: ${text}`);
  }

  path(): string {
    return this.#open.reduce((path, span) => joinPath(path, span.key), "");
  }

  abandon(limit: number, reason: string, outermost?: Span): void {
    const innermost = this.#open.at(-1);
    if (!innermost) return;
    innermost.error = reason;
    const from = innermost.children.at(-1)?.end ?? innermost.start;
    appendRest(innermost, "undecoded", from, limit, "could not be read from here on");
    const first = outermost ? this.#open.lastIndexOf(outermost) : 0;
    for (const span of this.#open.splice(Math.max(first, 0))) span.end = limit;
  }
}
