import type { Region } from "../../../../src/inspect/render/index.ts";

/** A field that the reader writes. */
export type Field = Form & {
  name: string;
  region: Region;
  /** The bytes that belong here. Without them, any value is right. */
  hex?: string;
  /** What the reader should know about it if it's wrong. */
  why?: string;
  /** What to say about a byte that people put in front of it. */
  stray?: string;
  rule?: TextLimit;
};

/** The texts that a broker accepts, as a regular expression, and what to say about others. */
export interface TextLimit {
  pattern: string;
  says: string;
}

/** How a field is written. */
export type Form =
  | { form: "size" }
  | { form: "number"; size: number }
  /** A number in a record, which can be negative. */
  | { form: "varint" }
  /** Text or bytes after their length. */
  | { form: "text"; length: LengthForm; canBeNull: boolean }
  | { form: "count"; length: LengthForm }
  | { form: "tags" }
  | List;

/** A list of which the reader chooses the elements. */
export interface List {
  form: "list";
  length: LengthForm;
  element: readonly Field[];
  /** What one of the elements must be: the values of its fields. */
  includes: Readonly<Record<string, number>>;
  /** Two fields of an element, of which the second can't be less than the first. */
  range: readonly [string, string];
}

/** How a length is written: plain in two or four bytes, as a varint plus one, or as a zigzag varint in records. */
export type LengthForm = "int16" | "int32" | "uvarint" | "varint";
