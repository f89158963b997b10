import type { Readable } from "node:stream";
import { KwireError } from "../../core/error/index.ts";
import { OutputBuffer } from "./output-buffer.ts";
import type { OutputStream } from "./output-stream.ts";
import { QueuedOutput } from "./queued-output.ts";
import { style, toPrintable } from "./style.ts";
import { wrap } from "./wrap.ts";

/** When kwire says that it waits for a silent pipe, and when it gives up. */
const PIPE_WAIT_MS = { note: 2000, limit: 30_000 };

/** Shorter files are read too quickly to show progress. */
const LONG_FILE = 1 << 26;

/** The streams that a run of the command reads and writes. */
export interface Streams {
  readonly stdin: Readable & { isTTY?: boolean; fd?: number };
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  /** Whether outputs that are terminals get colours. */
  readonly colours: boolean;
}

/** Input, output and exit code of one run of the command. */
export class Terminal {
  /** The exit code of the run. */
  exitCode = 0;
  /** Why a message may be unknown in this run. */
  unknownMessageHint: string | undefined;
  /** What to do in this run about a version from a newer Kafka. */
  newerVersionHint: string | undefined;
  /** Whether the input says that bytes are left out. No fix is offered then. */
  hasShortenedInput = false;
  /** Set if this run may end as soon as its output is closed. */
  listing: { hasFoundError: () => boolean } | undefined;
  #percent = 0;
  #hasRows = false;
  readonly #streams: Streams;

  constructor(streams: Streams) {
    this.#streams = streams;
  }

  /** The width of the terminal; undefined if standard output is a pipe or a file. */
  get columns(): number | undefined {
    return this.#streams.stdout.columns;
  }

  /**
   * Lets this run end as soon as its output is closed. A run with a verdict, or with files to write, must not call this.
   * @param hasFoundError for errors that aren't in {@link exitCode} yet
   */
  beginListing(hasFoundError: () => boolean = () => false): void {
    this.listing = { hasFoundError };
  }

  /** Writes to standard output and waits until that is done. Bytes are written as they are. */
  write(content: string | Uint8Array): Promise<void> {
    const { stdout } = this.#streams;
    const output = typeof content === "string" ? this.#printable(content, stdout) : content;
    return new Promise((resolve, reject) => {
      stdout.write(output, (error) => (error ? reject(error) : resolve()));
    });
  }

  /** Writes text for people, wrapped to the terminal. Use {@link write} for JSON, hex and code. */
  print(text: string): Promise<void> {
    return this.write(wrap(text, this.columns));
  }

  /** Returns a buffer for long output. Flush it before you write anything else. */
  buffered(): OutputBuffer {
    const { stdout, colours } = this.#streams;
    const isTerminal = stdout.isTTY === true;
    const write = (bytes: Uint8Array): void => {
      this.#hasRows = isTerminal;
      stdout.write(isTerminal ? Buffer.from(bytes) : bytes);
    };
    return new OutputBuffer(write, colours && isTerminal);
  }

  /** Returns a terminal that never waits for its readers, and the queues of its outputs. Bound what you write to them. */
  queued(
    onError: (error: NodeJS.ErrnoException) => void,
  ): { terminal: Terminal } & Record<"stdout" | "stderr", QueuedOutput> {
    const streams = this.#streams;
    const stdout = new QueuedOutput(streams.stdout, onError);
    const stderr = new QueuedOutput(streams.stderr, () => {});
    const terminal = new Terminal(Object.create(streams, { stdout: { value: stdout }, stderr: { value: stderr } }));
    return { terminal, stdout, stderr };
  }

  /** Writes a value as JSON. */
  writeJson(value: unknown): Promise<void> {
    return this.write(`${JSON.stringify(value, null, 2)}\n`);
  }

  /** Writes a line to standard error. */
  note(line: string): void {
    const { stderr } = this.#streams;
    stderr.write(`${this.#printable(wrap(line, stderr.columns), stderr)}\n`);
  }

