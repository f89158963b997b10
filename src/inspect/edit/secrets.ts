import type { Catalog } from "../../core/catalog/index.ts";
import {
  isCredential,
  LONGEST_NUMBER,
  METADATA_TOPIC,
  mayBeText,
  mayShow,
  type Surroundings,
} from "../../core/protocol/index.ts";
import { BATCH, TRUNCATED_BATCH } from "../../core/records/index.ts";
import {
  CONTENT,
  encodingOf,
  faultsIn,
  findingOf,
  hasPayload,
  keyOf,
  kindOf,
  prefixOf,
  UNDECODED,
} from "../../core/trace/index.ts";
import { crcSplices } from "./crcs.ts";
import type { Doc, View } from "./doc.ts";
import { isDerived, writtenAs } from "./fields.ts";
import { FILLER } from "./hidden-records.ts";
import { hasRecordBatch, idOf, type Place, partsOf, pathAt, placeAt, rootOf } from "./place.ts";
import { spliced } from "./splice.ts";

/** Bytes that were blanked. The elements of an array are counted together: `topics[].configs[].value`. */
export interface Blanked {
  path: string;
  byteCount: number;
}

/** What {@link blankSecrets} may assume. */
interface Assumptions {
  /** For a response, whether its request had a secret that an error message could quote. */
  requestHasSecret?: boolean | undefined;
  /** Whether records that look like those of the metadata log are such records. Then only their secrets are overwritten. */
  isMetadata?: boolean | undefined;
  /** Whether to keep everything but credentials. */
  onlyCredentials?: boolean | undefined;
}

type Around = Surroundings & Assumptions;

/** Bytes that may contain a secret. */
interface Secret {
  place: Place;
  start: number;
  end: number;
  /** Whether they were decoded as numbers. Short ones aren't secrets. */
  isNumber: boolean;
}

/**
 * Overwrites everything that isn't known to be harmless: passwords, tokens, records, configuration values, and bytes
 * that weren't decoded. Sizes stay the same and CRCs are updated, so the message decodes as before. If compressed
 * records contain anything that may be a secret, all of their bytes are blanked, and they can't be decompressed
 * anymore. `hidden-records.ts` shows them without that error.
 */
export function blankSecrets(
  catalog: Catalog,
  view: View,
  assumptions: Assumptions = {},
): { doc: Doc; blanked: Blanked[] } {
  const { doc } = view;
  const bytes = new Uint8Array(doc.bytes);
  const counts = new Map<string, number>();
  const count = (place: Place, size: number): void => {
    const path = (pathAt(place) || idOf(place)).replace(/\[\d+\]/g, "[]");
    counts.set(path, (counts.get(path) ?? 0) + size);
  };
  const isNumber = new Uint8Array(bytes.length);
  const isDamaged = doc.subject.kind !== "records" && view.error !== undefined;
  findSecrets(catalog, doc.bytes, rootOf(view), { ...assumptions, isDamaged }, (secret) => {
    const { place, start, end } = secret;
    if (secret.isNumber) return void isNumber.fill(1, start, end);
    bytes.fill(FILLER, start, end);
    count(place, end - start);
  });
  for (let from = 0, at = 0; at <= bytes.length; at++) {
    if (isNumber[at] === 1 && mayBeText(bytes[at]!)) continue;
    if (at - from > LONGEST_NUMBER) {
      // Keep the length of a varint, and keep a length that is too large, so that the mistake stays visible.
      for (let i = from; i < at; i++) bytes[i] = (bytes[i]! & 0x80) | 0x7e;
      count(placeAt(rootOf(view), from)!, at - from);
    }
    from = at + 1;
  }
  const crcs = crcSplices({ ...view, doc: { ...doc, bytes } }, (_batch, crc) => !findingOf(crc, "wrong-crc"));
  const blanked = Array.from(counts, ([path, byteCount]) => ({ path, byteCount }));
  return { doc: { ...doc, bytes: spliced(bytes, crcs).bytes }, blanked };
}

