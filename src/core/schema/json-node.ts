import type { TextRange } from "./message-schema.ts";

/** A JSON value and its position in the text. */
export type JsonNode = JsonObjectNode | JsonArray | JsonScalar;

/** An object. It can have duplicate names. */
export interface JsonObjectNode {
  kind: "object";
  members: readonly JsonMember[];
  range: TextRange;
}

/** A property of an object. */
export interface JsonMember {
  name: string;
  nameRange: TextRange;
  value: JsonNode;
}

/** A list. */
export interface JsonArray {
  kind: "array";
  items: readonly JsonNode[];
  range: TextRange;
}

/** A string, number, boolean or null. */
export interface JsonScalar {
  kind: "string" | "number" | "boolean" | "null";
  /** The characters of a string, without escapes. For other values, the text in the file, digit for digit. */
  value: string;
  range: TextRange;
}

/** Appends a step to a JSON path: `/fields` + `2` is `/fields/2`. */
export function childPath(path: string, step: string | number): string {
  const escaped = String(step).replaceAll("~", "~0").replaceAll("/", "~1");
  return path === "/" ? `/${escaped}` : `${path}/${escaped}`;
}
