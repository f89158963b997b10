import type { RealClient } from "./prepare-client.ts";

const MAX_ERRORS_LENGTH = 1500;

interface LibraryEvent {
  event: string;
  /** Which of the run's programs printed it. */
  member: number;
  partition?: number;
  offset?: string;
  committed?: boolean;
}

/** The programs that play one use with one library, and what they have printed. */
export class LibraryRun implements Disposable {
  readonly events: LibraryEvent[] = [];
  /** The last errors. */
  errors = "";
  /** Whether any of the programs has ended. */
  hasEnded = false;
  readonly #client: RealClient;
  readonly #bootstrap: string;
  readonly #stoppers: (() => void)[] = [];

  constructor(client: RealClient, bootstrap: string) {
    this.#client = client;
    this.#bootstrap = bootstrap;
  }

  startAdapter(job: object): void {
    this.#start(this.#client.adapter, JSON.stringify({ contract: 1, bootstrap: this.#bootstrap, sasl: null, ...job }));
  }

  startProgram(useName: string, args: readonly string[]): void {
    this.#start([...this.#client.program, useName, this.#bootstrap, ...args], "");
  }

  list(kind: string): LibraryEvent[] {
    return this.events.filter(({ event }) => event === kind);
  }

  noteErrors(text: string): void {
    this.errors = `${this.errors}${text}`.slice(-MAX_ERRORS_LENGTH);
  }

  [Symbol.dispose](): void {
    for (const stop of this.#stoppers) stop();
  }

  #start(command: readonly string[], input: string): void {
    const member = this.#stoppers.length;
    const stop = this.#client.launch(command, input, {
      onLine: (line) => {
        if (!line.startsWith("{")) return this.noteErrors(line);
        this.events.push({ ...JSON.parse(line), member });
        if (["error", "failed", "wrong"].includes(this.events.at(-1)!.event)) this.noteErrors(line);
      },
      onErrors: (text) => this.noteErrors(text),
      onEnd: () => {
        this.hasEnded = true;
      },
    });
    this.#stoppers.push(stop);
  }
}
