import { requestHeaderVersion, responseHeaderVersion } from "../../core/catalog/index.ts";
import {
  type FieldLayout,
  type MessageLayout,
  type StructLayout,
  structOf,
  type TypeLayout,
} from "../../core/layout/index.ts";
import { type FieldFacts, fieldFacts, lengthOf } from "./field-facts.ts";
import { fieldPath } from "./layout-fields.ts";
import { pairFields, type StructPair } from "./pair-fields.ts";

/** The differences between two layouts of a message, as plain data. */
export interface LayoutDiff {
  /** Whether only the newer or only the older one is flexible; undefined if both or neither are. */
  flexible: "becomes" | "ceases" | undefined;
  /** Header versions of both, even if they are the same; undefined if the message isn't a request or response. */
  header: { name: "request" | "response"; from: number; to: number } | undefined;
  /** Changed fields in schema order. Removed fields are where they were. */
  fields: FieldChange[];
}

/** A change to a field. The path is in the newer layout, or in the older one for removed fields. */
export type FieldChange =
  /** An added or removed struct is a single change. Its facts include its fields. */
  | { kind: "added"; path: string; facts: FieldFacts }
  | { kind: "removed"; path: string; facts: FieldFacts }
  /** The field was renamed: the newer schema says that the older version also had it. */
  | { kind: "renamed"; path: string; from: string }
  /** The type in the schema changed. */
  | { kind: "retyped"; path: string; from: string; to: string }
  | { kind: "nullable"; path: string; from: boolean; to: boolean }
  | { kind: "tagged"; path: string; from: number | undefined; to: number | undefined }
  /** Undefined means zero, empty or a new struct. */
  | { kind: "default"; path: string; from: string | undefined; to: string | undefined }
  /**
   * The length has another type although the message's flexibility is unchanged, or the same type although it changed.
   */
  | { kind: "length"; path: string; from: string; to: string }
  /** The field moved after another one; undefined means that it's now the first. */
  | { kind: "moved"; path: string; after: string | undefined };

/**
 * Compares two layouts of a message: two versions, or one version in two releases. If only one of them is flexible,
 * compact lengths don't count as changes.
 */
export function diffLayouts(older: MessageLayout, newer: MessageLayout): LayoutDiff {
  return {
    flexible: older.flexible === newer.flexible ? undefined : newer.flexible ? "becomes" : "ceases",
    header: headerOf(older, newer),
    fields: diffStructs({ older: older.struct, newer: newer.struct, messages: { older, newer } }, ""),
  };
}

function headerOf(older: MessageLayout, newer: MessageLayout): LayoutDiff["header"] {
  const name = newer.schema.type;
  if (name !== "request" && name !== "response") return undefined;
  const versionOf = name === "request" ? requestHeaderVersion : responseHeaderVersion;
  return { name, from: versionOf(older), to: versionOf(newer) };
}

/** Replaces the struct of a field that isn't one. */
const NO_FIELDS: StructLayout = {
  name: "",
  flexible: false,
  fields: [],
  taggedFields: [],
  absentFields: [],
  allFields: [],
};

/** @param path path of the struct in the newer layout */
function diffStructs(structs: StructPair, path: string): FieldChange[] {
  const { older, newer } = structs.messages;
  return pairFields(structs).flatMap(({ older: before, newer: after, moved }) => {
    if (!after) return [{ kind: "removed", ...factsOf(before!, path, older) }];
    if (!before) return [{ kind: "added", ...factsOf(after, path, newer) }];
    const at = fieldPath(path, after.name);
    const changes = diffField(before, after, at, structs);
    if (moved) changes.unshift({ kind: "moved", path: at, after: fieldBefore(after, structs.newer) });
    if (before.name !== after.name) changes.unshift({ kind: "renamed", path: at, from: before.name });
    const inner = { older: structOf(before.type) ?? NO_FIELDS, newer: structOf(after.type) ?? NO_FIELDS };
    return [...changes, ...diffStructs({ ...structs, ...inner }, at)];
  });
}

function factsOf(field: FieldLayout, parent: string, { flexible }: MessageLayout): { path: string; facts: FieldFacts } {
  const path = fieldPath(parent, field.name);
  return { path, facts: fieldFacts(field, path, flexible) };
}

function fieldBefore(field: FieldLayout, { fields }: StructLayout): string | undefined {
  return fields[fields.indexOf(field) - 1]?.name;
}

function diffField(before: FieldLayout, after: FieldLayout, path: string, at: StructPair): FieldChange[] {
  const former = fieldFacts(before, path, at.messages.older.flexible);
  const now = fieldFacts(after, path, at.messages.newer.flexible);
  const changes: FieldChange[] = [];
  const retyped = shapeOf(before.type) !== shapeOf(after.type);
  if (retyped) changes.push({ kind: "retyped", path, from: former.type, to: now.type });
  if (former.nullable !== now.nullable)
    changes.push({ kind: "nullable", path, from: former.nullable, to: now.nullable });
  if (former.tag !== now.tag) changes.push({ kind: "tagged", path, from: former.tag, to: now.tag });
  if (!retyped && former.default !== now.default)
    changes.push({ kind: "default", path, from: former.default, to: now.default });
  const from = lengthOf(before.type);
  const to = lengthOf(after.type);
  const differs = (from === "uvarint") !== (to === "uvarint");
  if (!retyped && from && to && differs !== (at.messages.older.flexible !== at.messages.newer.flexible))
    changes.push({ kind: "length", path, from, to });
  return changes;
}

/** Returns a type without struct names and length types. */
function shapeOf(type: TypeLayout): string {
  return type.kind === "array" ? `[]${type.element.kind}` : type.kind;
}
