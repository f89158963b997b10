import type { Catalog } from "../../core/catalog/index.ts";
import { checkRecords } from "./check-records.ts";
import type { LogEvent } from "./log-event.ts";
import { asDamage, damageAt, type LogFile, readWhole } from "./log-file.ts";
import { isFiltering, type LogFilter, logMatcher, offsetSpanOf } from "./log-filter.ts";
import { lookUp } from "./log-index.ts";
import { readSegment } from "./read-segment.ts";
import { RecordDecoder } from "./record-decoder.ts";
import { hasZeros, isDamaged, type SegmentPiece } from "./segment-batch.ts";
import { SegmentCheck } from "./segment-check.ts";
import { Outcomes, Transactions } from "./transactions.ts";

/** Options for reading log files. */
export interface LogOptions {
  catalog: Catalog;
  filter?: LogFilter | undefined;
  showSecrets?: boolean | undefined;
  /** Whether to decode every record, and not only the headers of batches. */
  isDeep?: boolean | undefined;
  /** Whether to find the `transaction` of batches, which can take a second reading. */
  findsOutcomes?: boolean | undefined;
}

interface PartitionOptions extends LogOptions {
  /** Whether these are all segments of a folder. Their indexes are checked then, and a broker may have removed some. */
  isFolder?: boolean;
  /** Segments that follow, but aren't wanted. */
  later?: readonly LogFile[];
}

/** Reads consecutive segments of a partition. Call `loadCodecs` first. */
export function readPartition(files: readonly LogFile[], options: PartitionOptions): AsyncGenerator<LogEvent[]> {
  return new PartitionReader(files, options).read();
}

class PartitionReader {
  readonly #files: readonly LogFile[];
  readonly #options: PartitionOptions;
  readonly #filter: LogFilter;
  readonly #transactions = new Transactions();
  #outcomes: Outcomes | undefined;
  #nextOffset: bigint | undefined;

  constructor(files: readonly LogFile[], options: PartitionOptions) {
    this.#files = files;
    this.#options = options;
    this.#filter = options.filter ?? {};
  }

