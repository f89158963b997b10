import type { ExpectedMessage } from "../../../src/inspect/edit/index.ts";
import type { Answer, Question } from "./recognition-worker.ts";

/** Recognizes one input at a time in a worker. The next input ends the search for the one before it. */
export class Recognizer {
  #worker: Worker | undefined;
  #isBusy = false;

  /** Loads the worker, so that the first answer comes sooner. */
  prepare(): void {
    if (this.#worker) return;
    this.#worker = new Worker(new URL("./recognition-worker.ts", import.meta.url), { type: "module" });
    // If it doesn't load, the first question tries again.
    this.#worker.onerror = () => {
      this.#worker = undefined;
    };
  }

  /** Ends the search. */
  stop(): void {
    if (!this.#isBusy) return;
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#isBusy = false;
  }

  /** Calls back once, unless another search starts first. */
  ask(input: string | Uint8Array, expected: ExpectedMessage, answered: (answer: Answer) => void): void {
    this.stop();
    this.prepare();
    const worker = this.#worker!;
    const done = (answer: Answer): void => {
      this.#isBusy = false;
      answered(answer);
    };
    worker.onmessage = ({ data }: MessageEvent<Answer>) => done(data);
    worker.onerror = () => {
      worker.terminate();
      this.#worker = undefined;
      done({ error: "The input could not be examined. Reload the page and try again." });
    };
    this.#isBusy = true;
    worker.postMessage({ input, expected } satisfies Question);
  }
}
