import * as today from "../../cli/commands/json-lines.ts";
import { parseObject } from "../../cli/io/json-documents.ts";
import type { Catalog } from "../../core/catalog/index.ts";
import type { JsonObject } from "../../core/codec/index.ts";
import { KwireError } from "../../core/error/index.ts";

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
