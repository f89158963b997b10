import type { FieldSchema, MessageSchema } from "../schema/index.ts";

/** Type of a length: the plain number (int16, int32), or the number plus one (uvarint). */
export type LengthEncoding = "int16" | "int32" | "uvarint";

/** The types that are encoded in the same way in every version. */
export type FixedType = "bool" | "int8" | "int16" | "uint16" | "int32" | "uint32" | "int64" | "uuid" | "float64";

/** Encoding of a value, with every rule about versions applied. */
export type TypeLayout = FixedTypeLayout | SizedTypeLayout | ArrayLayout | StructTypeLayout;

/** A type that is encoded in the same way in every version. */
export interface FixedTypeLayout {
  kind: FixedType;
}

/** A string, bytes or records, after a length. */
export interface SizedTypeLayout {
  kind: "string" | "bytes" | "records";
  length: LengthEncoding;
  nullable: boolean;
}

/** An array, after the number of its elements. */
export interface ArrayLayout {
  kind: "array";
  length: "int32" | "uvarint";
  nullable: boolean;
  element: Exclude<TypeLayout, ArrayLayout>;
}

/** A struct, as the type of a field or of an array's elements. */
export interface StructTypeLayout {
  kind: "struct";
  /**
   * The number that shows whether a nullable struct is null: an int8 of -1 or 1, or inside a tag a uvarint of 0 or 1.
   */
  presence: "int8" | "uvarint" | undefined;
  struct: StructLayout;
}

/** A struct at one version. */
export interface StructLayout {
  name: string;
  /** Whether it ends with tagged fields. */
  flexible: boolean;
  /** Fields in the order of their bytes. */
  fields: readonly FieldLayout[];
  /** Tagged fields by ascending tag. */
  taggedFields: readonly FieldLayout[];
  /**
   * Fields that this version doesn't have. Setting one is an error, unless it has its default value, or it is ignorable
   * and its {@link FieldLayout.counterpart} is set.
   */
  absentFields: readonly FieldLayout[];
  /** All of these fields, in schema order. */
  allFields: readonly FieldLayout[];
}

/** A field at one version. */
export interface FieldLayout {
  kind: "field";
  /** The message of the field: `FetchResponse`. */
  message: string;
  /** Name in the schema: `TopicName`. */
  name: string;
  /** Name in Kafka's JSON: `topicName`. */
  key: string;
  /** Type in the schema: `[]TopicData`. */
  typeName: string;
  type: TypeLayout;
  tag: number | undefined;
  /** Returns a new default value every time, so arrays and structs are never shared. */
  makeDefault: () => Value;
  ignorable: boolean;
  /**
   * For an ignorable field that this version doesn't have: the field that identifies the same thing, such as `TopicId`
   * for `Topic`. If that one isn't set either, the message wouldn't identify anything.
   */
  counterpart: FieldLayout | undefined;
  /** Dotted path from the message: `Topics.Partitions.PartitionIndex`. */
  schemaPath: string;
  schema: FieldSchema;
}

/** A message at one version. */
export interface MessageLayout {
  name: string;
  version: number;
  flexible: boolean;
  struct: StructLayout;
  schema: MessageSchema;
}

/**
 * A value of any type. int8 to uint32 and float64 are numbers, int64 is a bigint. A UUID is base64url text, as Kafka
 * prints it. Bytes and records are Uint8Arrays. A struct is an object with the names of Kafka's JSON.
 */
export type Value = null | boolean | number | bigint | string | Uint8Array | Value[] | StructValue;

/** The value of a struct. */
export interface StructValue {
  [key: string]: Value | UnknownTaggedField[] | undefined;
  /** Tagged fields that the version doesn't define, by ascending tag. They are written back unchanged. */
  unknownTaggedFields?: UnknownTaggedField[];
}

/** A tagged field that the version doesn't define. */
export interface UnknownTaggedField {
  tag: number;
  data: Uint8Array;
}

/** Returns the struct of a type or of its elements. */
export function structOf(type: TypeLayout): StructLayout | undefined {
  if (type.kind === "array") return structOf(type.element);
  return type.kind === "struct" ? type.struct : undefined;
}

/** Returns all fields of a struct, including tagged ones, in schema order. */
export function presentFields({ allFields, absentFields }: StructLayout): FieldLayout[] {
  return allFields.filter((field) => !absentFields.includes(field));
}
