import {
  type FieldLayout,
  type LengthEncoding,
  presentFields,
  structOf,
  type TypeLayout,
  type Value,
} from "../../core/layout/index.ts";
import { fieldPath } from "./layout-fields.ts";

/** The properties of a field at one version, as plain data. */
export interface FieldFacts {
  /** Path from the message: `Topics.Partitions`. */
  path: string;
  /** Type in the schema: `[]TopicData`. */
  type: string;
  nullable: boolean;
  tag: number | undefined;
  /** The default as text: `-1`, `null`, `"all"`; undefined if it is zero, empty or a new struct. */
  default: string | undefined;
  /** Type of the length, if it differs from all other fields of the version. */
  length: string | undefined;
  /** Fields of the struct, if the type is or contains one. */
  fields: FieldFacts[];
}

/**
 * Returns the properties of a field and of all fields inside it.
 * @param flexible whether the version is flexible
 */
export function fieldFacts(field: FieldLayout, path: string, flexible: boolean): FieldFacts {
  const struct = structOf(field.type);
  const length = lengthOf(field.type);
  const isUsual = (length === "uvarint") === (flexible || field.tag !== undefined);
  return {
    path,
    type: field.typeName,
    nullable: isNullable(field.type),
    tag: field.tag,
    default: defaultText(field.makeDefault(), field.type),
    length: isUsual ? undefined : length,
    fields: (struct ? presentFields(struct) : []).map((inner) =>
      fieldFacts(inner, fieldPath(path, inner.name), flexible),
    ),
  };
}

/** Writes a field's properties as text: `[]NodeEndpoint, nullable, tag 0, default null`. */
export function fieldFactsText({ type, nullable, tag, default: value, length }: FieldFacts): string {
  const parts = [
    type,
    nullable ? "nullable" : "",
    tag === undefined ? "" : `tag ${tag}`,
    value === undefined ? "" : `default ${value}`,
    length === undefined ? "" : `${length} length`,
  ];
  return parts.filter(Boolean).join(", ");
}

/** Whether a type is nullable. */
export function isNullable(type: TypeLayout): boolean {
  if (type.kind === "struct") return type.presence !== undefined;
  return "nullable" in type && type.nullable;
}

/** Returns how a type's length is written; undefined if it has none. */
export function lengthOf(type: TypeLayout): LengthEncoding | undefined {
  return "length" in type ? type.length : undefined;
}

/** The default of a field that declares none. A struct has the defaults of its fields. */
const TYPE_DEFAULTS: Readonly<Partial<Record<TypeLayout["kind"], string>>> = {
  bool: "false",
  string: '""',
  uuid: "all zeros",
  bytes: "empty",
  array: "empty",
  records: "null",
  struct: "",
};

/** Returns a field's default as text, also if it's the type's own. */
export function describeDefault(field: FieldLayout): string {
  return defaultText(field.makeDefault(), field.type) ?? TYPE_DEFAULTS[field.type.kind] ?? "0";
}

/** Returns a default as text; undefined if it's the type's own default. */
function defaultText(value: Value, type: TypeLayout): string | undefined {
  // Records always start as null. Kafka ignores their default in the schema.
  if (value === null) return type.kind === "records" ? undefined : "null";
  if (type.kind === "string") return value === "" ? undefined : JSON.stringify(value);
  if (type.kind === "uuid") return value === "AAAAAAAAAAAAAAAAAAAAAA" ? undefined : String(value);
  if (typeof value === "object") return undefined;
  return Number(value) === 0 ? undefined : String(value);
}
