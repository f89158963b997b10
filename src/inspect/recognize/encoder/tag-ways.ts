import type { PricedBytes } from "../priced-bytes.ts";
import { RIGHT_ENCODER } from "./encoder.ts";
import { Skimmer } from "./skimmer.ts";
import {
  createTake,
  type EncodedPart,
  expectInteger,
  type PartOwner,
  readNothing,
  type Way,
  type WayFlaw,
  type WayOptions,
} from "./way.ts";

/** A tagged field in the bytes. Its size is between `sizeAt` and `start`. */
export interface WrittenTag {
  tag: number;
  sizeAt: number;
  start: number;
  end: number;
}

type KnownTags = NonNullable<EncodedPart["tagged"]>;

const KNOWN_TAG = 9;
const UNKNOWN_TAG = 26;
const MAX_TAGS = 32;
/** The most steps for finding the end of a value without its size. */
const MAX_STEPS = 200;

/** Lists the ways to write the tag buffer of a flexible struct, the right one first. */
export function listTagWays(known: KnownTags, { kind }: PartOwner): WayOptions[] {
  const correct = (): Uint8Array => new Uint8Array(1);
  const withFields = (price: number, flaw?: WayFlaw): WayOptions => ({
    flaw,
    price,
    isConditional: flaw !== undefined,
    read(bytes, at) {
      if (bytes.int(at, 1) === 0) return flaw ? undefined : createTake(at + 1);
      const tags = readTags(bytes, at, known, flaw);
      const priceTag = ({ tag, start, end }: WrittenTag): number =>
        (known.has(tag) && end > start ? KNOWN_TAG : UNKNOWN_TAG + Math.log2(1 + tag)) + bytes.rawBits(start, end);
      return (
        tags &&
        createTake(
          tags.at(-1)!.end,
          tags.reduce((sum, tag) => sum + priceTag(tag), 0),
          tags.length,
          at,
        )
      );
    },
  });
  const missing: WayOptions = { flaw: { kind: "missing-tags" }, follows: "older", read: readNothing, correct };
  const widths = [2, 4].map(
    (size): WayOptions => ({
      flaw: { kind: "width", size },
      price: 11,
      habit: `tag width ${size}`,
      read: expectInteger(size, 0),
      correct,
    }),
  );
  return [
    withFields(0),
    // Other code often writes the header.
    kind === "header"
      ? { ...missing, price: 5 }
      : { ...missing, price: kind === "message" ? 6.9 : 7, habit: "missing tags", shape: "tags" },
    ...widths,
    { flaw: { kind: "tag-count" }, price: 12, habit: "tag count", read: expectInteger(1, 1), correct },
    ...(known.size > 0 ? [withFields(8, { kind: "no-tag-size" }), withFields(12, { kind: "wrong-tag-size" })] : []),
  ];
}

/**
 * Lists the ways to end a struct that has no tag buffer, the right one first.
 * @param laterTags the tags that it has in later versions
 */
export function listWaysWithoutTags(isHeader: boolean, laterTags: readonly number[]): WayOptions[] {
  const read: Way["read"] = (bytes, at) => {
    if (bytes.int(at, 1) === 0) return createTake(at + 1);
    const tags = bytes.int(at, 1) <= laterTags.length ? readTags(bytes, at, new Map()) : undefined;
    if (!tags?.every(({ tag, start, end }) => laterTags.includes(tag) && end > start)) return undefined;
    const bits = tags.reduce((sum, { start, end }) => sum + KNOWN_TAG + bytes.rawBits(start, end), 0);
    return createTake(tags.at(-1)!.end, bits);
  };
  const extra: WayOptions = { flaw: { kind: "extra-tags" }, follows: "newer", read };
  return [{ read: readNothing }, isHeader ? { ...extra, price: 5 } : { ...extra, price: 9, habit: "extra tags" }];
}

/**
 * Reads the fields of a tag buffer that isn't empty. Undefined if they don't fit.
 * @param flaw a flaw of their sizes. Each value then shows where it ends
 */
export function readTags(bytes: PricedBytes, at: number, known: KnownTags, flaw?: WayFlaw): WrittenTag[] | undefined {
  const count = bytes.int(at, 1);
  if (count < 0 || count > MAX_TAGS) return undefined;
  const tags: WrittenTag[] = [];
  while (tags.length < count) {
    const previous = tags.at(-1) ?? { tag: -1, end: at + 1 };
    if (previous.end >= bytes.size) return [{ tag: previous.tag + 1, sizeAt: at, start: at, end: previous.end + 2 }];
    const [tag, sizeAt] = [bytes.uvarint(previous.end), bytes.uvarintEnd(previous.end)];
    if (tag <= previous.tag || (flaw && !known.has(tag))) return undefined;
    const start = flaw?.kind === "no-tag-size" ? sizeAt : bytes.uvarintEnd(sizeAt);
    const end = flaw
      ? new Skimmer(bytes, RIGHT_ENCODER, { steps: MAX_STEPS }).read(known.get(tag)!, start)
      : start + bytes.uvarint(sizeAt);
    if (end === undefined) return undefined;
    tags.push({ tag, sizeAt, start, end });
  }
  return tags;
}
