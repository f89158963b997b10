/** Reads the keys and values of records: JSON, Avro and Protobuf, with a byte range for each value. @module */

export { decodePayload, decodeStructured, decodesToItself } from "./decode-payload.ts";
export { type PayloadLine, payloadLines } from "./lines.ts";
export type { Payload } from "./payload.ts";
export { loadPayloadReaders } from "./protobuf/load.ts";
export { type RegistryEntry, registryEntryOf, splitSubject, withReferences } from "./registry-entry.ts";
export {
  inTopic,
  keyText,
  type RecordContent,
  type RecordSide as Side,
  SCHEMA_HEADER_SUFFIX,
  type SchemaId,
  type SchemaKey,
  schemaIdOf,
  schemaKeyOf,
} from "./schema-id.ts";
export type { RegistrySchema as SchemaSource } from "./schema-source.ts";
export { type PayloadSchemaFile, PayloadSchemas } from "./schemas.ts";
export { quote } from "./text.ts";
export { topicIn } from "./topic-in.ts";
