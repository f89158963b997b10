import { dirname } from "node:path";
import { defaultCatalog } from "../../../core/catalog/index.ts";
import { formatJson } from "../../../core/codec/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { counted } from "../../../inspect/render/index.ts";
import type { SeekableFile } from "../../../traffic/dissect/index.ts";
import { type IndexEntry, readEntries, readSegment, recordDecoder, SegmentTotals } from "../../../traffic/log/index.ts";
import { expectKind } from "../../io/file-kind.ts";
import { readFile, STANDARD_INPUT } from "../../io/input.ts";
import type { OutputBuffer } from "../../io/output-buffer.ts";
import { readChunks, sizeOfInput } from "../../io/read-chunks.ts";
import { BAD_INPUT, report } from "../../io/report.ts";
import type { Terminal } from "../../io/terminal.ts";
import { wrap } from "../../io/wrap.ts";
import { checkIndex } from "./check-index.ts";
import { type BatchOutput, batchLines, batchRows } from "./log-batches.ts";
import { recordTable, tableName } from "./log-parquet.ts";
import { type LogFile, logFilesIn } from "./log-paths.ts";
import { totalsText } from "./log-text.ts";
import { batchTree } from "./log-tree.ts";

/** The options of `kwire log`. */
export interface LogOptions {
  records?: boolean;
  ndjson?: boolean;
  parquet?: string;
  tree?: bigint;
  showSecrets?: boolean;
}

/** Prints log files and folders. An error in one file doesn't hide the others. */
export class LogPrinter {
  readonly #terminal: Terminal;
  readonly #options: LogOptions;
  readonly #out: OutputBuffer;
  readonly #damaged = new Set<string>();
  readonly #tables = new Set<string>();
  /** For each folder, the offset that its next segment should begin with. */
  readonly #nextOffsets = new Map<string, bigint>();
  #hasTree = false;

  constructor(terminal: Terminal, options: LogOptions) {
    this.#terminal = terminal;
    this.#options = options;
    this.#out = terminal.buffered();
  }

