import { ShortMap } from "../collections/index.ts";
import type { SentRequest } from "./pieces.ts";

/** Limits memory if responses are missing. Clients never have that many requests in flight. */
const MAX_PENDING = 100_000;

/** Requests without a response yet. */
export class PendingRequests {
  readonly #byId = new ShortMap<number, SentRequest[]>();
  #count = 0;

  get count(): number {
    return this.#count;
  }

  /** Finds the request that a response belongs to. Brokers respond in order, so of several with this ID it is the oldest. */
  find(correlationId: number): SentRequest | undefined {
    return this.#byId.get(correlationId)?.[0];
  }

  /** The request that was added first. */
  get oldest(): SentRequest | undefined {
    return this.#byId.first?.[0];
  }

  /** Adds a request. If there are too many, the oldest is removed. */
  add(request: SentRequest): void {
    if (this.#count === MAX_PENDING) this.remove(this.oldest!);
    const others = this.#byId.get(request.correlationId);
    if (others) others.push(request);
    else this.#byId.add(request.correlationId, [request]);
    this.#count++;
  }

  /** Removes a request, if it is the oldest or the newest with its correlation ID. */
  remove(request: SentRequest): void {
    const { correlationId } = request;
    const requests = this.#byId.get(correlationId);
    // A response removes the oldest one. A proxy that drops a request removes the newest.
    if (requests?.[0] === request) {
      if (requests.length === 1) this.#byId.delete(correlationId);
      else requests.shift();
    } else if (requests?.at(-1) === request) requests.pop();
    else return;
    this.#count--;
  }
}
