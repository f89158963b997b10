import { encodeValue, TAG_COUNT, TAGGED_FIELDS, valuesEqual } from "../../core/codec/index.ts";
import type { FieldLayout, Value } from "../../core/layout/index.ts";
import { sampleOf } from "../../core/protocol/index.ts";
import { kindOf, type Node } from "../../core/trace/index.ts";
import { joinBytes } from "../../core/wire/index.ts";
import { childOf, structAt } from "./fields.ts";
import { invalidEdit } from "./invalid-edit.ts";
import { idOf, type Place } from "./place.ts";
import type { Plan } from "./plan.ts";
import { numberSplice, removal, type Splice } from "./splice.ts";
import { fixedBytes } from "./typed-value.ts";

/** The highest tag that Kafka writes. */
const MAX_TAG = 0x7ffffffe;

/**
 * Adds a tagged field to a struct, in the order of the tags. The place can be the struct or its list of tagged fields.
 * @param data bytes of the field; by default, a known field gets a value and an unknown one is empty
 */
export function addTag(place: Place, tag: number, data: Uint8Array | undefined): Plan {
  const owner = place.node.of === TAGGED_FIELDS ? place.parent! : place;
  const list = childOf(owner.node, TAGGED_FIELDS);
  if (!list) throw invalidEdit("this version has no tagged fields here");
  if (!Number.isInteger(tag) || tag < 0 || tag > MAX_TAG)
    throw invalidEdit(`expected a tag from 0 to ${MAX_TAG}, got ${tag}`);
  const fields = list.children.filter((child) => kindOf(child) === "tagged-field");
  if (fields.some(({ value }) => value === tag)) throw invalidEdit(`there is already a tag ${tag}`);
  const struct = structAt(owner.node);
  const known = struct?.taggedFields.find((field) => field.tag === tag);
  const elsewhere = known ? undefined : struct?.allFields.find(({ schema }) => schema.tag === tag);
  // Kafka knows this tag, so it wouldn't skip it as unknown, and couldn't read it.
  if (elsewhere) throw invalidEdit(`tag ${tag} is the field ${elsewhere.key} in other versions, not in this one`);
  const content = data ?? (known ? encodeValue(known.type, offDefault(known)) : new Uint8Array(0));
  const bytes = joinBytes([fixedBytes("uvarint", tag), fixedBytes("uvarint", content.length), content]);
  const start = fields.find(({ value }) => Number(value) > tag)?.start ?? list.end;
  return {
    splices: [{ start, end: start, bytes, why: "edited" }, countSplice(list, 1)],
    around: { node: list, parent: owner, inside: owner.inside },
    select: idOf(place),
  };
}

/** Removes a tagged field. */
export function removeTag({ node, parent: list }: Place): Plan {
  if (kindOf(node) !== "tagged-field" || !list) throw invalidEdit("this isn't a tagged field");
  return {
    splices: [removal(node), countSplice(list.node, -1)],
    around: list,
    select: idOf(list),
  };
}

/** Returns a value that isn't the default, because a tagged field with its default isn't written. */
function offDefault(field: FieldLayout): Value {
  const value = sampleOf(field.type);
  if (!valuesEqual(value, field.makeDefault())) return value;
  switch (field.type.kind) {
    case "bool":
      return !value;
    case "int64":
      return 1n;
    case "string":
      return "x";
    case "bytes":
      return Uint8Array.of(0);
    default:
      return typeof value === "number" ? 1 : value;
  }
}

/**
 * Returns the count of tagged fields. If there are none, the list itself is the count. If the count was wrong, the
 * difference stays the same.
 */
function countSplice(list: Node, by: 1 | -1): Splice {
  const count = list.children.length === 0 ? list : childOf(list, TAG_COUNT);
  if (!count) throw invalidEdit("the tagged fields here can't be read");
  return numberSplice(count, Number(list.value) + by);
}
