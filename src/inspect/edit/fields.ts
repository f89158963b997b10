import type { Catalog, NamedValues } from "../../core/catalog/index.ts";
import { type StructLayout, structOf, type TypeLayout } from "../../core/layout/index.ts";
import { isTime, namesOf } from "../../core/protocol/index.ts";
import { attributeBits, BATCH, MESSAGE } from "../../core/records/index.ts";
import { type FormatPart, layoutOfNode, type Node, payloadFactsOf, typeOfValue } from "../../core/trace/index.ts";
import type { Place } from "./place.ts";

/** Returns the child that is one of these parts. */
export function childOf(node: Node | undefined, ...parts: readonly FormatPart[]): Node | undefined {
  return node?.children.find(({ of }) => parts.includes(of as FormatPart));
}

/** Returns the number in a child; 0 if there is no such child. */
export function numberIn(node: Node | undefined, part: FormatPart): number {
  return Number(childOf(node, part)?.value ?? 0);
}

/** Returns the struct whose fields are the children of a node. */
export function structAt(node: Node): StructLayout | undefined {
  return node.of.kind === "field" ? structOf(node.of.type) : layoutOfNode(node)?.struct;
}

/** Whether a type is nullable. */
export function isNullable(type: TypeLayout): boolean {
  return type.kind === "struct" ? type.presence !== undefined : "nullable" in type && type.nullable;
}

/** Returns the type of a node's own bytes: `string`, `int32`, `varlong`; `bytes` if it isn't known. */
export function writtenAs(node: Node): string {
  // A payload's `int32` isn't Kafka's.
  if (payloadFactsOf(node)) return "bytes";
  return typeOfValue(node)?.kind ?? (("typeName" in node.of && node.of.typeName) || "bytes");
}

/** Whether a node has a time in milliseconds, in a message or in a batch. */
export function isTimeField(catalog: Catalog, node: Node): boolean {
  const { of } = node;
  return of === BATCH.baseTimestamp || of === BATCH.maxTimestamp || of === MESSAGE.timestamp || isTime(catalog, node);
}

/** Returns the names of a field's values, or of the bits of a batch's attributes. */
export function choicesAt(catalog: Catalog, { node, parent }: Place): NamedValues | undefined {
  if (node.of !== BATCH.attributes && node.of !== MESSAGE.attributes) return namesOf(catalog, node);
  const magic = Number(childOf(parent?.node, BATCH.magic, MESSAGE.magic)?.value);
  return { name: "attributes", about: "", isBits: true, values: attributeBits(magic) };
}

/**
 * Whether a node's value depends on other bytes: a size, length, count or CRC, or the offset of a batch's last record.
 */
export function isDerived({ of }: Node): boolean {
  return "derived" in of && of.derived;
}
