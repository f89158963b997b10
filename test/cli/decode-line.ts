import * as lines from "../../src/cli/commands/json-lines.ts";
import type { Catalog } from "../../src/core/catalog/index.ts";
import type { JsonObject } from "../../src/core/codec/index.ts";
import { KwireError } from "../../src/core/error/index.ts";

/** Returns the response of `kwire decode --lines` to a line, with any catalogue. */
export function decodeLine(catalog: Catalog, line: string): JsonObject {
  try {
    return lines.decodeLine(catalog, JSON.parse(line));
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    return { error: error.message };
  }
}
