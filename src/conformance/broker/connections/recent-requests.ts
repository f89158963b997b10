import { type Outgoing, requestName } from "../../../live/client/index.ts";

/** Checks and kwire's own requests count their silences and crashes apart, so that an API's first check gets its turn. */
export type RequestPurpose = "check" | "preparation";

/** After this many crashes in a row, kwire stops sending a version of an API. */
const MAX_CRASHES: Readonly<Record<RequestPurpose, number>> = { check: 4, preparation: 2 };
const MAX_SUSPECTS = 20;

/** Remembers the requests that may have crashed the broker. */
export class RecentRequests {
  /** The first request of each version without a response, since the broker was last seen running. */
  readonly #unanswered = new Map<string, Outgoing>();
  readonly #crashesInRow = new Map<string, number>();
  readonly #answeredNames = new Set<string>();
  readonly #givenUp = new Map<string, "closed" | "silent">();
  #lastAnswered: Outgoing | undefined;

  get hasUnanswered(): boolean {
    return this.#unanswered.size > 0;
  }

  noteExchange(request: Outgoing, isAnswered: boolean, purpose?: RequestPurpose): void {
    const key = `${purpose} ${requestName(request)}`;
    if (isAnswered) {
      this.#lastAnswered = request;
      this.#answeredNames.add(requestName(request));
      this.#crashesInRow.delete(key);
    } else if (!this.#unanswered.has(key) && this.#unanswered.size < MAX_SUSPECTS) this.#unanswered.set(key, request);
  }

  /** The broker has survived all requests so far. */
  noteSurvival(): void {
    this.#unanswered.clear();
  }

  /** Returns the requests that the broker left without a response, and the last one that it responded to. */
  noteCrash(): { unanswered: Outgoing[]; lastAnswered: Outgoing | undefined } {
    const [firstKey] = this.#unanswered.keys();
    if (firstKey) this.#crashesInRow.set(firstKey, (this.#crashesInRow.get(firstKey) ?? 0) + 1);
    const suspects = { unanswered: [...this.#unanswered.values()], lastAnswered: this.#lastAnswered };
    this.#unanswered.clear();
    this.#lastAnswered = undefined;
    return suspects;
  }

  /** Keeps the imitated clients from sending a version of an API again, if it has never got a response. */
  giveUp(name: string, reaction: "closed" | "silent"): void {
    if (!this.#answeredNames.has(name)) this.#givenUp.set(name, reaction);
  }

  findGivenUp(name: string): "closed" | "silent" | undefined {
    return this.#givenUp.get(name);
  }

  /** Whether this version of the API has crashed the broker each time, of late. */
  keepsCrashing(request: Outgoing, purpose: RequestPurpose): boolean {
    return (this.#crashesInRow.get(`${purpose} ${requestName(request)}`) ?? 0) >= MAX_CRASHES[purpose];
  }
}
