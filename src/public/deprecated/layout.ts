import type { TypeLayout } from "../../core/layout/index.ts";
import { type MessageSchema, VersionRange } from "../../core/schema/index.ts";

export {
  /** @deprecated Internal, with no replacement. */
  type ArrayLayout,
  /** @deprecated Internal, with no replacement. */
  defaultStruct,
  /** @deprecated Internal, with no replacement. */
  type FieldLayout,
  /** @deprecated Internal, with no replacement. */
  type FixedType,
  /** @deprecated Internal, with no replacement. */
  type FixedTypeLayout,
  /** @deprecated Internal, with no replacement. */
  type LengthEncoding,
  /** @deprecated Import it from `kafka-wire/schema`. */
  type MessageLayout,
  /** @deprecated Internal, with no replacement. */
  presentFields,
  /** @deprecated Import it from `kafka-wire/schema`. */
  resolveLayout,
  /** @deprecated Internal, with no replacement. */
  type SizedTypeLayout,
  /** @deprecated Write `MessageLayout["struct"]`. */
  type StructLayout,
  /** @deprecated Internal, with no replacement. */
  type StructTypeLayout,
  /** @deprecated Import it from `kafka-wire`. */
  type StructValue,
  /** @deprecated Internal, with no replacement. */
  structOf,
  /** @deprecated Internal, with no replacement. */
  type TypeLayout,
  /** @deprecated Internal, with no replacement. */
  type UnknownTaggedField,
  /** @deprecated Import it from `kafka-wire`. */
  type Value,
  /** @deprecated Internal, with no replacement. */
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
