import { type JsonObject, parseFirstDocuments } from "../../core/codec/index.ts";
import { loadCodecs } from "../../core/compression/index.ts";
import { decodeLeniently, findEncoding } from "../../core/text/index.ts";
import { expectKind } from "./file-kind.ts";
import { inFile, type StartCheck } from "./input.ts";
import { maxTextBytes } from "./read-bounded.ts";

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
