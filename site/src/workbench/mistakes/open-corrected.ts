import type { Catalog } from "../../../../src/core/catalog/index.ts";
import type { PayloadOptions } from "../../../../src/core/protocol/index.ts";
import { listed } from "../../../../src/core/text/index.ts";
import type { Node } from "../../../../src/core/trace/index.ts";
import { type Doc, openBroken, type View } from "../../../../src/inspect/edit/index.ts";
import type { ByteRange } from "../../scripts/fields.ts";
import { type Correction, keyOfRange } from "./correction.ts";

/** A wrong message with the fields of the corrected one. */
export interface CorrectedView {
  view: View;
  /** What the tree says about each wrong field. */
  remarks: Map<Node, string>;
  /** Returns the first wrong field at a place. */
  fieldAt(place: ByteRange): Node | undefined;
}

/** Decodes a message as if it were fixed. */
export function openCorrected(
  catalog: Catalog,
  doc: Doc,
  { fix, places }: Correction,
  options: PayloadOptions,
): CorrectedView {
  const { view, touched } = openBroken(catalog, doc, fix.edits, options);
  const numbersByKey = new Map(places.map((place) => [keyOfRange(place), place.numbers]));
  const numbersByNode = new Map<Node, Set<number>>();
  const fields = new Map<string, Node>();
  for (const { node, edit } of touched) {
    const key = keyOfRange({ start: edit.at, end: edit.at + edit.remove });
    const numbers = numbersByKey.get(key);
    // A size or a CRC can change without a mistake of its own.
    if (!numbers) continue;
    numbersByNode.set(node, new Set([...(numbersByNode.get(node) ?? []), ...numbers]));
    if (!fields.has(key)) fields.set(key, node);
  }
  const remarks = new Map(Array.from(numbersByNode, ([node, numbers]) => [node, describeField(node, [...numbers])]));
  return { view, remarks, fieldAt: (place) => fields.get(keyOfRange(place)) };
}

function describeField({ start, end }: Node, numbers: readonly number[]): string {
  return `${start === end ? "Missing. " : ""}See ${numbers.length > 1 ? "mistakes" : "mistake"} ${listed(numbers)}.`;
}
