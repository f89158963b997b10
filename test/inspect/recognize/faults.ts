import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { type Direction, defaultCatalog } from "../../../src/core/catalog/index.ts";
import { decodeFrame } from "../../../src/core/protocol/index.ts";
import { type Node, walk } from "../../../src/core/trace/index.ts";
import type { Verdict } from "../../../src/inspect/recognize/index.ts";
import { randomOf } from "../../random.ts";

/** A frame between a real client and a Kafka 4.4.0 broker, and the places in it where faults can be made. */
export interface Recorded {
  recording: string;
  direction: Direction;
  apiKey: number;
  version: number;
  hex: string;
}

/** Frames of franz-go and librdkafka, one for each version of a message. `catalog/traffic.json` has none of them. */
export function readRecorded(): Recorded[] {
  const lines = gunzipSync(readFileSync(new URL("data/frames.jsonl.gz", import.meta.url))).toString("utf8");
  return lines
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
}

/** Whether a verdict has the API and direction of a frame. APIs with the same layout are one answer. */
export function isRight({ kind, names }: Verdict, { direction, apiKey }: Recorded): boolean {
  return kind === direction && names!.includes(defaultCatalog().api(apiKey).name);
}

interface Places {
  direction: Direction;
  headerVersion: number;
  body: number;
  /** Counts and lengths of compact arrays. */
  counts: readonly number[];
  fields: readonly Node[];
}

type Random = () => number;
type Damage = (bytes: Uint8Array, places: Places, random: Random) => Uint8Array | undefined;

function spliced(bytes: Uint8Array, at: number, remove: number, insert: readonly number[] = []): Uint8Array {
  return Uint8Array.from([...bytes.subarray(0, at), ...insert, ...bytes.subarray(at + remove)]);
}

function withSize(bytes: Uint8Array, size: number, isLittleEndian = false): Uint8Array {
  const changed = bytes.slice();
  new DataView(changed.buffer).setInt32(0, size, isLittleEndian);
  return changed;
}

/** A program writes the size of what it has, or of what it should have. */
function maybeSized(bytes: Uint8Array, random: Random): Uint8Array {
  return random() < 0.5 ? withSize(bytes, bytes.length - 4) : bytes;
}

function inBody(bytes: Uint8Array, { body }: Places, random: Random, size: number): number | undefined {
  const room = bytes.length - size - body;
  return room > 0 ? body + Math.floor(random() * room) : undefined;
}

function removed(bytes: Uint8Array, places: Places, random: Random, size: number): Uint8Array | undefined {
  const at = inBody(bytes, places, random, size);
  return at === undefined ? undefined : spliced(bytes, at, size);
}

/** Faults that people make, by name. Undefined if a frame can't have one. */
export const FAULTS: Readonly<Record<string, Damage>> = {
  none: (bytes) => bytes,
  "the size counts itself": (bytes) => withSize(bytes, bytes.length),
  "the size is 0": (bytes) => withSize(bytes, 0),
  "the last byte is missing": (bytes, _, random) => maybeSized(bytes.slice(0, -1), random),
  "a 00 too many at the end": (bytes, _, random) => maybeSized(spliced(bytes, bytes.length, 0, [0]), random),
  "30 % are missing": (bytes) => (bytes.length < 24 ? undefined : bytes.slice(0, Math.floor(0.7 * bytes.length))),
  "a byte is missing inside": (bytes, places, random) => {
    const changed = removed(bytes, places, random, 1);
    return changed && maybeSized(changed, random);
  },
  "the header's tagged fields are missing, or too much": (bytes, { direction, headerVersion }) => {
    if (direction === "request") return undefined;
    const changed = headerVersion === 1 ? spliced(bytes, 8, 1) : spliced(bytes, 8, 0, [0]);
    return withSize(changed, changed.length - 4);
  },
  "a compact count without plus one": (bytes, { counts }, random) => {
    const at = counts[Math.floor(random() * counts.length)];
    return at === undefined ? undefined : spliced(bytes, at, 1, [bytes[at]! - 1]);
  },
  "two bytes are missing": (bytes, places, random) => {
    const changed = removed(bytes, places, random, 2);
    return changed && withSize(changed, changed.length - 4);
  },
  "a byte is another": (bytes, places, random) => {
    const at = inBody(bytes, places, random, 0);
    return at === undefined ? undefined : spliced(bytes, at, 1, [(bytes[at]! + 1 + Math.floor(255 * random())) & 0xff]);
  },
  "the size is little-endian": (bytes) => withSize(bytes, bytes.length - 4, true),
  "a field is missing": (bytes, { fields }, random) => {
    const field = fields.length > 1 ? fields[Math.floor(random() * fields.length)]! : undefined;
    const changed = field && spliced(bytes, field.start, field.end - field.start);
    return changed && withSize(changed, changed.length - 4);
  },
};

/** Puts each fault into each frame, at random places. */
export function damaged(
  frames: readonly Recorded[],
  seed: number,
): { frame: Recorded; fault: string; bytes: Uint8Array }[] {
  const random = randomOf(seed);
  return frames.flatMap((frame) => {
    const bytes = Uint8Array.from(Buffer.from(frame.hex, "hex"));
    const places = placesIn(frame, bytes);
    return Object.entries(FAULTS).flatMap(([fault, damage]) => {
      const changed = damage(bytes, places, random);
      return changed ? [{ frame, fault, bytes: changed }] : [];
    });
  });
}

function placesIn({ direction, apiKey, version }: Recorded, bytes: Uint8Array): Places {
  const catalog = defaultCatalog();
  const { root, headerVersion } = decodeFrame(catalog, catalog.api(apiKey), direction, version, bytes);
  const body = root.children.at(-1)!.start;
  const counts: number[] = [];
  const fields: Node[] = [];
  walk(root, (node, above) => {
    const { of, start, end, index } = node;
    const isCount = of.kind === "length" && of.typeName === "uvarint" && above.at(-1)?.of.kind === "field";
    if (isCount && bytes[start]! >= 2 && bytes[start]! < 0x80) counts.push(start);
    if (of.kind === "field" && index < 0 && start >= body && end > start) fields.push(node);
  });
  return { direction, headerVersion, body, counts, fields };
}
