import { type FieldLayout, type MessageLayout, structOf, type TypeLayout } from "../../core/layout/index.ts";
import type { Node } from "../../core/trace/index.ts";
import { fieldFacts, fieldFactsText } from "./field-facts.ts";
import { valuePaths } from "./value-paths.ts";

/** A field of a message's version that has no line in a tree. */
export interface AbsentField {
  field: FieldLayout;
  /** The path that its value would have: `Responses[0].Partitions[0].DivergingEpoch`. */
  path: string;
  /** Its type, tag and default: `string, nullable, tag 0, default null`. */
  facts: string;
  /** The fields of its struct, if it has one. */
  fields: AbsentField[];
}

/**
 * Lists the fields that a message's tree lacks, in the order of their bytes: tagged fields that aren't set, and the
 * fields of empty arrays and null structs. The smallest sample lacks only tagged fields.
 */
export function listAbsentFields(layout: MessageLayout, root: Node): AbsentField[] {
  const shownPaths = new Set<string>();
  for (const [{ of }, path] of valuePaths(root))
    if (of.kind === "field" && of.message === layout.name) shownPaths.add(path.replace(/\[\d+\]/g, "[0]"));

  const listInside = (type: TypeLayout, prefix: string): AbsentField[] => {
    const struct = structOf(type);
    return (struct ? [...struct.fields, ...struct.taggedFields] : []).flatMap((field) => {
      const path = prefix + field.name;
      const fields = listInside(field.type, field.type.kind === "array" ? `${path}[0].` : `${path}.`);
      if (shownPaths.has(path)) return fields;
      return [{ field, path, facts: fieldFactsText(fieldFacts(field, path, layout.flexible)), fields }];
    });
  };
  return listInside({ kind: "struct", presence: undefined, struct: layout.struct }, "");
}
