// What the main entry point had in earlier releases.

export type {
  /** @deprecated Write `Catalog`. The compiler needs this name for declarations, because it ignores an alias. */
  Catalog as CatalogType,
} from "../../core/catalog/index.ts";
export {
  /** @deprecated Import it from `kafka-wire/messages`. */
  type ApiName,
  /** @deprecated Import it from `kafka-wire/messages`. */
  type CodecOptions,
  /** @deprecated Import it from `kafka-wire/messages`. */
  createFrameReader,
  /** @deprecated Import it from `kafka-wire/messages`. */
  encodeToken,
  /** @deprecated Import it from `kafka-wire/messages`. */
  type FrameCodec,
  /** @deprecated Import it from `kafka-wire/messages`. */
  type FrameReader,
  /** @deprecated Import it from `kafka-wire/messages`. */
  type FrameReaderOptions,
  /** @deprecated Import it from `kafka-wire/messages`. */
  type Message,
  /** @deprecated Import it from `kafka-wire/messages`. */
  type MessageName,
  /** @deprecated Import it from `kafka-wire/messages`. */
  message,
  /** @deprecated Import it from `kafka-wire/messages`. */
  type RequestFrame,
  /** @deprecated Import it from `kafka-wire/messages`. */
  type Requests,
  /** @deprecated Import it from `kafka-wire/messages`. */
  type ResponseFrame,
  /** @deprecated Import it from `kafka-wire/messages`. */
  type Responses,
  /** @deprecated Import it from `kafka-wire/messages`. */
  requests,
  /** @deprecated Import it from `kafka-wire/messages`. */
  responses,
  /** @deprecated Import it from `kafka-wire/messages`. */
  type TokenFrame,
  /** @deprecated Import it from `kafka-wire/messages`. */
  type VersionOf,
} from "../messages.ts";
export {
  /** @deprecated Import it from `kafka-wire/schema`. */
  checkSchemas,
  /** @deprecated Import it from `kafka-wire/schema`. */
  type MessageSchema,
  /** @deprecated Import it from `kafka-wire/schema`. */
  type ParsedSchema,
  /** @deprecated Import it from `kafka-wire/schema`. */
  type ParseSchemaOptions,
  /** @deprecated Import it from `kafka-wire/schema`. */
  parseSchema,
  /** @deprecated Import it from `kafka-wire/schema`. */
  type SchemaSource,
  /** @deprecated Import it from `kafka-wire/schema`. */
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