/** Returns the path of a value that may be a secret and has only x, as after {@link blankSecrets}. */
export function findBlankedField(catalog: Catalog, view: View): string | undefined {
  const root = rootOf(view);
  // Load tests fill their records with x.
  if (hasRecordBatch(root)) return undefined;
  const { bytes } = view.doc;
  let path: string | undefined;
  findSecrets(catalog, bytes, root, { isDamaged: view.error !== undefined }, ({ place, start, end, isNumber }) => {
    if (!isNumber && bytes.subarray(start, end).every((byte) => byte === FILLER)) path ??= pathAt(place) || idOf(place);
  });
  return path;
}

/**
 * Looks for secrets in a place and everything in it.
 * @param bytes bytes that contain the place
 */
function findSecrets(
  catalog: Catalog,
  bytes: Uint8Array,
  place: Place,
  outside: Around,
  found: (secret: Secret) => void,
): void {
  const { node } = place;
  const { start, end, children, notes } = node;
  const isDoubtful = outside.isDamaged || (kindOf(node) === "record-batch" && faultsIn(node).length > 0);
  const around = { ...outside, isDamaged: isDoubtful };
  // A record that only looks like one of Kafka's own can be user data.
  const assumed = findingOf(node, "assumed")?.topic;
  const isTrusted = assumed === undefined || (around.isMetadata && assumed === METADATA_TOPIC);
  if (children.length > 0 && !hasPayload(node) && isTrusted) {
    for (const part of partsOf(place)) findSecrets(catalog, bytes, part, around, found);
    return;
  }
  if (around.onlyCredentials && !(node.of.kind === "field" && isCredential(node.of, withName(place, around)))) return;
  const type = writtenAs(node);
  if (type !== "string" && type !== "bytes") {
    if (isDoubtful && kindOf(node) === "value" && !isDerived(node)) found({ place, start, end, isNumber: true });
    return;
  }
  if (
    notes?.inner ? !isDoubtful && isClean(catalog, notes.inner.bytes, place, around) : isKnown(catalog, place, around)
  )
    return;
  const from = start + (prefixOf(node)?.size ?? 0);
  const head = Math.min(from + headSize(bytes, place), end);
  if (from < head) found({ place, start: from, end: head, isNumber: true });
  if (head < end) found({ place, start: head, end, isNumber: false });
}

/** Whether the decompressed bytes of a leaf have no possible secrets. */
function isClean(catalog: Catalog, inflated: Uint8Array, leaf: Place, around: Around): boolean {
  let isClean = true;
  for (const part of partsOf(leaf))
    findSecrets(catalog, inflated, part, around, () => {
      isClean = false;
    });
  return isClean;
}

/**
 * Returns how many of the bytes that weren't decoded show the mistake: a length that is too large, or the start of an
 * incomplete batch.
 */
function headSize(bytes: Uint8Array, { node, parent }: Place): number {
  const { of, start, notes } = node;
  if (of === TRUNCATED_BATCH || (of === CONTENT && notes?.error)) return BATCH.magic.at + BATCH.magic.size;
  if (of !== UNDECODED || !parent) return 0;
  const encoding = encodingOf(parent.node) ?? writtenAs(parent.node);
  if (encoding === "int16") return 2;
  if (encoding === "int32") return 4;
  if (!["uvarint", "varint", "varlong"].includes(encoding)) return 0;
  return bytes.subarray(start).findIndex((byte) => byte < 0x80) + 1 || bytes.length;
}

/** Whether a string or bytes are known to be harmless. */
function isKnown(catalog: Catalog, place: Place, around: Surroundings): boolean {
  const { of, value } = place.node;
  return of.kind === "field" && typeof value === "string" && mayShow(catalog, of, value, withName(place, around));
}

/** Adds the name of the configuration that a value belongs to. */
function withName({ node, parent }: Place, around: Surroundings): Surroundings {
  const name = (keyOf(node) === "value" ? parent : undefined)?.node.children.find(
    ({ of }) => of.kind === "field" && (of.key === "name" || of.key === "key"),
  );
  return { ...around, name: String(name?.value) };
}
