import { KwireError } from "../error/index.ts";
import { isObject, type JsonObject } from "./json.ts";
import { parseJsonAt } from "./json-text.ts";

/** Characters that are needed to find the end of a document. */
const TOKEN = /["\\{}[\]]/g;

/** Splits text into JSON documents, as `kwire decode --json` and jq write them one after the other. */
function splitDocuments(text: string): { documents: string[]; rest: string } {
  const documents: string[] = [];
  let start = 0;
  let depth = 0;
  let inString = false;
  TOKEN.lastIndex = 0;
  while (TOKEN.test(text)) {
    const token = text[TOKEN.lastIndex - 1];
    if (token === "\\") TOKEN.lastIndex += 1;
    else if (token === '"') inString = !inString;
    else if (!inString) depth += token === "{" || token === "[" ? 1 : -1;
    if (depth === 0 && (token === "}" || token === "]") && !inString) {
      documents.push(text.slice(start, TOKEN.lastIndex));
      start = TOKEN.lastIndex;
    }
  }
  return { documents, rest: text.slice(start) };
}

/** Parses the JSON objects in a text, each when it's needed. They take many times the memory of their text. */
export function parseDocuments(text: string): Generator<JsonObject> {
  const { documents, rest } = splitDocuments(text);
  const isComplete = documents.length > 0 && rest.trim() === "";
  // The parser says what is wrong with the rest.
  if (!isComplete) documents.push(rest);
  return parseEach(documents);
}

function* parseEach(documents: readonly string[]): Generator<JsonObject> {
  let line = 1;
  for (const document of documents) {
    yield parseObject(document, line);
    for (let at = document.indexOf("\n"); at >= 0; at = document.indexOf("\n", at + 1)) line++;
  }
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

/** Parses the complete objects in the start of a text. */
export function parseFirstDocuments(start: string): JsonObject[] {
  const { documents, rest } = splitDocuments(start);
  const objects = [...parseEach(documents)];
  if (!mayBeObject(rest)) throw new KwireError("expected a JSON object", { code: "syntax" });
  return objects;
}

/** Whether more text can make a JSON object of this start. */
export function mayBeObject(start: string): boolean {
  return !/^\s*[^\s{]/.test(start);
}
