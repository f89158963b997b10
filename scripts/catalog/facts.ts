import type { FieldSchema, MessageSchema } from "../../src/core/schema/index.ts";
import { renderSchemaJson } from "../../src/inspect/render/schema-json.ts";

/** Returns a schema as text in Kafka's format, without Kafka's descriptions and comments. */
export function schemaFacts(schema: MessageSchema): string {
  return renderSchemaJson({
    ...schema,
    fields: schema.fields.map(withoutAbout),
    commonStructs: schema.commonStructs.map((struct) => ({ ...struct, fields: struct.fields.map(withoutAbout) })),
  });
}

function withoutAbout(field: FieldSchema): FieldSchema {
  return { ...field, about: "", fields: field.fields.map(withoutAbout) };
}
