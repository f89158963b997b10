import { KwireError } from "../../core/error/index.ts";
import { CaptureReader } from "../capture/index.ts";
import { loadCiphers } from "../tls/index.ts";
import { type Dissection, dissectCapture } from "./dissect-capture.ts";
import type { DissectOptions } from "./dissector.ts";
import type { Exchange, TrafficEvent } from "./exchange.ts";
import { TopicNames } from "./topic-names.ts";

/** The bytes of a file, piece by piece. */
export type Chunks = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

/** A file that can be read from any position. */
export interface SeekableFile {
  /** Returns 0 for a pipe, which is only read once. */
  size(): number;
  chunks(start: number): Chunks;
}

/** A capture file or a pipe. */
export interface CaptureFile extends SeekableFile {
  name: string;
  /** Whether it can only be read once. */
  isPipe: boolean;
}

/** Options for reading capture files. */
export interface CaptureFilesOptions extends DissectOptions {
  /** Whether to search the rest of the files if a topic ID has no name yet. That doesn't work with a pipe. */
  findsNames: boolean;
  /** Whether the topic IDs of an exchange are worth that search. By default, all are. */
  needsNames?: ((exchange: Exchange) => boolean) | undefined;
  /**
   * For a listener that waits for names itself: it returns the IDs to search for when it can't wait any longer.
   * @param share how much of the files has been read
   */
  searchesFor?: ((share: number) => readonly string[] | undefined) | undefined;
  /** Gets the reason why a file, or the rest of it, can't be read. The other files are still read. */
  onError: (error: KwireError, file: CaptureFile) => void;
}

/** A search for names only ends early while all searches together have read less than this share of the files. */
const CHEAP_SHARE = 1 / 8;
/** The first packet of a file is looked for in pieces of this size. */
const PEEK_BYTES = 4096;

/**
 * Reads capture files as one stream of events, in the order of their first packets.
 *
 * Many messages only have the ID of a topic, and its name may come minutes later. At the first ID without a name, the
 * events pause while the rest is searched for names. Then reading starts again, and the events go on where they paused.
 */
export class CaptureFiles {
  /** The counts of what has been read. */
  dissection: Dissection;
  readonly #files: readonly CaptureFile[];
  readonly #options: CaptureFilesOptions;
  readonly #names: TopicNames;
  readonly #failed = new Set<CaptureFile>();
  #maySearch: boolean;
  /** The IDs that the current search is for. */
  #wanted: readonly string[] | undefined;
  #share = 0;
  #eventCount = 0;
  #deliveredCount = 0;

  constructor(files: readonly CaptureFile[], options: CaptureFilesOptions) {
    this.#files = files;
    this.#options = options;
    this.#names = options.names ?? new TopicNames();
    this.#maySearch = options.findsNames;
    this.dissection = this.#begin();
  }

  /** Whether an ID can still get a name that applies to earlier exchanges. */
  get expectsNames(): boolean {
    return this.#maySearch;
  }

  /** Reads the files. It yields after each chunk and each file, so that you can pass output on, or stop. */
  async *read(): AsyncGenerator<void, void> {
    // A pcapng file can bring its keys at any place.
    await loadCiphers();
    const files = await inOrder(this.#files);
    const total = files.reduce((sum, file) => sum + file.size(), 0);
    let budget = CHEAP_SHARE * total;
    if (files.some((file) => file.isPipe)) this.#maySearch = false;
    for (; ; this.dissection = this.#begin()) {
      let endedEarly = false;
      for await (const size of this.#push(files)) {
        yield;
        budget -= size;
        this.#share += size / total;
        endedEarly = budget > 0 && this.#wanted?.every((id) => this.#names.find(id)) === true;
        if (endedEarly) break;
      }
      if (!this.#wanted) return;
      this.#maySearch = endedEarly;
    }
  }

  #begin(): Dissection {
    this.#wanted = undefined;
    this.#share = 0;
    this.#eventCount = 0;
    return dissectCapture({ ...this.#options, names: this.#names, onEvent: (event) => this.#onEvent(event) });
  }

  async *#push(files: readonly CaptureFile[]): AsyncGenerator<number, void> {
    const { capture } = this.dissection;
    for (const file of files) {
      let error: KwireError | undefined;
      try {
        for await (const chunk of file.chunks(0)) {
          capture.push(chunk);
          yield chunk.length;
          if (capture.hasFailed) break;
        }
      } catch (thrown) {
        // Other errors come from the listener.
        if (!(thrown instanceof KwireError && thrown.location === file.name)) throw thrown;
        error = thrown;
      }
      const inside = capture.endFile(file.size());
      error ??= inside;
      if (error && !this.#wanted && !this.#failed.has(file)) {
        this.#failed.add(file);
        this.#options.onError(error, file);
      }
      yield 0;
    }
    capture.end();
    yield 0;
  }

  #onEvent(event: TrafficEvent): void {
    if (this.#wanted || ++this.#eventCount <= this.#deliveredCount) return;
    if (this.#maySearch && "exchange" in event) this.#wanted = this.#wantedAt(event.exchange);
    if (this.#wanted) {
      this.dissection.dissector.wantsOnlyNames = true;
      return;
    }
    this.#deliveredCount++;
    this.#options.onEvent(event);
  }

  #wantedAt(exchange: Exchange): readonly string[] | undefined {
    const { needsNames, searchesFor } = this.#options;
    const { unnamedTopics } = exchange;
    return unnamedTopics.length > 0 && (needsNames?.(exchange) ?? true) ? unnamedTopics : searchesFor?.(this.#share);
  }
}

/** tcpdump's -W overwrites the first file, and shells sort 10 before 2. A file without a time stays after the one before it. */
async function inOrder(files: readonly CaptureFile[]): Promise<readonly CaptureFile[]> {
  if (files.length === 1) return files;
  const starts = new Map<CaptureFile, number>();
  let start = 0;
  for (const file of files) {
    if (!file.isPipe) start = (await startOf(file)) || start;
    starts.set(file, start);
  }
  return files.toSorted((a, b) => starts.get(a)! - starts.get(b)!);
}

async function startOf(file: CaptureFile): Promise<number> {
  const capture = new CaptureReader(() => ({ data() {}, gap() {}, end() {} }));
  try {
    for await (const chunk of file.chunks(0))
      for (let at = 0; at < chunk.length; at += PEEK_BYTES) {
        capture.push(chunk.subarray(at, at + PEEK_BYTES));
        if (capture.counts.packets > 0 || capture.hasFailed) return capture.counts.start;
      }
  } catch (error) {
    // Reading the file reports it.
    if (!(error instanceof KwireError)) throw error;
  }
  capture.endFile();
  return capture.counts.start;
}
