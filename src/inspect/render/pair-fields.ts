import {
  type FieldLayout,
  type MessageLayout,
  presentFields,
  type StructLayout,
  type TypeLayout,
} from "../../core/layout/index.ts";
import { type Aligned, align } from "./align.ts";
import { isNullable } from "./field-facts.ts";

/** A field in one or both of two layouts. */
export interface FieldPair extends Aligned<FieldLayout> {
  /** Whether its position among the common fields changed. */
  moved: boolean;
}

/** Two layouts of a struct. */
export interface StructPair {
  older: StructLayout;
  newer: StructLayout;
  /** The messages of the layouts. */
  messages: { older: MessageLayout; newer: MessageLayout };
}

/**
 * Matches the fields of two structs, including renamed fields. The result is in the newer order, with removed fields
 * where they were.
 */
export function pairFields(structs: StructPair): FieldPair[] {
  const rows = align(presentFields(structs.older), presentFields(structs.newer), ({ name }) => name);
  return joinRenamed(joinMoved(rows), structs);
}

/** Marks fields that moved. Tagged fields don't count, because they are ordered by tag. */
function joinMoved(rows: readonly Aligned<FieldLayout>[]): FieldPair[] {
  const gone = new Map(rows.filter(({ newer }) => !newer).map(({ older }) => [older!.name, older!]));
  const fresh = new Set(rows.filter(({ older }) => !older).map(({ newer }) => newer!.name));
  return rows.flatMap(({ older, newer }): FieldPair[] => {
    if (!newer) return fresh.has(older!.name) ? [] : [{ older, newer, moved: false }];
    const before = older ?? gone.get(newer.name);
    return [{ older: before, newer, moved: !older && before !== undefined && (before.tag ?? newer.tag) === undefined }];
  });
}

/**
 * Matches renamed fields: between two common fields, the number of removed and added fields must be the same, and so
 * must their types.
 */
function joinRenamed(pairs: readonly FieldPair[], structs: StructPair): FieldPair[] {
  const joined: FieldPair[] = [];
  for (let start = 0; start < pairs.length;) {
    if (!isHalf(pairs[start])) {
      joined.push(pairs[start++]!);
      continue;
    }
    let end = start;
    while (isHalf(pairs[end])) end++;
    const between = pairs.slice(start, end);
    const gone = between.flatMap((pair) => pair.older ?? []);
    const fresh = between.flatMap((pair) => pair.newer ?? []);
    const same = gone.length === fresh.length && gone.every((before, i) => isRenamed(before, fresh[i]!, structs));
    const renamed = gone.map((before, i) => ({ older: before, newer: fresh[i]!, moved: false }));
    for (const pair of same ? renamed : between) joined.push(pair);
    start = end;
  }
  return joined;
}

function isHalf(pair: FieldPair | undefined): boolean {
  return pair !== undefined && (pair.older === undefined || pair.newer === undefined);
}

/**
 * Whether two fields with different names are the same. The later schema must say that the earlier version has its
 * field, and the earlier schema must not have that name.
 */
function isRenamed(before: FieldLayout, after: FieldLayout, { older, newer, messages }: StructPair): boolean {
  if (before.tag !== after.tag || wireForm(before.type) !== wireForm(after.type)) return false;
  const from = messages.older.version;
  const to = messages.newer.version;
  const [late, early, version] = to >= from ? [after, older, from] : [before, newer, to];
  return late.schema.versions.contains(version) && !early.allFields.some(({ name }) => name === late.name);
}

/**
 * Returns how values of a type are written, without the names of structs and fields. Tagged fields inside are ignored.
 */
function wireForm(type: TypeLayout): string {
  const nullable = isNullable(type) ? "?" : "";
  if (type.kind === "array") return `[]${wireForm(type.element)}${nullable}`;
  // Older schemas have the type bytes for records.
  if (type.kind !== "struct") return (type.kind === "records" ? "bytes" : type.kind) + nullable;
  return `{${type.struct.fields.map((field) => wireForm(field.type)).join()}}${nullable}`;
}
