import { amountOf } from "../../../../src/core/text/index.ts";
import { countPlaces, MAX_LISTED_PLACES } from "../../../../src/traffic/analysis/index.ts";
import { loadAvailableCodecs } from "./available-codecs.ts";
import { captureSource } from "./capture-source.ts";
import { FileSecrets } from "./file-secrets.ts";
import type { Entry, EntryMessage, Listing, ListingInput, Source, SumUp } from "./listing.ts";
import { segmentSource } from "./segment-source.ts";

/** Bounds for the memory that a file takes. */
export interface Limits {
  entries: number;
  /** The partitions of all exchanges together. */
  places: number;
  keptBytes: number;
}

export const LIMITS: Limits = { entries: 200_000, places: MAX_LISTED_PLACES, keptBytes: 128 << 20 };

const CHUNK_BYTES = 4 << 20;

/** A capture or a segment of any size. It keeps some messages in memory, and reads the file again for the others. */
export class ListedFile {
  /** TLS secrets, in the format of a key log. Set them before you list the file. */
  keylog: string | undefined;
  readonly #file: File;
  readonly #limits: Limits;
  readonly #progress: (share: number) => void;
  #source: Source = captureSource;
  readonly #secrets = new FileSecrets();
  /** Messages by the number of their entry, the lowest first. */
  readonly #kept = new Map<number, EntryMessage[]>();

  constructor(file: File, progress: (share: number) => void, limits: Limits = LIMITS) {
    this.#file = file;
    this.#progress = progress;
    this.#limits = limits;
  }

  /** Reads the whole file. Returns undefined if it's neither a capture nor a segment. */
  async list(): Promise<Listing | undefined> {
    // Compressed messages of magic 0 and 1 have no count in their header, and the diagnosis samples keys.
    const missingCodecs = await loadAvailableCodecs();
    for (const source of [captureSource, segmentSource]) {
      this.#source = source;
      const entries: Entry[] = [];
      const keep = this.#keepAround(1);
      let hasMore = false;
      let placeCount = 0;
      const sumUp = await this.#read((entry, messages) => {
        placeCount += countPlaces(entry.row?.places ?? []);
        hasMore = entries.length === this.#limits.entries || placeCount > this.#limits.places;
        if (!hasMore) entries.push(entry);
        this.#secrets.add(entry, messages);
        keep(entry, messages);
        return !hasMore;
      });
      const listing = sumUp?.(entries);
      if (!listing) continue;
      const command = listing.kind === "capture" ? "kwire capture" : "kwire log";
      listing.isPartial = hasMore;
      if (hasMore)
        listing.warnings.push(
          `The list ends after ${amountOf(entries.length, "row")}. To read the whole file, run \`${command}\`.`,
        );
      if (missingCodecs.length > 0)
        listing.warnings.push(
          `Records with ${missingCodecs.join(" or ")} can't be read, because the code for that didn't load. Reload the page to try again.`,
        );
      return listing;
    }
    return undefined;
  }

  /**
   * Returns the messages of an entry, by default without their secrets. No bytes reach the page in another way.
   * Wait for one call to end before you make the next.
   */
  async messagesOf(number: number, showSecrets = false): Promise<EntryMessage[]> {
    if (!this.#kept.has(number)) await this.#read(this.#keepAround(number));
    return this.#secrets.hide(number, this.#kept.get(number)!, showSecrets);
  }

  /** Returns a function that keeps the messages before and after an entry, and returns false when memory is full. */
  #keepAround(wanted: number): (entry: Entry, messages: EntryMessage[]) => boolean {
    const { keptBytes } = this.#limits;
    const kept = this.#kept;
    kept.clear();
    let size = 0;
    let oldest = 1;
    return ({ number }, messages) => {
      if (number > wanted && size >= keptBytes) return false;
      kept.set(number, messages);
      size += sizeOf(messages);
      for (; number < wanted && size > keptBytes / 2; kept.delete(oldest++)) size -= sizeOf(kept.get(oldest)!);
      return true;
    };
  }

  /** Reads the file until `found` returns false. */
  #read(found: (entry: Entry, messages: EntryMessage[]) => boolean): Promise<SumUp | undefined> {
    const file = this.#file;
    const progress = this.#progress;
    const reading: ListingInput = {
      name: file.name,
      keylog: this.keylog,
      hasEnough: false,
      size: () => file.size,
      async *chunks(start) {
        for (let at = start; at < file.size && !reading.hasEnough; at += CHUNK_BYTES) {
          if (at > start) progress(at / file.size);
          yield new Uint8Array(await file.slice(at, at + CHUNK_BYTES).arrayBuffer());
        }
      },
      found(entry, messages) {
        reading.hasEnough ||= !found(entry, messages);
      },
    };
    return this.#source(reading);
  }
}

/** The objects around a message take memory too. */
function sizeOf(messages: readonly EntryMessage[]): number {
  return messages.reduce((sum, { bytes }) => sum + bytes.length + 200, 0);
}
