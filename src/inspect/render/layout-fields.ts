import { type FieldLayout, presentFields, type StructLayout, structOf } from "../../core/layout/index.ts";

/**
 * Returns all fields of a layout by their path from the message. Structs come before their fields. The fields of a
 * common struct occur once for each place that uses it: `Topics.Name`, `Transactions.Topics.Name`.
 */
export function fieldsOf(struct: StructLayout): Map<string, FieldLayout> {
  const found = new Map<string, FieldLayout>();
  const visit = (layout: StructLayout, parent: string): void => {
    for (const field of presentFields(layout)) {
      const path = fieldPath(parent, field.name);
      found.set(path, field);
      const inner = structOf(field.type);
      if (inner) visit(inner, path);
    }
  };
  visit(struct, "");
  return found;
}

/** `Topics` + `Name` → `Topics.Name`. */
export function fieldPath(parent: string, name: string): string {
  return parent === "" ? name : `${parent}.${name}`;
}
