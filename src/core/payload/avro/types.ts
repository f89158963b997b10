/** The types of Avro that have no name and no parts. */
export const PRIMITIVES = ["null", "boolean", "int", "long", "float", "double", "bytes", "string"] as const;

/** A logical type of an int or long. It returns undefined if the number is out of its range. */
export type NumberFormat = (value: number | bigint) => string | undefined;

/** A logical type of bytes or a fixed. It returns undefined if the bytes aren't valid, or exceed a limit. */
export type BytesFormat = (bytes: Uint8Array) => string | undefined;

/** A record of Avro. Its fields can refer back to it. */
export interface AvroRecord {
  kind: "record";
  label: string;
  fullName: string;
  fields: { name: string; type: AvroType }[];
}

/** A type of an Avro schema, ready for reading. `label` is its name in trees. */
export type AvroType =
  | { kind: "null" | "boolean" | "float" | "double" | "string"; label: string }
  | { kind: "int" | "long"; label: string; format?: NumberFormat }
  | { kind: "bytes"; label: string; format?: BytesFormat }
  | { kind: "fixed"; label: string; fullName: string; size: number; format?: BytesFormat }
  | { kind: "enum"; label: string; fullName: string; symbolsAsJson: string[] }
  | { kind: "array" | "map"; label: string; element: AvroType }
  | { kind: "union"; label: string; branches: AvroType[] }
  | AvroRecord;
