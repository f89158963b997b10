import { quote, trimJava } from "./java-text.ts";
import type { JsonNode } from "./json-node.ts";

/** The value of a JSON node that should be text, a number or a boolean, or the reason why it isn't. */
export type ValueReading<T> =
  { value: T | undefined; doubt?: string; fault?: never } | { value?: never; fault: string };

/**
 * Limits texts, because they are repeated: a name in every path below it, a description on every line of a page that
 * uses the struct.
 */
const MAX_TEXT_LENGTH = 10_000;

/**
 * Reads a text: a string, or a number or boolean as written in the file. JSON null counts as missing.
 * @source Jackson 2.19, `StringDeserializer`
 */
export function readText(node: JsonNode): ValueReading<string> {
  if (node.kind === "null") return { value: undefined };
  if (node.kind === "object" || node.kind === "array") return { fault: `expected text, got ${describe(node)}` };
  if (node.value.length > MAX_TEXT_LENGTH)
    return { fault: `expected at most ${MAX_TEXT_LENGTH} characters, got ${node.value.length}` };
  return { value: node.value };
}

/**
 * Reads an integer: a number, whose fraction is dropped, or a string that contains one. Null, `"null"` and `""` count
 * as missing.
 * @source Jackson 2.19, `NumberDeserializers`
 */
export function readInteger(node: JsonNode, lowest: number, highest: number): ValueReading<number> {
  const expected = `expected an integer from ${lowest} to ${highest}`;
  if (node.kind === "null") return { value: undefined };
  if (node.kind !== "number" && node.kind !== "string") return { fault: `${expected}, got ${describe(node)}` };
  const text = trimJava(node.value);
  if (node.kind === "string" && (text === "" || text === "null")) return { value: undefined };
  if (node.kind === "string" && !/^[+-]?\d+$/.test(text)) return { fault: `${expected}, got ${quote(node.value)}` };
  const value = Math.trunc(Number(text)) + 0;
  if (value < lowest || value > highest) return { fault: `${expected}, got ${node.value}` };
  if (node.kind === "number" && !/^-?\d+$/.test(text)) return { value, doubt: `Kafka reads ${node.value} as ${value}` };
  return { value };
}

/**
 * Reads a boolean: true or false, an integer (0 is false), or one of the strings true, True, TRUE, false, False, FALSE.
 * Null is false.
 * @source Jackson 2.19, `StdDeserializer._parseBooleanPrimitive`
 */
export function readFlag(node: JsonNode): ValueReading<boolean> {
  if (node.kind === "boolean") return { value: node.value === "true" };
  if (node.kind === "null") return { value: false };
  if (node.kind === "number" && /^-?\d+$/.test(node.value)) {
    const value = Number(node.value) !== 0;
    return { value, doubt: `Kafka reads ${node.value} as ${value}` };
  }
  if (node.kind === "string") {
    const text = trimJava(node.value);
    if (/^(true|True|TRUE)$/.test(text)) return { value: true };
    if (/^(false|False|FALSE|null|)$/.test(text)) return { value: false };
  }
  return { fault: `expected true or false, got ${describe(node)}` };
}

/**
 * Reads a word from a list. A number is an index into the list. Null counts as missing.
 * @param open whether to accept other words with a warning
 * @source Jackson 2.19, `EnumDeserializer`
 */
export function readWord(node: JsonNode, words: readonly string[], open = false): ValueReading<string> {
  if (node.kind === "null") return { value: undefined };
  if (node.kind === "string" || node.kind === "number") {
    const text = trimJava(node.value);
    if (node.kind === "string" && words.includes(text)) return { value: text };
    if (/^(0|[1-9]\d*)$/.test(text)) {
      const value = words[Number(text)];
      if (value !== undefined) return { value, doubt: `Kafka reads ${node.value} as ${quote(value)}` };
    }
  }
  const fault = `expected one of ${words.join(", ")}, got ${describe(node)}`;
  return open && node.kind === "string" ? { value: node.value, doubt: fault } : { fault };
}

/** Describes a value for an error message. */
export function describe(node: JsonNode): string {
  if (node.kind === "object") return "an object";
  if (node.kind === "array") return "a list";
  return node.kind === "string" ? quote(node.value) : node.value;
}
