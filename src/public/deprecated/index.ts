// What the main entry point had in earlier releases.

/** @deprecated Import them from `kafka-wire/messages`. */
export {
  type ApiName,
  type CodecOptions,
  createFrameReader,
  encodeToken,
  type FrameCodec,
  type FrameReader,
  type FrameReaderOptions,
  frameCodec,
  type Int64Of,
  type Message,
  type MessageName,
  type MessageTypes,
  message,
  type RequestFrame,
  type RequestHeaderInput,
  type RequestReader,
  type Requests,
  type ResponseFrame,
  type ResponseHeaderInput,
  type ResponseReader,
  type Responses,
  requests,
  responses,
  type SentRequest,
  type TokenFrame,
  type TypedFrame,
  type VersionOf,
} from "../messages.ts";
/** @deprecated Import them from `kafka-wire/schema`. */
export {
  checkSchemas,
  type FieldSchema,
  type FieldType,
  formatFieldType,
  type GeneratorVersion,
  loadSchema,
  MAX_VERSION,
  type MessageSchema,
  type MessageType,
  type ParsedSchema,
  type ParseSchemaOptions,
  PRIMITIVE_TYPES,
  type PrimitiveType,
  parseFieldType,
  parseSchema,
  type ReadMode,
  type SchemaSource,
  type StructSchema,
  type TextRange,
  VersionRange,
} from "../schema.ts";
export * from "./codec.ts";
export * from "./error.ts";
export * from "./layout.ts";
export * from "./protocol.ts";
export * from "./render.ts";
export * from "./trace.ts";
