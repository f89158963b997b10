import { trimJava } from "./java-text.ts";

/** The primitive types in schemas. */
export const PRIMITIVE_TYPES = [
  "bool",
  "int8",
  "int16",
  "uint16",
  "int32",
  "uint32",
  "int64",
  "uuid",
  "float64",
  "string",
  "bytes",
  "records",
] as const;

/** The name of a primitive type. */
export type PrimitiveType = (typeof PRIMITIVE_TYPES)[number];

/** The type of a field: a primitive, a struct by name, or an array of one of these. */
export type FieldType =
  | { kind: "primitive"; name: PrimitiveType }
  | { kind: "struct"; name: string }
  | { kind: "array"; element: Exclude<FieldType, { kind: "array" }> };

const primitives = /* @__PURE__ */ new Set<string>(PRIMITIVE_TYPES);

/**
 * Parses `int32`, `TopicData` or `[]TopicData`. Returns undefined if the text isn't a type.
 * @source Kafka 4.2.0 generator, `FieldType.parse`: any name that starts with a capital letter is a struct
 */
export function parseFieldType(text: string): FieldType | undefined {
  const trimmed = trimJava(text);
  if (trimmed.startsWith("[]")) {
    const element = parseElementType(trimJava(trimmed.slice(2)));
    return element && { kind: "array", element };
  }
  return parseElementType(trimmed);
}

function parseElementType(trimmed: string): Exclude<FieldType, { kind: "array" }> | undefined {
  if (primitives.has(trimmed)) return { kind: "primitive", name: trimmed as PrimitiveType };
  return isStructName(trimmed) ? { kind: "struct", name: trimmed } : undefined;
}

/** Whether a text can be the name of a struct: it must start with a capital letter. */
export function isStructName(text: string): boolean {
  return /^\p{Uppercase}/u.test(text.charAt(0));
}

/** Returns the struct name of a field or its elements; undefined if they aren't structs. */
export function structNameOf(type: FieldType): string | undefined {
  const element = type.kind === "array" ? type.element : type;
  return element.kind === "struct" ? element.name : undefined;
}

/** Writes a type as in schemas: `[]TopicData`. */
export function formatFieldType(type: FieldType): string {
  return type.kind === "array" ? `[]${type.element.name}` : type.name;
}
