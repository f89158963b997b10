import type { Catalog, NamedValues } from "../../core/catalog/index.ts";
import { TAGGED_FIELDS } from "../../core/codec/index.ts";
import type { FieldLayout } from "../../core/layout/index.ts";
import { kindOf, type Node, payloadFactsOf, prefixOf, typeOfValue } from "../../core/trace/index.ts";
import { spacedHex, toHex } from "../../core/wire/index.ts";
import type { View } from "./doc.ts";
import { canAdd, isElement } from "./element-edits.ts";
import { childOf, choicesAt, isDerived, isNullable, isTimeField, structAt, writtenAs } from "./fields.ts";
import { lockedIn } from "./locks.ts";
import { bytesAt, type Place } from "./place.ts";
import { rangeOf } from "./typed-value.ts";
import { type Form, formBytes, formOf } from "./value-bytes.ts";

/** Ways to edit a place. */
export interface Editing {
  /** Input for the value; undefined if you edit its parts instead. */
  input: "number" | "bool" | "text" | "bytes" | "uuid" | "choice" | "bits" | undefined;
  /** The value as you would type it. */
  text: string;
  /** For enumerations and bit fields: the values by name. */
  choices: readonly { value: string; name: string; about: string }[];
  /** For integers: the lowest and the highest possible value. */
  range: { lowest: string; highest: string } | undefined;
  /** Whether it's a time in milliseconds. */
  isTime: boolean;
  /** Whether its value depends on other bytes. If so, you can lock it. */
  derived: boolean;
  locked: boolean;
  /** For nullable values: the possible forms with their bytes in hex. Otherwise empty. */
  forms: readonly { form: Form; hex: string; current: boolean }[];
  canAdd: boolean;
  canRemove: "element" | "tag" | undefined;
}

/** Returns the ways to edit a place. */
export function editingOf(catalog: Catalog, view: View, place: Place): Editing {
  const { node } = place;
  const names = choicesAt(catalog, place);
  const range = rangeOf(writtenAs(node));
  return {
    input: inputOf(node, names),
    text: textOf(node),
    choices: (names?.values ?? []).map(({ value, name, about }) => ({ value, name, about: about ?? "" })),
    range: range && { lowest: String(range[0]), highest: String(range[1]) },
    isTime: isTimeField(catalog, node),
    derived: isDerived(node),
    locked: lockedIn(view).some((locked) => locked.node === node),
    forms: formsOf(bytesAt(view, place), place),
    canAdd: canAdd(node),
    canRemove: kindOf(node) === "tagged-field" ? "tag" : isElement(node) ? "element" : undefined,
  };
}

function inputOf(node: Node, names: NamedValues | undefined): Editing["input"] {
  if (payloadFactsOf(node)) return undefined;
  // Compressed records are edited in their decompressed form.
  if (node.notes?.inner || !["value", "size", "length", "tag", "presence"].includes(kindOf(node))) return undefined;
  if (names && typeof node.value !== "boolean") return names.isBits ? "bits" : "choice";
  const type = writtenAs(node);
  if (type === "bool" || type === "uuid") return type;
  if (type === "string") return "text";
  if (type === "float64" || rangeOf(type)) return "number";
  return node.value instanceof Uint8Array || node.value === null ? "bytes" : undefined;
}

function textOf(node: Node): string {
  const value = payloadFactsOf(node)?.json ?? node.value;
  if (value === null || value === undefined) return "";
  return value instanceof Uint8Array ? toHex(value) : String(value);
}

function formsOf(bytes: Uint8Array, place: Place): Editing["forms"] {
  const { node } = place;
  if (!mayBeNull(node)) return [];
  const isStruct = kindOf(node) === "struct";
  const current = isStruct && node.value !== null ? "present" : formOf(node);
  const forms: readonly Form[] = isStruct ? ["null", "present"] : ["null", "empty", "present"];
  return forms.map((form) => ({
    form,
    hex: spacedHex(formBytes(bytes, place, form)),
    current: form === current,
  }));
}

function mayBeNull(node: Node): boolean {
  if (node.notes?.inner) return false;
  const type = typeOfValue(node);
  if (type) return isNullable(type);
  // For keys and values of records.
  return writtenAs(node) === "bytes" && prefixOf(node) !== undefined;
}

/** A tagged field that the struct defines but that isn't in the bytes, because it has its default value. */
export interface Ghost {
  tag: number;
  name: string;
  type: string;
  about: string;
  /** Default value as text. */
  standard: string;
}

/** Returns the tagged fields that a struct defines but that aren't in the bytes. */
export function ghostsOf({ node }: Place): Ghost[] {
  const list = childOf(node, TAGGED_FIELDS);
  if (!list) return [];
  const present = new Set(list.children.map(({ value }) => value));
  return (structAt(node)?.taggedFields ?? [])
    .filter(({ tag }) => !present.has(tag))
    .map((field) => ({
      tag: field.tag!,
      name: field.name,
      type: field.typeName,
      about: field.schema.about,
      standard: standardText(field),
    }));
}

function standardText(field: FieldLayout): string {
  const value = field.makeDefault();
  if (value === null) return "null";
  if (typeof value !== "object") return typeof value === "bigint" ? String(value) : JSON.stringify(value);
  return Array.isArray(value) || value instanceof Uint8Array ? "empty" : "its own defaults";
}
