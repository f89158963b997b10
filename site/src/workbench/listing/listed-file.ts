import { loadCodecs } from "kafka-wire/internal/compression";
import { many } from "../../lib/many.ts";
import { captureSource } from "./capture-source.ts";
import type { Entry, EntryMessage, Listing, OpenSource, Source } from "./listing.ts";
import { segmentSource } from "./segment-source.ts";

/** Bounds for the memory that a file takes. */
export interface Limits {
  entries: number;
  keptBytes: number;
}

const CHUNK_BYTES = 4 << 20;

/** A capture or a segment of any size. It keeps some messages in memory, and reads the file again for the others. */
export class ListedFile {
  readonly #file: File;
  readonly #limits: Limits;
  readonly #progress: (share: number) => void;
  #open: OpenSource = captureSource;
  /** Messages by the number of their entry, the lowest first. */
  readonly #kept = new Map<number, EntryMessage[]>();

  constructor(
    file: File,
    progress: (share: number) => void,
    limits: Limits = { entries: 200_000, keptBytes: 128 << 20 },
  ) {
    this.#file = file;
    this.#progress = progress;
    this.#limits = limits;
  }

  /** Reads the whole file. Returns undefined if it's neither a capture nor a segment. */
  async list(): Promise<Listing | undefined> {
    // Compressed messages of magic 0 and 1 have no count in their header.
    await loadCodecs();
    for (const open of [captureSource, segmentSource]) {
      this.#open = open;
      const entries: Entry[] = [];
      const keep = this.#keepAround(1);
      let hasMore = false;
      const source = await this.#read((entry, messages) => {
        hasMore = entries.length === this.#limits.entries;
        if (!hasMore) entries.push(entry);
        keep(entry, messages);
        return !hasMore;
      });
      const listing = source.list(entries);
      if (!listing) continue;
      const command = listing.kind === "capture" ? "kwire capture" : "kwire log";
      if (hasMore)
        listing.warnings.push(
          `The list ends after ${many(entries.length, "row")}. To read the whole file, run \`${command}\`.`,
        );
      return listing;
    }
    return undefined;
  }

  /** Returns the messages of an entry. Wait for one call to end before you make the next. */
  async messagesOf(number: number): Promise<EntryMessage[]> {
    if (!this.#kept.has(number)) await this.#read(this.#keepAround(number));
    return this.#kept.get(number)!;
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
  async #read(found: (entry: Entry, messages: EntryMessage[]) => boolean): Promise<Source> {
    const file = this.#file;
    let needsMore = true;
    const source = this.#open(file.name, (entry, messages) => {
      needsMore &&= found(entry, messages);
      return needsMore;
    });
    for (let at = 0; at < file.size && needsMore; at += CHUNK_BYTES) {
      if (at > 0) this.#progress(at / file.size);
      if (!source.push(new Uint8Array(await file.slice(at, at + CHUNK_BYTES).arrayBuffer()))) break;
    }
    if (needsMore) source.end();
    return source;
  }
}

/** The objects around a message take memory too. */
function sizeOf(messages: readonly EntryMessage[]): number {
  return messages.reduce((sum, { bytes }) => sum + bytes.length + 200, 0);
}
