import { BoundedMap } from "../../../core/collections/index.ts";
import { crc32c } from "../../../core/wire/index.ts";
import { visitKeys } from "../batch-head.ts";
import type { WriteTry } from "./write-try.ts";

/** Where the records with one key went. */
export interface KeyTrail {
  records: number;
  /** The last batch that had it. */
  last: WriteTry;
  /** How often it went to another partition than before. */
  moves: number;
  /** The two batches of its last move. */
  move: [before: WriteTry, after: WriteTry] | undefined;
}

/** The keys in some batches of a topic. Only their hashes are kept. */
export interface KeySample {
  topic: string;
  records: number;
  withoutKey: number;
  withEmptyKey: number;
  trails: Map<number, KeyTrail>;
  /** How many more bytes of batches may be opened. */
  budget: number;
}

const MAX_TOPICS = 1000;
const MAX_KEYS = 50_000;
const MAX_KEYS_EACH = 2000;
const MAX_RECORDS_EACH = 100;
/** The first batches of each topic are opened, and then this share of its bytes. */
const FIRST_BYTES = 1 << 17;
const SHARE = 1 / 500;

/** Samples the keys that producers send. Only keys need decompression, so the sample is small. */
export class Keys {
  readonly all: BoundedMap<string, KeySample> = new BoundedMap(MAX_TOPICS);
  #count = 0;

  add(write: WriteTry, bytes: Uint8Array): void {
    const { partition, head } = write;
    const sample = this.all.get(partition.topic) ?? this.#addTopic(partition.topic);
    if (!sample) return;
    sample.budget += SHARE * head.size;
    if (sample.budget <= 0) return;
    sample.budget -= head.size;
    let left = MAX_RECORDS_EACH;
    const isReadable = visitKeys(bytes.subarray(0, head.size), (key) => {
      if (key && isOverwritten(key)) return false;
      sample.records++;
      if (key === null) sample.withoutKey++;
      else this.#addKey(sample, key, write);
      return --left > 0;
    });
    // A few bytes may have been inflated to the limit.
    if (!isReadable) sample.budget -= FIRST_BYTES;
  }

  #addTopic(topic: string): KeySample | undefined {
    if (this.all.isFull) return undefined;
    const counts = { records: 0, withoutKey: 0, withEmptyKey: 0 };
    return this.all.at(topic, () => ({ topic, ...counts, trails: new Map(), budget: FIRST_BYTES }));
  }

  #addKey(sample: KeySample, key: Uint8Array, write: WriteTry): void {
    const hash = crc32c(key);
    const trail = sample.trails.get(hash);
    if (key.length === 0) sample.withEmptyKey++;
    if (trail) {
      if (trail.last.partition.index !== write.partition.index) {
        trail.moves++;
        trail.move = [trail.last, write];
      }
      trail.records++;
      trail.last = write;
    } else if (sample.trails.size < MAX_KEYS_EACH && this.#count < MAX_KEYS) {
      this.#count++;
      sample.trails.set(hash, { records: 1, last: write, moves: 0, move: undefined });
    }
  }
}

/** The tap's recordings have an x for each byte of a key, unless they were made with `--records`. */
function isOverwritten(key: Uint8Array): boolean {
  return key.length > 0 && key.every((byte) => byte === 0x78);
}
