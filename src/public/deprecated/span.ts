// A span is a view of a node. This file loads no catalogue, because `kafka-wire/records` needs it.
import { KwireError } from "../../core/error/index.ts";
import {
  createNode,
  formatPart,
  isFault,
  keyOf,
  kindOf,
  type LengthPrefix,
  type Node,
  type NodeKind,
  notesOf,
  prefixOf,
  type RecordFacts,
} from "../../core/trace/index.ts";
import { nameOf, typeOf } from "../../inspect/render/words/names.ts";

/** @deprecated Use `NodeKind` of `kafka-wire`. */
export type SpanKind = Exclude<NodeKind, "bytes">;
/** @deprecated Use `Node["value"]`. */
export type SpanValue = Exclude<Node["value"], RecordFacts | undefined>;

/** @deprecated Use `Node`, with `nameOf`, `typeOf` and `describe` of `kafka-wire`. */
export interface Span {
  kind: SpanKind;
  /** @deprecated Use `nameOf(node)`. */
  name: string;
  /** @deprecated Use `typeOf(node)`. */
  type: string;
  start: number;
  end: number;
  value: SpanValue | undefined;
  label: string | undefined;
  prefix: LengthPrefix | undefined;
  /** @deprecated Use `describe(node)`. */
  description: string;
  key: string | undefined;
  schemaPath: string | undefined;
  children: Span[];
  inner: { bytes: Uint8Array; span: Span } | undefined;
  secret: boolean;
  warnings: string[] | undefined;
  error: string | undefined;
}

const spans = new WeakMap<Node, Span>();
const nodes = new WeakMap<Span, Node>();
/** Spans that have no description yet, and codes as warnings; see `describedSpan`. */
export const undescribed: WeakSet<Span> = new WeakSet();

/** Returns the span of a node, the same one each time. */
export function spanOf(node: Node): Span {
  const known = spans.get(node);
  if (known) return known;
  const { of, start, end, value, notes } = node;
  const kind = kindOf(node);
  const type = typeOf(node);
  const warnings = notes?.findings.filter(isFault).map(({ code }) => code);
  const isLength = kind === "length" && value !== undefined && nameOf(node) === "length";
  const span: Span = {
    kind: kind === "bytes" ? "message" : kind,
    name: nameOf(node),
    type,
    start,
    end,
    value: ["record", "leftover", "bytes"].includes(kind) ? undefined : (value as SpanValue),
    label: notes?.symbol,
    prefix: isLength ? ({ encoding: type, value, size: end - start } as LengthPrefix) : prefixOf(node),
    description: "",
    key: keyOf(node),
    schemaPath: of.kind === "field" ? of.schemaPath : undefined,
    children: node.children.map(spanOf),
    inner: notes?.inner && { bytes: notes.inner.bytes, span: spanOf(notes.inner.root) },
    secret: "secret" in of && of.secret,
    warnings: warnings?.length ? warnings : undefined,
    error: notes?.error?.reason,
  };
  for (const child of span.children) {
    if (of.kind === "header") child.schemaPath &&= `${of.layout.name}:${child.schemaPath}`;
    if (child.kind === "length" && span.prefix?.encoding === "varint") child.prefix = undefined;
  }
  spans.set(node, span);
  nodes.set(span, node);
  undescribed.add(span);
  return span;
}

/** Returns the node behind a span, or a new one if a program made the span itself. */
export function nodeOf(span: Span): Node {
  const node = nodes.get(span) ?? leafOf(span);
  spans.set(node, span);
  // Spans can be moved and extended.
  return Object.assign(node, { start: span.start, end: span.end, children: span.children.map(nodeOf) });
}

/** Makes a node without children from the properties of a span. */
export function leafOf({ kind, name, type, key, prefix, secret, start, end, value, label, error }: Span): Node {
  const isMessage = kind === "message" || kind === "header" || kind === "body";
  const part = formatPart(isMessage ? "frame" : kind, name, type, { key, secret, length: prefix?.encoding });
  const node = createNode(part, start, end, value);
  notesOf(node).symbol = label;
  if (error !== undefined) notesOf(node).error = new KwireError(error, { code: "malformed" });
  return node;
}

/** Adds properties that are computed on first use. They aren't enumerable, so other programs never pay for them. */
export function withLazy<T extends object, More>(
  target: T,
  getters: { [Key in keyof More]: () => More[Key] },
): T & More {
  for (const [key, compute] of Object.entries<() => unknown>(getters)) {
    let value: unknown;
    Object.defineProperty(target, key, { configurable: true, get: () => (value ??= compute()) });
  }
  return target as T & More;
}
