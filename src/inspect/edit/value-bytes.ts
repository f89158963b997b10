import type { Catalog } from "../../core/catalog/index.ts";
import { encodeValue } from "../../core/codec/index.ts";
import type { TypeLayout, Value } from "../../core/layout/index.ts";
import { sampleOf } from "../../core/protocol/index.ts";
import {
  kindOf,
  type Node,
  type NodeKind,
  type PrefixEncoding,
  prefixOf,
  typeOfValue,
} from "../../core/trace/index.ts";
import { encodeUtf8, joinBytes } from "../../core/wire/index.ts";
import { choicesAt, writtenAs } from "./fields.ts";
import { invalidEdit } from "./invalid-edit.ts";
import type { Place } from "./place.ts";
import { fixedBytes, parseTyped, type Typed } from "./typed-value.ts";

/** Kinds of nodes whose bytes are a single value. */
const VALUES: readonly NodeKind[] = ["value", "size", "length", "tag", "presence", "undecoded", "leftover"];
/** A string or bytes that are neither null nor empty. */
const SOMETHING = "x";

/**
 * Returns the bytes for text that was typed as a place's value.
 * @throws KwireError `invalid-value`
 */
export function valueBytes(catalog: Catalog, bytes: Uint8Array, place: Place, typed: Typed): Uint8Array {
  const { node } = place;
  if (!VALUES.includes(kindOf(node)) || node.notes?.inner) throw hasParts();
  const type = writtenAs(node);
  const value = parseTyped(type, typed, choicesAt(catalog, place));
  const layout = typeOfValue(node);
  if (layout) return encodeValue(layout, value);
  const prefix = prefixOf(node);
  if (prefix && (value !== null || type === "bytes"))
    return sizedBytes(prefix.encoding, value === null ? null : fixedBytes(type, value));
  if (value === null) throw invalidEdit("null is not allowed");
  // Each part of a token includes the separator after it.
  const separator = type === "string" ? node.end - node.start - encodeUtf8(String(node.value ?? "")).length : 0;
  const own = fixedBytes(type, value);
  return separator > 0 ? joinBytes([own, bytes.subarray(node.end - separator, node.end)]) : own;
}

/** Returns the bytes for a null, empty or present value. If it's already present, it stays the same. */
export function formBytes(bytes: Uint8Array, { node }: Place, form: Form): Uint8Array {
  if (node.notes?.inner) throw hasParts();
  if (form === "present" && formOf(node) === "present") return bytes.subarray(node.start, node.end);
  const type = typeOfValue(node);
  if (type) return encodeValue(type, form === "null" ? null : form === "empty" ? emptyOf(type) : presentOf(type));
  const prefix = prefixOf(node);
  if (!prefix || writtenAs(node) !== "bytes") throw invalidEdit(`${form} is not allowed`);
  return sizedBytes(prefix.encoding, form === "null" ? null : encodeUtf8(form === "empty" ? "" : SOMETHING));
}

/** The possible forms of a nullable value. */
export type Form = "null" | "empty" | "present";

/** Returns the form of a node's value. */
export function formOf({ value }: Node): Form {
  if (value === null) return "null";
  const isEmpty = value === 0 || value === "" || (value instanceof Uint8Array && value.length === 0);
  return isEmpty ? "empty" : "present";
}

/** Returns bytes with their length before them. */
export function sizedBytes(encoding: PrefixEncoding, content: Uint8Array | null): Uint8Array {
  const isCompact = encoding === "uvarint";
  if (content === null) return fixedBytes(encoding, isCompact ? 0 : -1);
  return joinBytes([fixedBytes(encoding, content.length + (isCompact ? 1 : 0)), content]);
}

function emptyOf(type: TypeLayout): Value {
  switch (type.kind) {
    case "string":
      return "";
    case "bytes":
    case "records":
      return new Uint8Array(0);
    case "array":
      return [];
    default:
      throw invalidEdit(`a value of type ${type.kind} can't be empty`);
  }
}

function presentOf(type: TypeLayout): Value {
  if (type.kind === "string") return SOMETHING;
  return type.kind === "bytes" ? encodeUtf8(SOMETHING) : sampleOf(type);
}

function hasParts(): Error {
  return invalidEdit("this has parts: edit those instead");
}
