/** @deprecated See docs/upgrading.md. */
export {
  type FieldSchema,
  type FieldType,
  formatFieldType,
  type GeneratorVersion,
  loadSchema,
  MAX_VERSION,
  type MessageType,
  PRIMITIVE_TYPES,
  type PrimitiveType,
  parseFieldType,
  type ReadMode,
  type StructSchema,
  type TextRange,
} from "../../core/schema/index.ts";
