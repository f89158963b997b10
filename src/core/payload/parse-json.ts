import { encodeUtf8 } from "../wire/index.ts";
import { ItemReader } from "./item-reader.ts";
import { readJson } from "./read-json.ts";
import { brokenSchema, type NamedSchema, textOf } from "./schema-source.ts";

/** Whether JSON is an object. */
export function isObject(json: unknown): json is Readonly<Record<string, unknown>> {
  return typeof json === "object" && json !== null && !Array.isArray(json);
}

/**
 * Parses a schema that is written in JSON. It may have comments, because Avro's parser for Java accepts them.
 * @throws KwireError `schema` with the line of the mistake
 */
export function parseJsonSchema(file: NamedSchema): unknown {
  const text = withoutComments(textOf(file));
  const json = jsonOrNothing(text);
  if (isObject(json) && typeof json.error_code === "number" && json.type === undefined)
    throw brokenSchema(file.name, "", `expected a schema, got the registry's error ${json.error_code}`);
  if (json !== undefined) return json;
  // Each browser words its own error differently, and some leave out the place.
  const bytes = encodeUtf8(text);
  const { error } = new ItemReader(bytes, 0).run(readJson);
  const line = bytes.subarray(0, error?.byteOffset).filter((byte) => byte === 0x0a).length + 1;
  throw brokenSchema(file.name, `line ${line}`, error?.reason ?? "expected JSON");
}

/** Parses JSON. Returns undefined for other text. */
export function jsonOrNothing(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Replaces each comment with a space and its line breaks. A comment without an end stays. */
export function withoutComments(text: string): string {
  let result = "";
  let copied = 0;
  let isInString = false;
  for (let at = 0; at < text.length; at++) {
    const char = text[at];
    if (char === '"') isInString = !isInString;
    else if (char === "\\") at++;
    else if (char === "/" && !isInString) {
      const end = commentEnd(text, at);
      if (end === undefined) break;
      result += `${text.slice(copied, at)} ${text.slice(at, end).replace(/[^\n]+/g, "")}`;
      copied = end;
      at = end - 1;
    }
  }
  return result + text.slice(copied);
}

/** Returns where the comment at this slash ends. Undefined if the slash starts no comment, or if the comment never ends. */
export function commentEnd(text: string, start: number): number | undefined {
  if (text[start + 1] === "*") {
    const closing = text.indexOf("*/", start + 2);
    return closing < 0 ? undefined : closing + 2;
  }
  if (text[start + 1] !== "/") return undefined;
  let end = start + 2;
  while (end < text.length && text[end] !== "\n" && text[end] !== "\r") end++;
  return end;
}
