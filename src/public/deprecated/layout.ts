import type { TypeLayout } from "../../core/layout/index.ts";
import { type MessageSchema, VersionRange } from "../../core/schema/index.ts";

/** @deprecated See docs/upgrading.md. */
export {
  type ArrayLayout,
  defaultStruct,
  type FieldLayout,
  type FixedType,
  type FixedTypeLayout,
  type LengthEncoding,
  type MessageLayout,
  presentFields,
  resolveLayout,
  type SizedTypeLayout,
  type StructLayout,
  type StructTypeLayout,
  type StructValue,
  structOf,
  type TypeLayout,
  type UnknownTaggedField,
  type Value,
  zeroValue,
} from "../../core/layout/index.ts";

/** @deprecated Use `schema.validVersions`. */
export function versionsOf(schema: MessageSchema): number[] {
  return [...schema.validVersions.intersect(VersionRange.all)];
}

/** @deprecated Use the `kind`, `length` and `nullable` of the type. */
export function encodingName(type: TypeLayout): string {
  if (type.kind === "bool") return "BOOLEAN";
  if (type.kind === "struct") return type.presence ? "NULLABLE_STRUCT" : "STRUCT";
  const compact = "length" in type && type.length === "uvarint" ? "COMPACT_" : "";
  const nullable = (type.kind === "string" || type.kind === "bytes") && type.nullable ? "NULLABLE_" : "";
  return compact + nullable + type.kind.toUpperCase();
}
