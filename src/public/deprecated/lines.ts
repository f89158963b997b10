import type { Catalog } from "../../catalog/index.ts";
import { parseObject } from "../../cli/json-documents.ts";
import * as today from "../../cli/json-lines.ts";
import type { JsonObject } from "../../codec/index.ts";
import { KwireError } from "../../error/index.ts";

/** @deprecated Use `kwire decode --lines`. */
export function decodeLine(catalog: Catalog, line: string): JsonObject {
  return orError(() => today.decodeLine(catalog, parseObject(line)));
}

/** @deprecated Use `kwire encode --lines`. */
export function encodeLine(catalog: Catalog, line: string): JsonObject {
  return orError(() => today.encodeLine(catalog, parseObject(line)));
}

function orError(reply: () => JsonObject): JsonObject {
  try {
    return reply();
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    return { error: error.hint ? `${error.message} (${error.hint})` : error.message };
  }
}
