import type { Catalog } from "../../../core/catalog/index.ts";
import { formatJson } from "../../../core/codec/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import type { PayloadSchemas } from "../../../core/payload/index.ts";
import { decodeRecords, METADATA_TOPIC } from "../../../core/protocol/index.ts";
import { counted } from "../../../core/text/index.ts";
import { faultsIn } from "../../../core/trace/index.ts";
import { treeTextLines } from "../../../inspect/render/index.ts";
import {
  isDamaged,
  isFiltering,
  type LogEvent,
  type LogFilter,
  type LogNote,
  mayHaveBatches,
  noteText,
  type LogOptions as ReadOptions,
  RecordDecoder,
  RecoveryPoints,
  readFile,
  readFolder,
  recordsError,
} from "../../../traffic/log/index.ts";
import { STANDARD_INPUT } from "../../io/input.ts";
import { limitHeapFor } from "../../io/limit-heap.ts";
import type { OutputBuffer } from "../../io/output-buffer.ts";
import { BAD_INPUT, report } from "../../io/report.ts";
import type { Terminal } from "../../io/terminal.ts";
import { wrap } from "../../io/wrap.ts";
import { type BatchOutput, batchLines, batchRows, type SegmentExporter, type ShownSegment } from "./log-batches.ts";
import { isFolder, logFile, segmentsNextTo, walk } from "./log-paths.ts";
import { entryText, totalsText } from "./log-text.ts";

/** The options of `kwire log`. */
export interface LogFlags extends LogFilter {
  records?: boolean;
  deep?: boolean;
  ndjson?: boolean;
  exporter?: SegmentExporter | undefined;
  tree?: bigint;
  showSecrets?: boolean;
}

/** A folder can have thousands of these notes, so only the first of each kind is printed, at the end. */
const ROUTINE: readonly LogNote["kind"][] = [
  "gone",
  "skipped",
  "remote-index",
  "unfinished-index",
  "unusual-index",
  "hidden-values",
];

/** The result of a folder comes first, unless it would hold back more lines, or wait for more bytes, than this. */
const MAX_HELD_LINES = 10_000;
const MAX_HELD_BYTES = 2 ** 30;

/** Prints log files and folders. An error in one file doesn't hide the others. */
export class LogPrinter {
  readonly #terminal: Terminal;
  readonly #options: LogFlags;
  readonly #schemas: PayloadSchemas;
  readonly #reading: ReadOptions;
  readonly #isFiltering: boolean;
  readonly #out: OutputBuffer;
  readonly #damaged = new Set<string>();
  readonly #routine = new Map<string, { text: string; others: number }>();
  readonly #recoveryPoints = new RecoveryPoints();
  #isFolder = false;
  #output: BatchOutput | undefined;
  #batches = 0;
  #emptySegments = 0;
  /** The output that waits for the result of a folder. */
  #held: { writes: (() => void)[]; readBytes: number } | undefined;

  constructor(terminal: Terminal, catalog: Catalog, schemas: PayloadSchemas, options: LogFlags) {
    const { tree, deep, showSecrets } = options;
    const filter = tree === undefined ? options : { offset: [{ first: tree, last: tree }] };
    this.#terminal = terminal;
    this.#options = options;
    this.#schemas = schemas;
    this.#isFiltering = isFiltering(filter);
    this.#reading = { catalog, filter, showSecrets, isDeep: deep };
    this.#out = terminal.buffered();
  }

  /** Whether the output for these paths is batches or entries, and not the result of a check. */
  isListing(paths: readonly string[]): boolean {
    const { deep, exporter, tree, records, ndjson } = this.#options;
    if (deep || exporter || tree !== undefined) return false;
    return records || ndjson || this.#isFiltering || !paths.some(isFolder);
  }

