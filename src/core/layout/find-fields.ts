import { type FieldLayout, presentFields, type StructLayout, structOf } from "./layout.ts";

/** Returns the fields along a path such as `topics[0].name`, the outermost first. A path that it lacks has none. */
export function findFields(root: StructLayout | undefined, path: string): FieldLayout[] {
  const fields: FieldLayout[] = [];
  let struct = root;
  for (const key of path.replace(/\[\d+\]/g, "").split(".")) {
    const field = struct && presentFields(struct).find((candidate) => candidate.key === key);
    if (!field) return [];
    fields.push(field);
    struct = structOf(field.type);
  }
  return fields;
}
