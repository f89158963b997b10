import type { Catalog } from "../../core/catalog/index.ts";
import type { SelfCount } from "../../core/mistakes/index.ts";
import type { NodeBudget } from "../../core/trace/index.ts";
import { type ByteEdit, editedBytes } from "../../core/wire/index.ts";
import type { DecodedBytes, Fix, Reading } from "../explanation/index.ts";
import { batchFaultsOf, selfCountTexts } from "./batch-faults.ts";
import { decodeReading } from "./decode-reading.ts";
import { fixOfEdits } from "./fix.ts";

/** The length of a field that counts itself, and the edit that corrects it. */
export interface FieldSelfCount extends SelfCount {
  edit: ByteEdit;
}

/** Each edit copies all bytes. */
const MAX_EDITS = 200;

/**
 * Describes the lengths that count themselves: those of fields, and then those in their batches.
 * @returns undefined if there are none. `fixed` is undefined if they can't be corrected. `fix` also needs it to decode
 */
export function selfCountFaults(
  catalog: Catalog,
  reading: Reading,
  decoded: DecodedBytes,
  fields: readonly FieldSelfCount[],
  budget: NodeBudget,
): { faults: string[]; fix?: Fix | undefined; fixed?: DecodedBytes } | undefined {
  if (fields.length > MAX_EDITS) return { faults: selfCountTexts(fields) };
  const { bytes } = decoded;
  const isSized = reading.kind === "frame" && reading.sizePrefix;
  const decodeWith = (edits: readonly ByteEdit[]): DecodedBytes =>
    decodeReading(catalog, reading, editedBytes(bytes, fixOfEdits(bytes, edits, isSized).edits), budget);
  // A compact length can get shorter, which moves the bytes after it.
  const outer = fields.map(({ edit }) => edit).reverse();
  const inner = batchFaultsOf(fields.length > 0 ? decodeWith(outer) : decoded, reading);
  const faults = selfCountTexts([...fields, ...inner.lengths]);
  if (faults.length === 0) return undefined;
  if (inner.edits.length < inner.lengths.length || inner.edits.length > MAX_EDITS) return { faults };
  const edits = [...outer, ...inner.edits];
  const fixed = decodeWith(edits);
  return { faults, fix: fixed.error ? undefined : fixOfEdits(bytes, edits, isSized), fixed };
}
