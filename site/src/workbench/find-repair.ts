import type { Catalog } from "../../../src/core/catalog/index.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import { isSameBytes } from "../../../src/core/wire/index.ts";
import { type Doc, excuseHiddenRecords, openDoc, repaired } from "../../../src/inspect/edit/index.ts";

/** Returns a message with correct sizes, lengths, counts and CRCs, if they are all that is wrong with it. */
export function findRepair(catalog: Catalog, doc: Doc): Doc | undefined {
  try {
    const better = repaired(catalog, doc);
    if (isSameBytes(better.bytes, doc.bytes)) return undefined;
    const view = openDoc(catalog, better);
    const { error, findings } = excuseHiddenRecords(view);
    const isStillBroken = error !== undefined || findings.length > 0;
    return isStillBroken ? undefined : better;
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    return undefined;
  }
}
