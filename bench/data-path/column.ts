// A column is a process. It reads a line "OPERATION SET COMPRESSION MILLISECONDS", repeats that task for so long and at
// least once, and prints "COUNT CPU_NANOSECONDS RESULT". The operations are:
//   produce  encodes a request. The result is its size.
//   save     also writes its body to `produced.bin`. Java doesn't have it.
//   verify   makes Java compare that file with the set. It exits if they differ.
//   fetch    reads `fetch-SET-COMPRESSION.bin`, which Java writes at its first fetch. The result is the checksum.
// An operation that ends in `:text` or `:json` uses that form of the records.
import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";

/** Starts Java. It keeps its compiler threads, because a thread that ends would take its CPU time with it. */
export const JVM: string[] = [
  "java",
  "-Xms256m",
  "-Xmx256m",
  "-XX:+UseSerialGC",
  "-XX:-UseDynamicNumberOfCompilerThreads",
];

interface Outcome {
  count: number;
  cpuNanos: number;
  result: number;
}

/** A library that waits for tasks in its own process. */
export class Column {
  readonly name: string;
  protected readonly child: ChildProcessWithoutNullStreams;
  readonly #lines: AsyncIterator<string>;
  readonly #errors: Promise<string>;

  constructor(name: string, [command, ...args]: string[], folder: string) {
    this.name = name;
    this.child = spawn(command!, args, { cwd: folder });
    this.#lines = createInterface({ input: this.child.stdout })[Symbol.asyncIterator]();
    this.#errors = text(this.child.stderr);
  }

  async run(task: string, ms = 0): Promise<Outcome> {
    this.child.stdin.write(`${task} ${ms}\n`);
    const { done, value } = await this.#lines.next();
    if (done) throw new Error(`${this.name} failed in "${task}":\n${await this.#errors}`);
    const [count, cpuNanos, result] = value.split(" ").map(Number);
    return { count: count!, cpuNanos: cpuNanos!, result: result! };
  }

  /** Returns the CPU time of a task in ns. It runs for about `ms` of CPU time, however busy the machine is. */
  async time(task: string, ms: number): Promise<number> {
    let count = 0;
    let cpuNanos = 0;
    while (cpuNanos < 0.8 * ms * 1e6) {
      const outcome = await this.run(task, ms);
      count += outcome.count;
      cpuNanos += outcome.cpuNanos;
    }
    return cpuNanos / count;
  }

  stop(): void {
    this.child.stdin.end();
  }
}

/** Java's CPU clock has steps of 10 ms, so this column asks Linux's scheduler where it can. */
export class JavaColumn extends Column {
  override async run(task: string, ms = 0): Promise<Outcome> {
    const before = this.#readCpuNanos();
    const outcome = await super.run(task, ms);
    const cpuNanos = this.#readCpuNanos() - before;
    return cpuNanos > 0 ? { ...outcome, cpuNanos } : outcome;
  }

  #readCpuNanos(): number {
    const threads = `/proc/${this.child.pid}/task`;
    try {
      const statistics = readdirSync(threads).map((id) => readFileSync(`${threads}/${id}/schedstat`, "utf8"));
      return statistics.reduce((sum, line) => sum + Number.parseInt(line, 10), 0);
    } catch {
      return Number.NaN;
    }
  }
}