  /** Prints a file, or the segments of a folder. The folder's other files are only checked. */
  print(path: string): Promise<void> {
    this.#damaged.clear();
    this.#nextOffsets.clear();
    return this.#attempt(path, async () => {
      const files = logFilesIn(path);
      for (const file of files)
        await this.#attempt(file.path, () =>
          (file.kind ?? "segment") === "segment" ? this.#printSegment(file) : this.#printEntries(file),
        );
      if (!files[0]!.isInFolder) return;
      const list = Array.from(this.#damaged, (file) => `\n  ${file}`).join("");
      this.#terminal.note(`${path}: ${counted(files.length, "file")}, ${this.#damaged.size} with errors${list}`);
    });
  }

  /** @throws KwireError `invalid-value` if `--tree` found no batch */
  end(): void {
    const { tree } = this.#options;
    if (tree !== undefined && !this.#hasTree)
      throw new KwireError(`no batch has offset ${tree}`, { code: "invalid-value" });
  }

  async #attempt(path: string, print: () => Promise<void> | void): Promise<void> {
    try {
      await print();
      this.#out.flush();
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      this.#report(path, error);
    }
  }

  #wrap(text: string): string {
    return wrap(text, this.#terminal.columns);
  }

  #report(path: string, error: KwireError): void {
    this.#out.flush();
    this.#damaged.add(path);
    report(this.#terminal, error, error.location?.startsWith(path === "-" ? STANDARD_INPUT : path) ? undefined : path);
  }

  #printEntries(file: LogFile): void {
    const { path, isInFolder } = file;
    const { ndjson } = this.#options;
    // An index of a full segment has 10 MB by default.
    const entries = readEntries(file, readFile(path, 1 << 26));
    if (isInFolder && path.endsWith(".index")) return checkIndex(path, entries as Iterable<IndexEntry>);
    if (!ndjson && !isInFolder) this.#out.text(`${path}\n`);
    for (const entry of entries)
      if (!isInFolder)
        this.#out.text(`${ndjson ? formatJson({ file: path, ...entry }) : this.#wrap(entryText(entry))}\n`);
  }

  async #printSegment(file: LogFile): Promise<void> {
    const { path } = file;
    const output = this.#outputFor(file);
    const totals = new SegmentTotals();
    // Each KRaft snapshot begins at offset 0.
    const log = path.endsWith(".log") ? dirname(path) : path;
    const segment: SeekableFile = {
      size: () => sizeOfInput(path),
      chunks: (start) => this.#chunksOf(path, start),
    };
    try {
      for await (const pieces of readSegment(segment, this.#nextOffsets.get(log)))
        for (const piece of pieces) {
          totals.add(piece);
          if (piece.kind === "damage") this.#report(path, piece.error);
          if (piece.kind === "damage" && path === "-")
            this.#terminal.note(
              "The rest of standard input wasn't read. Pass a file to find the batches after damage.",
            );
          if (piece.kind !== "batch") continue;
          const reason = output?.add(piece.batch, piece.bytes);
          if (reason === undefined) continue;
          const location = `batch at position ${piece.batch.position}`;
          this.#report(
            path,
            new KwireError(reason, { code: "malformed", location, hint: "its remaining records weren't read" }),
          );
        }
    } finally {
      output?.end?.();
    }
    if (totals.lastOffset !== undefined) this.#nextOffsets.set(log, totals.lastOffset + 1n);
    if (totals.hasDamagedBatch) {
      this.#damaged.add(path);
      this.#terminal.exitCode = BAD_INPUT;
    }
    this.#out.flush();
    if (output) this.#terminal.note(`${path}: ${totalsText(totals)}`);
    else this.#out.text(this.#wrap(`${path}: ${totalsText(totals)}\n`));
  }

  async *#chunksOf(path: string, start: number): AsyncIterable<Uint8Array> {
    let isFirst = start === 0;
    for await (const chunk of readChunks(this.#terminal, path, "a log segment", start)) {
      if (isFirst) expectKind(chunk, path, ["segment"]);
      isFirst = false;
      yield chunk;
    }
  }

  /** Returns undefined if a line with the totals is all that is printed. */
  #outputFor(file: LogFile): BatchOutput | undefined {
    const { records, ndjson, parquet, tree, showSecrets } = this.#options;
    if (tree !== undefined) return this.#treeOutput(file, tree);
    const catalog = defaultCatalog();
    const decode = recordDecoder(catalog, file.topic, showSecrets);
    if (ndjson) return batchLines(this.#out, catalog, file.path, records ? decode : undefined);
    if (parquet === undefined)
      return file.isInFolder && !records
        ? undefined
        : batchRows(this.#out, this.#terminal.columns, catalog, records ? decode : undefined);
    const name = tableName(file);
    if (this.#tables.has(name))
      throw new KwireError(`another segment was already written to ${name}.parquet`, {
        code: "file",
        hint: "use a --parquet folder for each broker",
      });
    this.#tables.add(name);
    return recordTable(parquet, catalog, file, decode);
  }

  #treeOutput({ path, topic }: LogFile, offset: bigint): BatchOutput {
    return {
      add: ({ baseOffset, lastOffset, position }, bytes) => {
        if (offset < baseOffset || offset > lastOffset) return undefined;
        const { text, error } = batchTree(defaultCatalog(), topic, bytes, this.#options.showSecrets);
        this.#out.text(`${path}, batch at position ${position}\n${this.#wrap(text)}`);
        this.#hasTree = true;
        return error;
      },
    };
  }
}

function entryText(entry: object): string {
  const words = Object.entries(entry).map(
    ([name, value]) => `${name} ${typeof value === "string" ? value : formatJson(value)}`,
  );
  return `  ${words.join(", ")}`;
}
