import { MESSAGE, RECORD, RECORD_HEADER, type RecordHeader } from "../records/index.ts";
import { grouped } from "../text/index.ts";
import { createNode, encodingOf, LENGTH, type Node, type Part } from "../trace/index.ts";
import type { Item } from "./item.ts";
import { MAX_TREE_NODES } from "./limits.ts";
import { contentNodes, referenceNodes, unreadNode } from "./nodes.ts";
import { readPayload } from "./read-payload.ts";
import type { SchemaStore } from "./schema-store.ts";
import { topicIn } from "./topic-in.ts";

const CHARACTERS_PER_NODE = 200;

/**
 * Adds nodes to the keys and values of all records in a trace. They have a limit of their own, so they can't make a message
 * fail.
 * @param topic topic of batches that aren't in a message
 */
export function openPayloads(roots: readonly Node[], store: SchemaStore, topic: string | undefined): void {
  const budget = { left: MAX_TREE_NODES };
  const visit = (node: Node, around: string | undefined): void => {
    if (node.of.kind === "record" || node.of.kind === "record-batch") openRecord(node, around, store, budget);
    if (node.notes?.inner) visit(node.notes.inner.root, around);
    if (node.of.kind === "record") return;
    const inside = topicIn(node, store.topicNameOf) ?? around;
    for (const child of node.children) if (budget.left >= 0) visit(child, inside);
  };
  for (const root of roots) visit(root, topic);
}

function childOf({ children }: Node, part: Part, other?: Part): Node | undefined {
  return children.find(({ of }) => of === part || of === other);
}

function contentOf(node: Node | undefined): Uint8Array | null {
  return node?.value instanceof Uint8Array ? node.value : null;
}

function openRecord(node: Node, topic: string | undefined, store: SchemaStore, budget: { left: number }): void {
  const sides = { key: childOf(node, RECORD.key, MESSAGE.key), value: childOf(node, RECORD.value, MESSAGE.value) };
  const { key, value } = sides;
  // Control records and those of Kafka's own topics have nodes already. The value of an old message can be compressed.
  if (!key || !value || key.children.length > 0 || value.children.length > 0 || isCompressed(node)) return;
  const headerNodes = childOf(node, RECORD.headers)?.children.filter(({ index }) => index >= 0) ?? [];
  const record = { key: contentOf(key), value: contentOf(value), headers: headerNodes.map(headerOf), topic };
  for (const side of ["key", "value"] as const) {
    const reading = budget.left >= 0 ? readPayload(record, side, store) : undefined;
    if (!reading) continue;
    const bytes = record[side]!;
    budget.left -= costOf(reading.root);
    const reason = `expected at most ${grouped(MAX_TREE_NODES)} values in the records of a tree, got more`;
    fill(sides[side]!, (start) =>
      budget.left >= 0 ? contentNodes(reading, bytes, start) : [unreadNode(start, start + bytes.length, reason)],
    );
    const header = headerNodes[reading.reference?.header ?? -1];
    if (header) fill(childOf(header, RECORD_HEADER.value)!, (start) => referenceNodes(reading, start));
  }
}

function isCompressed(message: Node): boolean {
  return (Number(childOf(message, MESSAGE.attributes)?.value ?? 0) & 7) !== 0;
}

function headerOf(header: Node): RecordHeader {
  const key = String(childOf(header, RECORD_HEADER.key)?.value);
  return { key, value: contentOf(childOf(header, RECORD_HEADER.value)) };
}

/** Long values count as several nodes. One byte of Avro can be a decimal with a thousand digits. */
function costOf(item: Item | undefined): number {
  const own = 1 + Math.floor((item?.json?.length ?? 0) / CHARACTERS_PER_NODE);
  return item ? item.items.reduce((cost, inner) => cost + costOf(inner), own) : 0;
}

/** Turns a leaf into a node around its length and its content. */
function fill(leaf: Node, nodesFrom: (start: number) => Node[]): void {
  const { length } = contentOf(leaf)!;
  const start = leaf.end - length;
  const nodes = nodesFrom(start);
  if (nodes.length > 0) leaf.children = [createNode(LENGTH[encodingOf(leaf)!], leaf.start, start, length), ...nodes];
}
