import { KwireError } from "../../core/error/index.ts";
import { type ProcessGroup, startGroup } from "../../live/process/index.ts";
import { drainPipes, OutputTail, shortenLine } from "./output-tail.ts";

/** The longest line that an adapter may print. */
export const MAX_LINE_LENGTH: number = 2 << 20;
const KEPT_STDERR_LENGTH = 8000;

/** Gets each object that an adapter prints, and returns what is wrong with it, if anything. */
export type LineReader = (line: object, text: string) => string | undefined;

/** An adapter doesn't keep its contract, so its results say nothing about its library. */
export class AdapterError extends KwireError {
  /** The last lines of its standard error. */
  readonly stderr: readonly string[];

  constructor(reason: string, checkId: string, stderr: readonly string[]) {
    super(reason, { code: "invalid-value", location: checkId });
    this.stderr = stderr;
  }
}

/** A running adapter: a program that reads and prints lines of JSON. */
export class AdapterProcess {
  /** Set once it has ended, and all its lines are read. */
  exitCode: number | undefined;
  /** What was wrong with its output. No line is read after that. */
  badOutput: string | undefined;
  /** Whether `badOutput` is about a line's length. */
  hasLongLine = false;
  /** Called when `exitCode` or `badOutput` is set. */
  onStop: () => void = () => {};
  /** Gets its standard error, piece by piece. */
  onStderr: (text: string) => void = () => {};
  readonly #group: ProcessGroup;
  readonly #ended: Promise<void>;
  readonly #stderr = new OutputTail(KEPT_STDERR_LENGTH);

  /**
   * Starts an adapter.
   * @throws KwireError `file` if the program can't be started
   */
  static async start(command: readonly string[], onLine: LineReader): Promise<AdapterProcess> {
    return new AdapterProcess(await startGroup(command, {}, { stdio: "pipe" }), onLine);
  }

  private constructor(group: ProcessGroup, onLine: LineReader) {
    this.#group = group;
    const { stdin, stdout, stderr } = group.pipes;
    // An adapter may exit without reading its input.
    stdin!.on("error", () => {});
    stderr!.setEncoding("utf8").on("data", (text: string) => {
      this.onStderr(text);
      this.#stderr.add(text);
    });
    let unfinished = "";
    const read = (text: string): void => {
      const lines = (unfinished + text).split("\n");
      unfinished = lines.pop()!;
      for (const line of lines) this.badOutput ??= checkLine(line.trim(), onLine);
      if (unfinished.length > MAX_LINE_LENGTH && !this.badOutput) {
        this.hasLongLine = true;
        this.badOutput = "the adapter printed a line of more than 2 MB";
      }
      if (!this.badOutput) return;
      stdout!.destroy();
      this.onStop();
    };
    stdout!
      .setEncoding("utf8")
      .on("data", read)
      .on("end", () => read("\n"));
    this.#ended = group.exitCode.then(async (exitCode) => {
      await drainPipes([stdout!, stderr!]);
      for (const pipe of [stdin, stdout, stderr]) pipe!.destroy();
      this.exitCode = exitCode;
      this.onStop();
    });
  }

  /** Writes its whole input. */
  sendJob(job: object): void {
    this.#group.pipes.stdin!.end(`${JSON.stringify(job)}\n`);
  }

  /** Writes a part of its input. */
  sendLines(lines: readonly object[]): void {
    this.#group.pipes.stdin!.write(lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
  }

  /** Returns the end of its standard error. */
  readStderr(): string[] {
    return this.#stderr.listLines();
  }

  /** Kills it with the processes that it has started. */
  async kill(): Promise<void> {
    this.#group.pipes.stdout!.destroy();
    if (this.#group.isRunning()) this.#group.signal("SIGKILL");
    await this.#ended;
  }
}

/** Hands a line to its reader. Returns what is wrong with the line, if anything. */
export function checkLine(text: string, onLine: LineReader): string | undefined {
  if (text === "") return undefined;
  const line = parseObject(text);
  if (!line)
    return `expected a line of JSON from the adapter, got ${JSON.stringify(shortenLine(text))}. Print logs to standard error`;
  const problem = onLine(line, text);
  return problem && `${problem}. The adapter printed ${shortenLine(text)}`;
}

/** Returns undefined unless the text is a JSON object. */
export function parseObject(text: string): object | undefined {
  try {
    return text.startsWith("{") ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}
