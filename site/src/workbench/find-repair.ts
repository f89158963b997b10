import type { Catalog } from "kafka-wire/internal/catalog";
import { type Doc, openDoc, repaired } from "kafka-wire/internal/edit";
import { KwireError } from "kafka-wire/internal/error";

/** Returns a message with correct sizes, lengths, counts and CRCs, if nothing else is wrong with it. */
export function findRepair(catalog: Catalog, doc: Doc): Doc | undefined {
  try {
    const better = repaired(catalog, doc);
    const { error, findings } = openDoc(catalog, better);
    const isStillBroken = error !== undefined || findings.length > 0;
    return isStillBroken ? undefined : better;
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    return undefined;
  }
}
