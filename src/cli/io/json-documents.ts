import { isObject, type JsonObject, parseJsonAt } from "../../core/codec/index.ts";
import { KwireError } from "../../core/error/index.ts";

/** Characters that are needed to find the end of a document. */
const TOKEN = /["\\{}[\]]/g;

/**
 * Splits text into JSON documents, as `kwire decode --json` and jq write them one after the other. If there is other
 * text at the end, it becomes the last document, so that the parser rejects it.
 */
function splitDocuments(text: string): string[] {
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
  const rest = text.slice(start);
  return documents.length > 0 && rest.trim() === "" ? documents : [...documents, rest];
}

/** Parses the JSON objects in a text. */
export function parseDocuments(text: string): JsonObject[] {
  let line = 1;
  return splitDocuments(text).map((document) => {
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
