import type { Catalog } from "../../core/catalog/index.ts";
import { COMPRESSION_TYPES } from "../../core/compression/index.ts";
import { INFLATED } from "../../core/records/index.ts";
import { prefixOf } from "../../core/trace/index.ts";
import { crcsThatFollow, fixInnerCrcs } from "./crcs.ts";
import { type Doc, openDoc, type View, withPayloads } from "./doc.ts";
import { type Edit, planEdit } from "./edits.ts";
import { lockedIn, movedLocks } from "./locks.ts";
import { idOf, type Place, placeAt, rootOf } from "./place.ts";
import type { Plan } from "./plan.ts";
import { compressed } from "./recompress.ts";
import { type Change, lengthOf, numberSplice, type Splice, spliced } from "./splice.ts";
import { sizedBytes } from "./value-bytes.ts";

/** The result of an edit. */
export interface Edited {
  view: View;
  /** Changed ranges in the new bytes: the edit itself, and what was updated because of it. */
  changes: Change[];
  /** The ID of the place to select. */
  select: string;
}

/**
 * Applies an edit. Sizes, lengths, counts and CRCs around it are updated, unless they are locked.
 * @throws KwireError `invalid-value`, without changing anything, if a value doesn't fit or the edit isn't possible
 * there
 */
export function applyEdit(catalog: Catalog, view: View, edit: Edit): Edited {
  const plan = planEdit(catalog, view, edit);
  const { view: decoded, changes } = applyPlan(catalog, view, plan);
  const after = withPayloads(decoded, view);
  // New bytes can change the fields, so their field is only known now.
  const typedPlace = edit.kind === "bytes" ? placeAt(rootOf(after), edit.start) : undefined;
  return { view: after, changes, select: typedPlace ? idOf(typedPlace) : plan.select };
}

/** Applies planned splices, and the updates that they require. */
export function applyPlan(
  catalog: Catalog,
  view: View,
  { splices, headers = [], around, moves }: Plan,
): { view: View; changes: Change[] } {
  const { doc } = view;
  if (!around) return withSplices(catalog, doc, splices);
  const locks = movedLocks(doc.locks, moves);
  const { view: after, changes } = withSplices(
    catalog,
    { ...doc, locks },
    outerSplices(view, around, splices, headers, locks),
  );
  const crcs = crcsThatFollow(after, changes);
  if (crcs.length === 0) return { view: after, changes };
  const { view: last, changes: more } = withSplices(catalog, after.doc, crcs);
  return { view: last, changes: [...changes, ...more] };
}

/** @param doc the doc before the splices */
function withSplices(catalog: Catalog, doc: Doc, splices: readonly Splice[]): { view: View; changes: Change[] } {
  const { bytes, changes } = spliced(doc.bytes, splices);
  return { view: openDoc(catalog, { ...doc, bytes }), changes };
}

/**
 * Returns all splices of the doc's own bytes. Changes in decompressed bytes become one splice of the compressed bytes.
 * @param locks locks after the splices
 */
function outerSplices(
  view: View,
  around: Place,
  splices: readonly Splice[],
  headers: readonly Splice[],
  locks: readonly string[],
): Splice[] {
  const { inside } = around;
  const locked = lockedIn(view).filter((place) => place.inside?.node === inside?.node);
  const own = inside ? splices : [...splices, ...headers];
  const wanted = own.filter(
    ({ start, end, why }) => why === "edited" || !locked.some(({ node }) => node.start === start && node.end === end),
  );
  const all = [...wanted, ...following(around, wanted, locked)];
  if (!inside) return all;
  const { node } = inside;
  const inner = node.notes!.inner!;
  const { bytes, changes } = spliced(inner.bytes, all);
  fixInnerCrcs(bytes, inside, changes, locks);
  const type = COMPRESSION_TYPES.find((type) => INFLATED[type] === inner.root.of)!;
  const content = compressed(type, bytes);
  const prefix = prefixOf(node);
  const whole = prefix ? sizedBytes(prefix.encoding, content) : content;
  const splice: Splice = { start: node.start, end: node.end, bytes: whole, why: "edited" };
  return outerSplices(view, inside, [splice, ...headers], [], locks);
}

/** Returns updates for the lengths around a place, innermost first, because each length can become longer itself. */
function following(around: Place, splices: readonly Splice[], locked: readonly Place[]): Splice[] {
  let delta = splices.reduce((sum, { start, end, bytes }) => sum + bytes.length - (end - start), 0);
  const found: Splice[] = [];
  if (delta === 0) return found;
  for (let at: Place | undefined = around; at; at = at.parent) {
    const { node } = at;
    // A part that is replaced as a whole already has its new length.
    if (at === around && splices.some(({ start, end }) => start === node.start && end === node.end && start !== end))
      continue;
    const length = lengthOf(node);
    if (!length || splices.some(({ start, end }) => start === length.start && end === length.end)) continue;
    // A length only counts the bytes after it.
    if (splices.every(({ end, start }) => end <= length.start && start < length.end)) continue;
    if (locked.some((place) => place.node === length)) continue;
    const splice = numberSplice(length, Number(length.value) + delta);
    found.push(splice);
    // The size of the length itself counts for the lengths around it.
    delta += splice.bytes.length - (length.end - length.start);
  }
  return found;
}
