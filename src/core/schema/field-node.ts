import type { FieldSchema } from "./message-schema.ts";
import type { Properties } from "./properties.ts";

/** A field that was read, the positions of its properties, and the fields of its struct. */
export interface FieldNode {
  field: FieldSchema;
  properties: Properties;
  fields: readonly FieldNode[];
}
