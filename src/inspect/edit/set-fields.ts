import {
  type FieldLayout,
  type StructLayout,
  type StructValue,
  structOf,
  type Value,
} from "../../core/layout/index.ts";
import { joinPath } from "../../core/trace/index.ts";

/** A field that has a value, and the structs around it. */
export interface SetField {
  field: FieldLayout;
  /** As `--set` takes it: `topics[0].name`. */
  path: string;
  value: Value;
  struct: StructValue;
  parent: StructValue;
  /** Whether the version doesn't have the field. */
  isAbsent: boolean;
}

/** Iterates over the fields of a valid struct at all depths, parents first. You may delete the field that you get. */
export function* iterateSetFields(
  layout: StructLayout,
  struct: StructValue,
  parentPath: string = "",
  parent: StructValue = {},
): Generator<SetField, void> {
  for (const field of [...layout.absentFields, ...layout.fields, ...layout.taggedFields]) {
    const value = struct[field.key] as Value | undefined;
    if (value === undefined) continue;
    const path = joinPath(parentPath, field.key);
    const isAbsent = layout.absentFields.includes(field);
    yield { field, path, value, struct, parent, isAbsent };
    const inner = structOf(field.type);
    if (!inner || isAbsent) continue;
    const elements = [struct[field.key] ?? []].flat() as StructValue[];
    for (const [index, element] of elements.entries())
      yield* iterateSetFields(inner, element, Array.isArray(value) ? `${path}[${index}]` : path, struct);
  }
}
