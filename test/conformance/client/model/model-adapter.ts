// An adapter for a small, correct client. It runs in the test's process and in virtual time, so a check takes milliseconds.
import { vi } from "vitest";
import { CheckRun } from "../../../../src/conformance/client/check-run.ts";
import { AdapterProcess, checkLine, type LineReader } from "../../../../src/conformance/shared/adapter-process.ts";
import { inVirtualTime } from "../../cluster/virtual-time.ts";
import { Consumer } from "./consumer.ts";
import { type Job, Library } from "./library.ts";
import { Producer } from "./producer.ts";

const LACKING = ["sasl-plain", "snappy", "lz4", "zstd"];
const HOUR_MS = 3_600_000;

/** Takes the place of an adapter's process. The words of its command are its quirks, and the features that it lacks. */
class ModelAdapter {
  exitCode: number | undefined;
  badOutput: string | undefined;
  onStderr = (_: string): void => {};
  readonly #words: readonly string[];
  readonly #onLine: LineReader;
  readonly #libraries: readonly Library[];
  readonly #stderr: string[] = [];
  #library: Library | undefined;

  constructor(words: readonly string[], onLine: LineReader, libraries: readonly Library[]) {
    this.#words = words;
    this.#onLine = onLine;
    this.#libraries = libraries;
  }

  sendJob(sent: Job): void {
    const job = structuredClone(sent);
    const library = this.#libraries[Math.floor(Number(job.bootstrap.split(":").at(-1)) / 10) - 1]!;
    const print = (event: object): void => {
      if (!library.has("no-flush")) this.badOutput ??= checkLine(JSON.stringify(event), this.#onLine);
    };
    this.#library = Object.assign(library, { job, print, quirks: this.#words });
    const feature = job.needs.find((name) => LACKING.includes(name) || this.#words.includes(`no-${name}`));
    if (this.#words.includes("bad-line")) print({ event: "hello" });
    else if (feature) print({ event: "absent", feature });
    else
      new (job.action === "produce" ? Producer : Consumer)(library).run().catch(({ message }: Error) => {
        if (!library.has("crashes")) print({ event: "error", message });
        this.#stderr.push(`Error: ${message}`);
        this.onStderr(`Error: ${message}\n`);
        this.exitCode = 1;
      });
  }

  readStderr(): string[] {
    return this.#stderr;
  }

  kill(): void {
    if (this.#library) this.#library.isKilled = true;
  }
}

/** Runs code in virtual time, with the model in place of each adapter. */
export async function withModelAdapter<Result>(run: () => Promise<Result>): Promise<Result> {
  const libraries: Library[] = [];
  const spies = [
    vi.spyOn(CheckRun, "serveCluster").mockImplementation(async (cluster, { onCall }) => {
      // The port tells an adapter which cluster it has.
      const firstPort = 10 * libraries.push(Object.assign(new Library(cluster), { onCall }));
      for (const [index, node] of cluster.nodes.entries()) node.port = firstPort + index;
      return { bootstrap: `127.0.0.1:${firstPort}`, close() {} };
    }),
    vi
      .spyOn(AdapterProcess, "start")
      .mockImplementation(
        async (words, onLine) => new ModelAdapter(words, onLine, libraries) as unknown as AdapterProcess,
      ),
  ];
  try {
    return await inVirtualTime(run, HOUR_MS);
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}
