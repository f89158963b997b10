// What the main entry point had in earlier releases.

/** @deprecated Write `Catalog`. The compiler needs this name for declarations, because it ignores an alias. */
export type { Catalog as CatalogType } from "../../core/catalog/index.ts";
/** @deprecated Import them from `kafka-wire/messages`. */
export {
  type ApiName,
  type CodecOptions,
  createFrameReader,
  encodeToken,
  type FrameCodec,
  type FrameReader,
  type FrameReaderOptions,
  type Message,
  type MessageName,
  message,
  type RequestFrame,
  type Requests,
  type ResponseFrame,
  type Responses,
  requests,
  responses,
  type TokenFrame,
  type VersionOf,
} from "../messages.ts";
/** @deprecated Import them from `kafka-wire/schema`. */
export {
  checkSchemas,
  type MessageSchema,
  type ParsedSchema,
  type ParseSchemaOptions,
  parseSchema,
  type SchemaSource,
  VersionRange,
} from "../schema.ts";
export * from "./codec.ts";
export * from "./error.ts";
export * from "./layout.ts";
export * from "./messages.ts";
export * from "./protocol.ts";
export * from "./render.ts";
export * from "./schema.ts";
export * from "./trace.ts";
