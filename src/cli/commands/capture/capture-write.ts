import { existsSync } from "node:fs";
import { counted, grouped } from "../../../core/text/index.ts";
import { CaptureCopy } from "../../../live/record/index.ts";
import { type Blindspot, type CommandFilter, FILTERS } from "../../../traffic/analysis/index.ts";
import type { CopyNote, Exchange, TopicNames, TrafficEvent } from "../../../traffic/dissect/index.ts";
import { createRecording, type LargeOutput } from "../../io/large-output.ts";
import { BAD_INPUT } from "../../io/report.ts";
import type { Terminal } from "../../io/terminal.ts";
import { usage } from "../arguments.ts";
import type { CaptureOutput } from "./capture-output.ts";

interface WriteOptions extends CommandFilter {
  records?: boolean | undefined;
  key?: unknown;
  contains?: unknown;
}

/** These filters give what a capture on one host, or of a shorter time, would have. */
const SCOPE: readonly string[] = ["address", "since", "until"];

/**
 * Writes the exchanges into a new capture that can be handed over. CRCs stay valid, and topic IDs keep their names.
 * A compressed batch can be larger in the copy, and a filtered copy may lack the start of a fetch session.
 */
export class WriteOutput implements CaptureOutput {
  readonly needsBytes = true;
  readonly #terminal: Terminal;
  readonly #path: string;
  readonly #keepsRecords: boolean;
  readonly #file: LargeOutput;
  readonly #copy: CaptureCopy;

  /** @throws KwireError `file` if the file exists, or can't be created */
  constructor(terminal: Terminal, names: TopicNames, path: string, options: WriteOptions) {
    if (path === "-" || path === "") throw usage("capture", `--write: expected the name of a new file, got "${path}"`);
    if (/\.(?:gz|zst)$/i.test(path) && !existsSync(path))
      throw usage("capture", "--write doesn't compress. Use a name that ends in .pcapng");
    this.#terminal = terminal;
    this.#path = path;
    this.#keepsRecords = options.records === true;
    this.#file = createRecording(path);
    this.#copy = new CaptureCopy({
      names,
      keepsRecords: this.#keepsRecords,
      scope: options,
      leftOut: leftOutBy(options),
      write: (bytes) => this.#file.write(bytes),
    });
  }

  observe(event: TrafficEvent): void {
    this.#copy.observe(event);
  }

  add(exchange: Exchange): void {
    this.#copy.add(exchange);
  }

  async end(notRead: readonly Blindspot[]): Promise<void> {
    this.#copy.end();
    this.#copy.noteUnread(notRead);
    if (this.#copy.connections > 0) {
      await this.#file.finish();
      return await this.#terminal.print(this.#contents());
    }
    this.#file.discard();
    this.#terminal.exitCode = BAD_INPUT;
    this.#terminal.note(`${this.#path} wasn't written, because it would be empty.`);
  }

  #contents(): string {
    const { exchanges, connections, resizedCount, batches } = this.#copy;
    const lines = [
      `Wrote ${this.#path}: ${counted(exchanges, "exchange")} on ${counted(connections, "connection")}, ${grouped(this.#file.size)} bytes.`,
      "Overwritten: passwords, tokens, user names and bytes that can't be decoded.",
      this.#keepsRecords
        ? "Not overwritten: the keys, values and headers of all records in these exchanges."
        : "Also overwritten: keys, values and header values. Equal ones may stay equal.",
      "Still in the file: addresses, host names, times, sizes, offsets, header names,",
      "  client software, the names of topics, groups, clients and transactions,",
      "  and the texts of most errors.",
      batches.unreadCount > 0 &&
        `${grouped(batches.unreadCount)} of the batches couldn't be opened, so kwire overwrote them with x.`,
      resizedCount > 0 && `Compressing the records again changed the size of ${counted(resizedCount, "message")}.`,
    ];
    return `${lines.filter(Boolean).join("\n")}\n`;
  }
}

function leftOutBy(options: WriteOptions): CopyNote["leftOut"] {
  const used = FILTERS.filter(({ key }) => options[key] !== undefined && !SCOPE.includes(key));
  if (used.some(({ key }) => key !== "clientId") || (options.key ?? options.contains) !== undefined) return "exchanges";
  return used.length > 0 ? "clients" : undefined;
}