  /** Prints a file, or the segments of a folder. The folder's other files are only checked. */
  async print(path: string): Promise<void> {
    const { tree } = this.#options;
    this.#isFolder = isFolder(path);
    this.#reading.findsOutcomes = this.#showsBatches && tree === undefined;
    this.#damaged.clear();
    this.#routine.clear();
    this.#emptySegments = 0;
    this.#held = this.#showsBatches ? undefined : { writes: [], readBytes: 0 };
    try {
      if (this.#isFolder) return await this.#printFolder(path);
      const file = logFile(this.#terminal, path);
      const hasEntries = !mayHaveBatches(file.kind);
      if (hasEntries && !this.#options.ndjson && file.stamp() !== undefined) this.#out.text(`${path}\n`);
      await this.#printEvents(readFile(file, hasEntries ? [] : segmentsNextTo(this.#terminal, file), this.#reading));
    } catch (error) {
      this.#report(path, error);
    } finally {
      this.#release();
    }
  }

  /** @throws KwireError `invalid-value` if `--tree` found no batch */
  end(): void {
    const { tree } = this.#options;
    if (tree !== undefined && this.#batches === 0)
      throw new KwireError(`no batch has offset ${tree}`, { code: "invalid-value" });
    if (tree !== undefined || !this.#isFiltering) return;
    const matches = ["No batch matches", "1 batch matches"][this.#batches] ?? `${this.#batches} batches match`;
    this.#terminal.note(`${matches} the filters. To check all files, run without filters.`);
  }

  get #showsBatches(): boolean {
    const { records, ndjson, exporter } = this.#options;
    return !this.#isFolder || this.#isFiltering || Boolean(records || ndjson || exporter);
  }

  async #printFolder(path: string): Promise<void> {
    let count = 0;
    for (const folder of walk(this.#terminal, path))
      if ("error" in folder) this.#report(folder.path, folder.error);
      else {
        count += folder.files.filter(({ kind }) => kind !== undefined).length;
        await this.#printEvents(readFolder(folder, this.#reading, this.#recoveryPoints));
      }
    if (count === 0 && this.#damaged.size === 0)
      throw new KwireError("no Kafka log files in this folder", {
        code: "file",
        location: path,
        hint: "pass a folder from the broker's log.dirs",
      });
    const list = Array.from(this.#damaged, (file) => `\n  ${file}`).join("");
    const result = `${path}: ${counted(count, "file")}, ${this.#damaged.size} with errors${list}`;
    const isResultFirst = this.#held !== undefined;
    if (isResultFirst) this.#out.text(this.#wrap(`${result}\n\n`));
    this.#release();
    for (const { text, others } of this.#routine.values())
      this.#terminal.note(others === 0 ? text : `${text} The same goes for ${counted(others, "other file")}.`);
    if (this.#isFiltering) return;
    if (this.#emptySegments > 0) this.#terminal.note(`Not listed: ${counted(this.#emptySegments, "empty segment")}.`);
    const { deep, records, exporter } = this.#options;
    if (!deep && !records && !exporter)
      this.#terminal.note("Records were checked by their CRCs. --deep also decodes each one.");
    if (this.#showsBatches) this.#terminal.note(result);
    else if (!isResultFirst) this.#out.text(this.#wrap(`${result}\n`));
  }

  /** Writes now, or after the result of the folder. */
  #write(write: () => void, readBytes = 0): void {
    if (!this.#held) return this.#release([write]);
    this.#held.writes.push(write);
    this.#held.readBytes += readBytes;
    if (this.#held.writes.length > MAX_HELD_LINES || this.#held.readBytes > MAX_HELD_BYTES) this.#release();
  }

  #release(writes = this.#held?.writes ?? []): void {
    this.#held = undefined;
    for (const write of writes) {
      this.#out.flush();
      write();
    }
    this.#out.flush();
  }

  async #printEvents(source: AsyncIterable<LogEvent[]>): Promise<void> {
    for await (const events of source)
      for (const event of events)
        try {
          if (event.kind === "end") await this.#output?.end?.();
          if (event.kind === "begin") this.#output = this.#outputFor(event);
          else this.#printEvent(event);
        } catch (error) {
          this.#output = undefined;
          this.#report(event.file.name, error);
        }
    this.#out.flush();
  }

  #printEvent(event: Exclude<LogEvent, ShownSegment>): void {
    const path = event.file.name;
    if (event.kind === "batch") {
      this.#batches++;
      if (isDamaged(event)) this.#fail(path);
      const reason = this.#output?.add(event.batch, event.bytes) ?? event.filterError?.reason;
      // --deep reports it itself.
      if (reason !== undefined && !this.#options.deep) this.#report(path, recordsError(event.batch, reason));
    } else if (event.kind === "entry") {
      const { entry } = event;
      this.#out.text(this.#options.ndjson ? `${formatJson({ file: path, ...entry })}\n` : this.#wrap(entryText(entry)));
    } else if (event.kind === "damage") {
      this.#report(path, event.error);
      if (event.file.isPipe && event.unreadBytes !== undefined)
        this.#terminal.note(
          `The rest of ${path === "-" ? STANDARD_INPUT : path} wasn't read. Pass a file to find the batches after damage.`,
        );
    } else if (event.kind === "note") this.#note(path, event.note);
    else {
      const { totals } = event;
      if (totals.hasDamagedBatch) this.#fail(path);
      this.#out.flush();
      const isEmpty = totals.batches === 0 && !this.#damaged.has(path);
      if (isEmpty && this.#isFolder) this.#emptySegments++;
      else if (!this.#showsBatches)
        this.#write(() => this.#out.text(this.#wrap(`${path}: ${totalsText(totals)}\n`)), totals.bytes);
      else if (!this.#isFiltering) this.#terminal.note(`${path}: ${totalsText(totals)}`);
      else if (totals.hasDamagedBatch) this.#terminal.note(`${path}, in the part that was read: ${totalsText(totals)}`);
    }
  }

  #note(path: string, note: LogNote): void {
    const known = this.#routine.get(note.kind);
    if (known) return void known.others++;
    const text = `${path}: ${noteText(note)}`;
    if (this.#isFolder && ROUTINE.includes(note.kind)) return void this.#routine.set(note.kind, { text, others: 0 });
    this.#write(() => this.#terminal.note(text));
  }

  #report(path: string, error: unknown): void {
    if (!(error instanceof KwireError) || error.code === "usage") throw error;
    const hasPath = error.location?.startsWith(path === "-" ? STANDARD_INPUT : path);
    this.#fail(path);
    const located = error.location
      ? error
      : new KwireError(error.reason, { code: error.code, hint: error.hint, location: path });
    this.#write(() => report(this.#terminal, located, error.location && !hasPath ? path : undefined));
  }

  #fail(path: string): void {
    this.#damaged.add(path);
    this.#terminal.exitCode = BAD_INPUT;
  }

  #wrap(text: string): string {
    return wrap(text, this.#terminal.columns);
  }

  /** Returns undefined if a line with the totals is all that is printed. */
  #outputFor(segment: ShownSegment): BatchOutput | undefined {
    const { records, ndjson, exporter, tree, showSecrets } = this.#options;
    const { catalog } = this.#reading;
    const { name, topic } = segment.file;
    if (!this.#showsBatches) return undefined;
    if (exporter) return exporter.open(segment);
    if (tree !== undefined)
      return {
        add: ({ position }, bytes) => {
          limitHeapFor(bytes);
          const { lines, error } = batchTree(catalog, topic, bytes, this.#schemas, showSecrets);
          this.#out.text(`${name}, batch at position ${position}\n`);
          for (const line of lines) this.#out.text(this.#wrap(line));
          this.#out.text("\n");
          return error;
        },
      };
    const schemas = records ? this.#schemas : undefined;
    if (ndjson) return batchLines(this.#out, catalog, segment, schemas);
    const title = this.#isFolder && this.#isFiltering ? `${name}\n` : "";
    return batchRows(this.#out, this.#terminal.columns, catalog, segment, schemas, title);
  }
}

/** Describes every byte of a batch of a topic, unless that would show what `--records` hides. */
function batchTree(
  catalog: Catalog,
  topic: string | undefined,
  bytes: Uint8Array,
  payloads: PayloadSchemas,
  showSecrets = false,
): { lines: Iterable<string>; error: string | undefined } {
  const { nodes, batches, error } = decodeRecords(catalog, bytes, 0, bytes.length, { payloads }, topic);
  const decoder = new RecordDecoder(catalog, topic);
  const decoded = (batches[0]?.records ?? []).flatMap((record) => decoder.decode(record) ?? []);
  // Of Kafka's own records, only metadata has no key.
  const isMetadata = topic === METADATA_TOPIC || decoded.some(({ key }) => key === null);
  const isUnsure = error !== undefined || decoder.unknownOffset !== undefined || faultsIn(nodes[0]!).length > 0;
  const isHidden = isMetadata && !showSecrets && (isUnsure || decoder.hasHidden);
  if (isHidden)
    return { lines: ["This batch may contain secrets. Add --show-secrets to see it."], error: error?.reason };
  return { lines: treeTextLines(nodes[0]!, { catalog }), error: error?.reason };
}
