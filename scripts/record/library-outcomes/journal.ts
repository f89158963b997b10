import { appendFileSync, mkdirSync, readFileSync } from "node:fs";
import { dirname } from "node:path";

/** Results by key, in a file with one line for each. */
export class Journal<Entry> {
  readonly #file: string;
  readonly #entries: Map<string, Entry>;

  constructor(file: string) {
    this.#file = file;
    mkdirSync(dirname(file), { recursive: true });
    const lines = readFileSync(file, { encoding: "utf8", flag: "a+" }).split("\n").slice(0, -1);
    this.#entries = new Map(lines.map((line) => JSON.parse(line)));
  }

  get(key: string): Entry | undefined {
    return this.#entries.get(key);
  }

  /** Replaces any earlier entry with this key. */
  set(key: string, entry: Entry): void {
    this.#entries.set(key, entry);
    appendFileSync(this.#file, `${JSON.stringify([key, entry])}\n`);
  }
}
