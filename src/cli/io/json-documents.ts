import { isObject, type JsonObject, type JsonValue, parseJsonAt } from "../../core/codec/index.ts";
import { loadCodecs } from "../../core/compression/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { decodeLeniently, findEncoding } from "../../core/text/index.ts";
import { expectKind } from "./file-kind.ts";
import { inFile, type StartCheck } from "./input.ts";
import { maxTextBytes } from "./read-bounded.ts";

/** Characters that are needed to find the end of a document. */
const TOKEN = /["\\{}[\]]/g;

/** The text of a JSON document. */
interface DocumentText {
  text: string;
  /** Includes the keys. */
  stringCount: number;
}

/** Splits text into JSON documents, as `kwire decode --json` and jq write them one after the other. */
function splitDocuments(text: string): { documents: DocumentText[]; rest: DocumentText } {
  const documents: DocumentText[] = [];
  let start = 0;
  let depth = 0;
  let quoteCount = 0;
  TOKEN.lastIndex = 0;
  while (TOKEN.test(text)) {
    const token = text[TOKEN.lastIndex - 1];
    if (token === "\\") TOKEN.lastIndex += 1;
    else if (token === '"') quoteCount++;
    else if (quoteCount % 2 === 1) continue;
    else if (token === "{" || token === "[") depth++;
    else if (--depth === 0) {
      documents.push({ text: text.slice(start, TOKEN.lastIndex), stringCount: quoteCount / 2 });
      start = TOKEN.lastIndex;
      quoteCount = 0;
    }
  }
  return { documents, rest: { text: text.slice(start), stringCount: quoteCount / 2 } };
}

/** Parses the JSON objects in a text, each when it's needed. They take many times the memory of their text. */
export function parseDocuments(text: string): Generator<JsonObject> {
  const { documents, rest } = splitDocuments(text);
  const isComplete = documents.length > 0 && rest.text.trim() === "";
  // The parser says what is wrong with the rest.
  if (!isComplete) documents.push(rest);
  return parseEach(documents);
}

function* parseEach(documents: readonly DocumentText[]): Generator<JsonObject> {
  let line = 1;
  for (const { text, stringCount } of documents) {
    yield parseNatively(text, stringCount) ?? parseObject(text, line);
    for (let at = text.indexOf("\n"); at >= 0; at = text.indexOf("\n", at + 1)) line++;
  }
}

/**
 * `JSON.parse` is much faster than {@link parseObject}, but it rounds large integers and hides repeated keys.
 * @returns undefined if it may have lost something, or if the text isn't an object
 */
function parseNatively(text: string, stringCount: number): JsonObject | undefined {
  try {
    const json: JsonValue = JSON.parse(text);
    return isObject(json) && countStrings(json) === stringCount ? json : undefined;
  } catch {
    return undefined;
  }
}

/** Counts keys and strings. Returns NaN for what the two parsers read differently: a large number, or `__proto__`. */
function countStrings(json: JsonValue): number {
  if (typeof json === "string") return 1;
  if (typeof json === "number") return Math.abs(json) > Number.MAX_SAFE_INTEGER ? Number.NaN : 0;
  if (typeof json !== "object" || json === null) return 0;
  if (Object.hasOwn(json, "__proto__")) return Number.NaN;
  const values = Object.values(json);
  const keyCount = Array.isArray(json) ? 0 : values.length;
  return values.reduce((count: number, value) => count + countStrings(value), keyCount);
}

/**
 * Parses a JSON object.
 * @param firstLine number of the text's first line in its file
 * @throws KwireError `syntax` for anything else
 */
export function parseObject(text: string, firstLine = 1): JsonObject {
  const json = parseJsonAt(text, firstLine);
  if (!isObject(json)) throw new KwireError("expected a JSON object", { code: "syntax" });
  return json;
}

/**
 * Returns the check for the start of a long file of JSON objects.
 * @param tryFirst gets the first object, and throws if the command can't use it
 */
export function jsonStartCheck(file: string, tryFirst: (json: JsonObject) => unknown): StartCheck {
  return async (start) => {
    expectKind(start, file, ["json"]);
    // The start can end inside a character.
    const [first] = inFile(file, () => parseFirstDocuments(decodeLeniently(start)));
    await loadCodecs();
    if (first) tryFirst(first);
    return maxTextBytes(findEncoding(start));
  };
}

function parseFirstDocuments(start: string): JsonObject[] {
  const { documents, rest } = splitDocuments(start);
  const objects = [...parseEach(documents)];
  if (!mayBeObject(rest.text)) throw new KwireError("expected a JSON object", { code: "syntax" });
  return objects;
}

/** Whether more text can make a JSON object of this start. */
export function mayBeObject(start: string): boolean {
  return !/^\s*[^\s{]/.test(start);
}
