import { Readable, Writable } from "node:stream";
import { setFlagsFromString } from "node:v8";
import { limitHeap } from "../../src/cli/io/limit-heap.ts";
import { Terminal } from "../../src/cli/io/terminal.ts";
import { run } from "../../src/cli/run.ts";

// The command's heap limit would slow down every later test file in this process.
// Only the first call of `limitHeap` sets it. So make that call here, and then restore V8's defaults.
limitHeap();
setFlagsFromString("--semi-space-growth-factor=2 --heap-growing-percent=0");

/** What a run of the command came to. */
export interface Run {
  stdout: string;
  stderr: string;
  code: number | null;
}

/** A stream that keeps what it gets. */
class Sink extends Writable {
  readonly #chunks: Buffer[] = [];
  readonly isTTY: boolean;
  columns?: number;

  constructor(isTTY: boolean) {
    super({ decodeStrings: true });
    this.isTTY = isTTY;
  }

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.#chunks.push(Buffer.from(chunk));
    done();
  }

  get bytes(): Buffer {
    return Buffer.concat(this.#chunks);
  }
}

/** Options of a run. */
export interface RunOptions {
  /** Whether its outputs are terminals with colours. */
  isTTY?: boolean;
  columns?: number;
  /** Whether the input comes from a terminal. */
  isTyped?: boolean;
}

/** Runs `kwire` in this process. */
export async function kwire(
  args: readonly string[],
  input: string | Uint8Array | Readable = "",
  options: RunOptions = {},
): Promise<Run> {
  const { stdout, stderr, code } = await kwireBytes(args, input, options);
  return { stdout: stdout.toString(), stderr, code };
}

/** As {@link kwire}, with the bytes of standard output. */
export async function kwireBytes(
  args: readonly string[],
  input: string | Uint8Array | Readable = "",
  { isTTY = false, columns, isTyped }: RunOptions = {},
): Promise<{ stdout: Buffer; stderr: string; code: number }> {
  const [stdout, stderr] = [new Sink(isTTY), new Sink(isTTY)];
  if (columns) stdout.columns = stderr.columns = columns;
  const stdin =
    input instanceof Readable ? input : Readable.from(input.length === 0 ? [] : [Buffer.from(input as string)]);
  if (isTyped) Object.assign(stdin, { isTTY: true });
  const code = await run(args, new Terminal({ stdin, stdout, stderr, colours: true }));
  return { stdout: stdout.bytes, stderr: stderr.bytes.toString(), code };
}
