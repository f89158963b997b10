import { isObject, type JsonObject, parseJsonAt } from "../../core/codec/index.ts";
import { KwireError } from "../../core/error/index.ts";

/** Characters that are needed to find the end of a document. */
const TOKEN = /["\\{}[\]]/g;

/** Splits text into JSON documents, as `kwire decode --json` and jq write them one after the other. */
function splitDocuments(text: string): { documents: string[]; rest: string } {
  const documents: string[] = [];
  let start = 0;
  let depth = 0;
  let inString = false;
  TOKEN.lastIndex = 0;
  for (let match = TOKEN.exec(text); match; match = TOKEN.exec(text)) {
    const [token] = match;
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

/** Parses the JSON objects in a text. */
export function parseDocuments(text: string): JsonObject[] {
  const { documents, rest } = splitDocuments(text);
  const isComplete = documents.length > 0 && rest.trim() === "";
  // The parser says what is wrong with the rest.
  return parseEach(isComplete ? documents : [...documents, rest]);
}

function parseEach(documents: readonly string[]): JsonObject[] {
  let line = 1;
  return documents.map((document) => {
    const json = parseObject(document, line);
    line += document.split("\n").length - 1;
    return json;
  });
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
 * Parses the complete objects at the start of a longer text.
 * @throws KwireError `syntax` if anything but another object follows
 */
export function parseFirstDocuments(start: string): JsonObject[] {
  const { documents, rest } = splitDocuments(start);
  const objects = parseEach(documents);
  if (/^\s*[^\s{]/.test(rest)) throw new KwireError("expected a JSON object", { code: "syntax" });
  return objects;
}
