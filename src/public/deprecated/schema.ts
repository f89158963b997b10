export {
  /** @deprecated Write `MessageSchema["fields"][number]`. */
  type FieldSchema,
  /** @deprecated Internal, with no replacement. */
  type FieldType,
  /** @deprecated Internal, with no replacement. */
  formatFieldType,
  /** @deprecated Internal, with no replacement. */
  type GeneratorVersion,
  /** @deprecated Use `parseSchema` of `kafka-wire/schema`. */
  loadSchema,
  /** @deprecated Internal, with no replacement. */
  MAX_VERSION,
  /** @deprecated Write `MessageSchema["type"]`. */
  type MessageType,
  /** @deprecated Internal, with no replacement. */
  PRIMITIVE_TYPES,
  /** @deprecated Internal, with no replacement. */
  type PrimitiveType,
  /** @deprecated Internal, with no replacement. */
  parseFieldType,
  /** @deprecated Internal, with no replacement. */
  type ReadMode,
  /** @deprecated Write `MessageSchema["commonStructs"][number]`. */
  type StructSchema,
  /** @deprecated Internal, with no replacement. */
  type TextRange,
} from "../../core/schema/index.ts";
