import type { Catalog } from "../../core/catalog/index.ts";
import { FRAME, FRAME_SIZE } from "../../core/protocol/index.ts";
import { kindOf, UNDECODED, walk } from "../../core/trace/index.ts";
import { applyPlan } from "./apply.ts";
import { fixBatchLength, type SetNumber, setLengths } from "./batch-lengths.ts";
import { crcSplices } from "./crcs.ts";
import { type Doc, openDoc, type View } from "./doc.ts";
import { childOf } from "./fields.ts";
import { rewritten } from "./new-doc.ts";
import { placeAt, rootOf } from "./place.ts";
import { numberSplice, type Splice, spliced } from "./splice.ts";

/** Maximum number of times a doc is decoded. Each time, one more length can be corrected. */
const MAX_STEPS = 64;

/**
 * Corrects sizes, lengths, counts and CRCs, even if they are locked, as long as other bytes show the correct value.
 * That includes the frame's size, the sizes of tagged fields, and lengths, counts and CRCs in record batches. If the
 * message can be decoded then, it is written like Kafka would write it. No other bytes are lost. A wrong length inside
 * a message stays, because the bytes after it could be anything.
 */
export function repaired(catalog: Catalog, doc: Doc): Doc {
  let view = openDoc(catalog, { ...doc, locks: [] });
  for (let step = 0; step < MAX_STEPS; step++) {
    const next = stepOf(catalog, view);
    if (!next) break;
    view = next;
  }
  if (view.error || view.findings.length === 0) return view.doc;
  const canonical = rewritten(catalog, view.doc);
  if (!canonical) return view.doc;
  const again = openDoc(catalog, canonical);
  return again.error || again.findings.length >= view.findings.length ? view.doc : again.doc;
}

/**
 * Corrects everything that is certainly wrong and keeps its size. If there is nothing, it corrects one length whose
 * size changes.
 */
function stepOf(catalog: Catalog, view: View): View | undefined {
  const fixes = fixesOf(view);
  const steady = fixes.filter(({ start, end, bytes }) => bytes.length === end - start);
  if (steady.length > 0) {
    const { bytes } = spliced(view.doc.bytes, steady);
    return openDoc(catalog, { ...view.doc, bytes });
  }
  const [first] = fixes;
  if (first) {
    const around = placeAt(rootOf(view), first.start);
    return applyPlan(catalog, view, { splices: [first], around, select: "" }).view;
  }
  const crcs = crcSplices(view, () => true);
  if (crcs.length === 0) return undefined;
  return openDoc(catalog, { ...view.doc, bytes: spliced(view.doc.bytes, crcs).bytes });
}

function fixesOf(view: View): Splice[] {
  const fixes: Splice[] = [];
  const { bytes } = view.doc;
  const set: SetNumber = (node, value) => {
    if (node && Number(node.value) !== value) fixes.push(numberSplice(node, value));
  };
  walk(view.root, (node) => {
    const kind = kindOf(node);
    if (node.of === FRAME) set(childOf(node, FRAME_SIZE), bytes.length - node.end);
    // After a mistake, these bytes may not be a field at all.
    if (kind === "tagged-field" && !view.error) {
      const [, size, value] = node.children;
      if (value && value.of !== UNDECODED && !value.notes?.error) set(size, value.end - size!.end);
    }
    if (kind === "record-batch") setLengths(bytes, node, set);
    if (kind === "records" || node === view.root) for (const fix of fixBatchLength(bytes, node)) fixes.push(fix);
  });
  return fixes;
}
