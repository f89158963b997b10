/**
 * Reads Kafka's message schemas, checks them by the rules of Kafka's own generator, and compares them with each other.
 * @module
 */

export { checkHeaderVersions, checkSchemas } from "./check-schemas.ts";
export { MAX_FIELDS } from "./code-rules.ts";
export { type FieldType, formatFieldType, PRIMITIVE_TYPES, parseFieldType } from "./field-type.ts";
export type {
  FieldSchema,
  MessageSchema,
  MessageType,
  SchemaSource,
  StructSchema,
  TextRange,
} from "./message-schema.ts";
export { loadSchema, type ParsedSchema, type ParseSchemaOptions, parseSchema } from "./parse-schema.ts";
export type { GeneratorVersion } from "./schema-words.ts";
export { MAX_VERSION, VersionRange } from "./version-range.ts";
