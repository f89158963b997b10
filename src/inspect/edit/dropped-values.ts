// The encoder leaves out a field that its version doesn't have, if the schema calls the field ignorable.
import type { Catalog } from "../../core/catalog/index.ts";
import { isDefault } from "../../core/codec/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { encodeParts, type MessageParts } from "../../core/protocol/index.ts";
import { iterateSetFields, type SetField } from "./set-fields.ts";

/** Matches the fields that name something, unlike a reason or an error message. */
const NAME = /(?:Names?|Id|Topic)$/;

/** A value would be left out. Another version may have its field. */
export class DroppedValueError extends KwireError {
  readonly path: string;

  constructor({ layout }: MessageParts, { path, field }: SetField, noun: string) {
    const fact = field.counterpart ? `has ${field.counterpart.key} instead` : "doesn't have that field";
    super(`${path} would be left out, because ${layout.name} v${layout.version} ${fact}`, {
      code: "usage",
      hint: `remove that ${noun}, or choose a version that has it: ${field.schema.versions}`,
    });
    this.path = path;
  }
}

/**
 * Like `encodeParts`, but it leaves out no name.
 * @throws DroppedValueError
 */
export function encodeWithNames(catalog: Catalog, parts: MessageParts): Uint8Array {
  const bytes = encodeParts(catalog, parts);
  const dropped = findAbsent(parts, isName);
  if (dropped) throw new DroppedValueError(parts, dropped, "name");
  return bytes;
}

/**
 * Like `encodeParts`, but it leaves out no value that differs from its default.
 * @throws DroppedValueError
 */
export function encodeWithValues(catalog: Catalog, parts: MessageParts): Uint8Array {
  const bytes = encodeParts(catalog, parts);
  const dropped = findAbsent(parts, ({ field, value }) => !isDefault(field, value));
  if (dropped) throw new DroppedValueError(parts, dropped, "value");
  return bytes;
}

function findAbsent({ layout, body }: MessageParts, matches: (set: SetField) => boolean): SetField | undefined {
  for (const set of iterateSetFields(layout.struct, body)) if (set.isAbsent && matches(set)) return set;
  return undefined;
}

function isName({ field: { name, type }, value }: SetField): boolean {
  const { kind } = type.kind === "array" ? type.element : type;
  return kind === "string" && NAME.test(name) && [value].flat().some((text) => typeof text === "string" && text !== "");
}
