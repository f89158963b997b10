import type { Catalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { type FieldLayout, type StructLayout, type StructValue, structOf } from "../../core/layout/index.ts";
import { encodeParts, type MessageParts } from "../../core/protocol/index.ts";
import { joinPath } from "../../core/trace/index.ts";

/** Matches the fields that name something, unlike a reason or an error message. */
const NAME = /(?:Names?|Id|Topic)$/;

/** A name in a field that its version doesn't have. */
interface DroppedName {
  path: string;
  field: FieldLayout;
}

/**
 * Like `encodeParts`, but it refuses a name that the encoder leaves out because the schema calls it ignorable.
 * @throws KwireError `usage`
 */
export function encodeWithNames(catalog: Catalog, parts: MessageParts): Uint8Array {
  const bytes = encodeParts(catalog, parts);
  const { name, version, struct } = parts.layout;
  const dropped = findDroppedName(struct, parts.body, "");
  if (!dropped) return bytes;
  const { counterpart, schema } = dropped.field;
  const fact = counterpart ? `has ${counterpart.key} instead` : "doesn't have that field";
  throw new KwireError(`${dropped.path} would be left out, because ${name} v${version} ${fact}`, {
    code: "usage",
    hint: `remove that name, or choose a version that has it: ${schema.versions}`,
  });
}

function findDroppedName(layout: StructLayout, struct: StructValue, path: string): DroppedName | undefined {
  const field = layout.absentFields.find((absent) => isName(absent) && hasText(struct[absent.key]));
  if (field) return { path: joinPath(path, field.key), field };
  for (const { key, type } of [...layout.fields, ...layout.taggedFields]) {
    const inner = structOf(type);
    if (!inner) continue;
    const elements = [struct[key] ?? []].flat() as StructValue[];
    for (const [index, element] of elements.entries()) {
      const dropped = findDroppedName(inner, element, joinPath(path, type.kind === "array" ? `${key}[${index}]` : key));
      if (dropped) return dropped;
    }
  }
  return undefined;
}

function isName({ name, type }: FieldLayout): boolean {
  const { kind } = type.kind === "array" ? type.element : type;
  return kind === "string" && NAME.test(name);
}

function hasText(value: unknown): boolean {
  return [value].flat().some((text) => typeof text === "string" && text !== "");
}