  /** Shows how much of a long file is read, until output appears on the same terminal. */
  showProgress(done: number, total: number): void {
    const { stderr } = this.#streams;
    if (!stderr.isTTY || this.#hasRows || total < LONG_FILE) return;
    const percent = Math.floor((100 * done) / total);
    if (percent === this.#percent) return;
    this.#percent = percent;
    stderr.write(done < total ? `${percent} %\r` : "     \r");
  }

  /** Shows a line that the next one replaces; an empty one removes it. Returns false if that needs a terminal. */
  showStatus(line: string): boolean {
    const { stderr } = this.#streams;
    const width = (stderr.columns || 80) - 1;
    if (stderr.isTTY) stderr.write(`${toPrintable(line, false).slice(0, width).padEnd(width)}\r`);
    return stderr.isTTY === true;
  }

  /** Writes a line to standard error, if that is a terminal. */
  noteOnScreen(line: string): void {
    if (this.#streams.stderr.isTTY) this.note(line);
  }

  /** Writes a warning to standard error. */
  warn(text: string): void {
    this.note(`${style("yellow", "warning")}: ${text}`);
  }

  /** Says once why a message may be unknown, if there is such a reason. */
  hintAtUnknownMessage(): void {
    if (this.unknownMessageHint) this.note(this.unknownMessageHint);
    this.unknownMessageHint = undefined;
  }

  /** Says once how to read a version from a newer Kafka, if this command can. */
  hintAtNewerVersion(): void {
    if (this.newerVersionHint) this.note(this.newerVersionHint);
    this.newerVersionHint = undefined;
  }

  #printable(text: string, output: OutputStream): string {
    return toPrintable(text, this.#streams.colours && output.isTTY === true);
  }

  /** Standard input, piece by piece. On a terminal, prints what it waits for. */
  chunks(what: string): Readable {
    const { stdin } = this.#streams;
    if (this.isInteractive) this.note(`Waiting for ${what} on standard input (end with Ctrl-D) …`);
    return stdin;
  }

  /** The file descriptor of standard input, if it has one. */
  get inputDescriptor(): number | undefined {
    return this.#streams.stdin.fd;
  }

  /** Whether a person can see a question, and answer it. */
  get canAsk(): boolean {
    return this.isInteractive && this.#streams.stderr.isTTY === true;
  }

  /** Asks a question on standard error, and returns the next line of standard input. At its end, that is empty. */
  async ask(question: string): Promise<string> {
    const { stdin, stderr } = this.#streams;
    const { createInterface } = await import("node:readline");
    stderr.write(this.#printable(question, stderr));
    const lines = createInterface({ input: stdin, terminal: false });
    const { value } = await lines[Symbol.asyncIterator]().next();
    lines.close();
    if (value === undefined) stderr.write("\n");
    return value ?? "";
  }

  /** Whether standard input is a terminal. */
  get isInteractive(): boolean {
    return this.#streams.stdin.isTTY === true;
  }

  /**
   * Whether standard input is a pipe or a file. It waits for the first byte, or for the end.
   * @throws KwireError `usage` if the pipe stays silent, as it does if the calling program has only left it open
   */
  async hasPipedInput(): Promise<boolean> {
    const { stdin } = this.#streams;
    if (this.isInteractive) return false;
    const timers: NodeJS.Timeout[] = [];
    const isSilent = await new Promise<boolean>((resolve, reject) => {
      const sayWhy = (): void => this.note("Waiting for JSON on standard input. If you have none, add </dev/null");
      timers.push(setTimeout(sayWhy, PIPE_WAIT_MS.note), setTimeout(resolve, PIPE_WAIT_MS.limit, true));
      stdin.once("error", reject);
      // This event also occurs at the end of input.
      stdin.once("readable", () => resolve(false));
    }).finally(() => timers.forEach(clearTimeout));
    if (!isSilent) return true;
    stdin.destroy();
    throw new KwireError(`kwire did nothing, because standard input was silent for ${PIPE_WAIT_MS.limit / 1000} s`, {
      code: "usage",
      hint: "to wait without a limit, give - as the file. If you have no JSON, add </dev/null or close standard input",
    });
  }
}
