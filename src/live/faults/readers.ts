import type { StructValue } from "../../core/layout/index.ts";
import { keptName, type RequestSender } from "./sender.ts";
import { entriesAt } from "./split-entries.ts";

const MAX_READERS = 10_000;

/** The clients that have got records since a rule with `working` was added. */
export class WorkingReaders {
  readonly #clientIds = new Set<string>();

  /** Whether `learn` must see the responses of a client. */
  awaits(clientId: string): boolean {
    return this.#clientIds.size < MAX_READERS && !this.#clientIds.has(keptName(clientId));
  }

  /** Takes a Fetch or ShareFetch response. */
  learn(clientId: string, response: StructValue): void {
    const partitions = entriesAt(response, "responses").flatMap((topic) => entriesAt(topic, "partitions"));
    if (partitions.some(({ records }) => (records as Uint8Array | null)?.length))
      this.#clientIds.add(keptName(clientId));
  }

  /** A consumer must have got records itself. Nothing ties a producer to its consumer, so any will do for it. */
  isWorking({ clientId, transactionalId, groups }: RequestSender): boolean {
    const isConsumer = groups.length > 0 && !transactionalId;
    return isConsumer ? this.#clientIds.has(keptName(clientId)) : this.#clientIds.size > 0;
  }
}
