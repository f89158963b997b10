import type { Filter } from "../../traffic/analysis/index.ts";
import { keptName, type RequestSender } from "./sender.ts";

const MAX_COUNTERS = 10_000;
/** A client that takes a new ID after each failure must get through in the end. */
const MAX_HIT_CLIENTS = 5;

/** What a rule has counted for one client and one topic or group. */
export interface ClientCounter {
  matches: number;
  hits: number;
  /** All counters of the topic or group share it. */
  readonly subject: { hitClients: number };
}

/** A rule's counters for each client and topic. A test and its service often have the same client ID. */
export class ClientCounters {
  readonly #filter: Filter;
  readonly #subjects = new Map<string, { hitClients: number; byClient: Map<string, ClientCounter> }>();
  #size = 0;

  constructor(filter: Filter) {
    this.#filter = filter;
  }

  /** Returns a counter for each group of a request, or else for each topic. Beyond the limits, a client has none. */
  of({ clientId, transactionalId, topics, groups }: RequestSender): ClientCounter[] {
    const [kind, all] = groups.length > 0 ? (["group", groups] as const) : (["topic", topics] as const);
    const names = new Set(all.filter((name) => this.#filter[kind]?.includes(name) ?? true));
    const client = JSON.stringify([clientId, transactionalId].map(keptName));
    return (names.size > 0 ? [...names] : [""])
      .flatMap((name) => this.#counterOf(`${kind} ${keptName(name)}`, client) ?? [])
      .filter(({ hits, subject }) => hits > 0 || subject.hitClients < MAX_HIT_CLIENTS);
  }

  countHit(counter: ClientCounter): void {
    if (counter.hits++ === 0) counter.subject.hitClients++;
  }

  #counterOf(name: string, client: string): ClientCounter | undefined {
    const subject = this.#subjects.get(name) ?? { hitClients: 0, byClient: new Map<string, ClientCounter>() };
    if (!subject.byClient.has(client) && subject.hitClients < MAX_HIT_CLIENTS && this.#size < MAX_COUNTERS) {
      subject.byClient.set(client, { matches: 0, hits: 0, subject });
      this.#subjects.set(name, subject);
      this.#size++;
    }
    return subject.byClient.get(client);
  }
}