  async *read(): AsyncGenerator<LogEvent[]> {
    const { isFolder = false, later } = this.#options;
    const range = isFolder ? offsetSpanOf(this.#filter) : undefined;
    try {
      for (const [i, file] of this.#files.entries()) {
        const first = file.baseOffset;
        const next = this.#files[i + 1]?.baseOffset;
        if (range && ((first ?? 0n) > range.last || (next !== undefined && next <= range.first))) continue;
        if (!isFolder || file.stamp() !== undefined) yield* this.#readFile(file, i + 1 < this.#files.length);
        else {
          this.#lose();
          yield [{ kind: "note", file, note: { kind: "gone" } }];
        }
      }
    } finally {
      await this.#outcomes?.end();
    }
    const file = this.#files.at(-1);
    const { open, isFull } = this.#transactions;
    if (!file) return;
    if (isFull) yield [{ kind: "note", file, note: { kind: "many-transactions" } }];
    if (later?.length || isFiltering(this.#filter)) return;
    for (const [producerId, offset] of open)
      return yield [
        { kind: "note", file, note: { kind: "open-transaction", producerId, offset, others: open.size - 1, isFolder } },
      ];
  }

  async *#readFile(file: LogFile, isClosed: boolean): AsyncGenerator<LogEvent[]> {
    const { catalog, isFolder, isDeep, findsOutcomes, showSecrets } = this.#options;
    const decoder = new RecordDecoder(catalog, file.topic, showSecrets);
    const matcher = logMatcher(this.#filter, catalog, decoder);
    const check = new SegmentCheck(file, catalog, isClosed);
    const { events, totals } = check;
    const range = offsetSpanOf(this.#filter);
    let hasBegun = false;
    let isPast = false;
    try {
      if (isFolder && file.kind === "segment" && !isFiltering(this.#filter)) await check.loadIndexes();
      const start = range ? await seek(file, range.first, check) : 0;
      const nextOffset = start === 0 ? this.#nextOffset : undefined;
      reading: for await (const pieces of readSegment(file, { start, nextOffset, baseOffset: file.baseOffset })) {
        if (!hasBegun) events.push({ kind: "begin", file, decoder, matcher });
        hasBegun = true;
        for (const piece of pieces) {
          isPast = range !== undefined && isAfter(piece, totals.lastOffset, range.last);
          if (isPast) break reading;
          if (hasZeros(piece) && (isClosed || this.#options.later?.length)) this.#forget();
          const firstOffset = this.#follow(piece, file);
          check.add(piece, firstOffset);
          if (piece.kind !== "batch") continue;
          const { batch, bytes } = piece;
          if (findsOutcomes && firstOffset !== undefined && !batch.control)
            batch.transaction =
              this.#outcomes!.known.get(firstOffset) ?? (await this.#outcomes!.find(batch.producerId, firstOffset));
          const match = matcher.batch(batch, bytes);
          if (match === undefined) continue;
          events.push({
            kind: "batch",
            file,
            batch,
            bytes,
            filterError: typeof match === "bigint" ? undefined : match,
          });
          const error = isDeep && checkRecords(catalog, decoder, batch, bytes);
          if (error) events.push({ kind: "damage", file, error });
        }
        yield events.splice(0);
      }
      if (!isPast) check.end(this.#nextOffset);
      this.#nextOffset = totals.lastOffset === undefined ? this.#nextOffset : totals.lastOffset + 1n;
    } catch (error) {
      check.blame(asDamage(error));
      this.#lose();
    }
    // The caller decodes the last records now, so the decoder's findings come after this.
    yield events.splice(0);
    if (matcher.missesValues()) yield [{ kind: "note", file, note: { kind: "hidden-values" } }];
    if (hasBegun) yield [...findingsOf(decoder, file), { kind: "end", file, totals }];
  }

  /** Returns the first offset of a batch's transaction. */
  #follow(piece: SegmentPiece, file: LogFile): bigint | undefined {
    if (isDamaged(piece)) this.#forget();
    if (piece.kind !== "batch" || isDamaged(piece)) return undefined;
    const firstOffset = this.#transactions.add(piece.batch);
    if (firstOffset === undefined) return undefined;
    this.#outcomes ??= new Outcomes(
      [...this.#files.slice(this.#files.indexOf(file)), ...(this.#options.later ?? [])],
      piece.batch.position,
    );
    if (piece.batch.control) this.#outcomes.known.delete(firstOffset);
    return firstOffset;
  }

  #lose(): void {
    this.#nextOffset = undefined;
    this.#forget();
  }

  /** Markers may have been in bytes that can't be read. */
  #forget(): void {
    for (const firstOffset of this.#transactions.open.values()) this.#outcomes?.known.delete(firstOffset);
    this.#transactions.open.clear();
  }
}

/** Whether the search for an offset can stop. No CRC covers offsets, so two batches in a row must have reached it. */
function isAfter(piece: SegmentPiece, lastBefore: bigint | undefined, offset: bigint): boolean {
  return (
    piece.kind === "batch" && piece.batch.baseOffset > offset && (lastBefore ?? -1n) >= offset && !isDamaged(piece)
  );
}

/** Returns the position from which a segment has an offset. The index is only trusted if an intact batch is there. */
async function seek(file: LogFile, offset: bigint, check: SegmentCheck): Promise<number> {
  if (file.kind !== "segment" || file.baseOffset === undefined || offset <= file.baseOffset || !file.sibling) return 0;
  const index = await readWhole(file.sibling("index")).catch((error) => void asDamage(error));
  const start = index ? lookUp(index, offset - file.baseOffset) : 0;
  if (index && start === 0) return 0;
  if (index)
    for await (const [piece] of readSegment(file, { start })) {
      if (piece?.kind === "batch" && !isDamaged(piece) && piece.batch.baseOffset <= offset) return start;
      if (piece) break;
    }
  check.note({ kind: "unused-index" });
  return 0;
}

function* findingsOf({ topic, malformed, unknownOffset }: RecordDecoder, file: LogFile): Iterable<LogEvent> {
  if (topic && topic !== file.topic) yield { kind: "note", file, note: { kind: "assumed-topic", topic } };
  if (unknownOffset !== undefined)
    yield { kind: "note", file, note: { kind: "unknown-record", offset: unknownOffset } };
  if (!malformed) return;
  const hint = "for a newer Kafka or a fork, use --add-schemas";
  yield { kind: "damage", file, error: damageAt(`value at offset ${malformed.offset}`, malformed.reason, hint) };
}
