import { parseAvroSchema } from "./avro/parse-schema.ts";
import type { AvroType } from "./avro/types.ts";
import { parseJsonSchema } from "./parse-json.ts";
import { protobufParser } from "./protobuf/load.ts";
import type { ProtoSchema } from "./protobuf/types.ts";
import type { RegistrySchema, SchemaFiles } from "./schema-source.ts";

/** A schema that is ready for reading. `gap` says what it lacks to name all fields. */
export type PayloadSchema = ({ format: "json" } | { format: "avro"; type: AvroType } | ProtoSchema) & { gap?: string };

/**
 * Parses a schema.
 * @param messageName name of a Protobuf message, with or without its package. The first message by default.
 * @throws KwireError `schema`
 */
export function parsePayloadSchema(
  format: RegistrySchema["format"],
  files: SchemaFiles,
  messageName?: string,
): PayloadSchema {
  if (format === "protobuf") return protobufParser()(files, messageName);
  if (format === "avro") return { format, type: parseAvroSchema(files) };
  files.admit(files.main);
  parseJsonSchema(files.main);
  return { format };
}
