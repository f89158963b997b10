import { isObject, type JsonObject, parseJsonAt } from "../../core/codec/index.ts";
import { loadCodecs } from "../../core/compression/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { decodeLeniently, findEncoding } from "../../core/text/index.ts";
import { expectKind } from "./file-kind.ts";
import { inFile, type StartCheck } from "./input.ts";
import { maxTextBytes } from "./read-bounded.ts";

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
  if (!mayBeObject(rest)) throw new KwireError("expected a JSON object", { code: "syntax" });
  return objects;
}

/** Whether more text can make a JSON object of this start. */
export function mayBeObject(start: string): boolean {
  return !/^\s*[^\s{]/.test(start);
}
