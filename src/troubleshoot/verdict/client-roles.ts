import { bodiesOf, type Exchange } from "../../traffic/dissect/index.ts";

const ONLY_PRODUCERS_AND_CONSUMERS =
  /^(?:Produce|InitProducerId|TxnOffsetCommit|\w*Heartbeat|JoinGroup|(?:Share)?Fetch)$/;
const BEFORE_FIRST_RECORD = /^(?:ApiVersions|Sasl\w+|Metadata|FindCoordinator|OffsetFetch|ListOffsets)$/;
const TOPIC_LOOKUP = "Metadata of named topics";
const MAX_TOPICS = 20_000;
const MAX_CLIENTS = 20;

/** Tells admin clients from producers and consumers, also from those that a fault stops before their first record. */
export class ClientRoles {
  hasProducerOrConsumer = false;
  /** `started` means that a producer has asked for its ID, and none has sent a write. */
  producers: "none" | "started" | "writing" = "none";
  /** The topics that Metadata requests have named, with the IDs of the first clients that did. */
  readonly lookedUp: Map<string, Set<string>> = new Map();
  #endsInOutage = false;
  /** The steps before a first record that clients have tried, and whether any try got past the faults. */
  readonly #steps = new Map<string, boolean>();

  add(stage: "request" | "exchange", exchange: Exchange): void {
    const { outcome, injected, errors } = exchange;
    const apiName = exchange.apiName ?? "";
    this.hasProducerOrConsumer ||= ONLY_PRODUCERS_AND_CONSUMERS.test(apiName);
    if (apiName === "Produce") this.producers = "writing";
    else if (apiName === "InitProducerId" && this.producers === "none") this.producers = "started";
    const topics = bodiesOf(exchange, "Metadata").request?.topics ?? [];
    for (const { name } of topics) {
      const clients =
        name && this.lookedUp.size < MAX_TOPICS ? this.lookedUp.getOrInsertComputed(name, () => new Set()) : undefined;
      if (clients && clients.size < MAX_CLIENTS) clients.add(exchange.clientId ?? "");
    }
    const hasResponse = stage === "exchange" && outcome === "response";
    if (hasResponse) this.#endsInOutage = false;
    if (this.hasProducerOrConsumer || !BEFORE_FIRST_RECORD.test(apiName)) return;
    const step = topics.length > 0 ? TOPIC_LOOKUP : apiName;
    const hasPassed = hasResponse && (injected === undefined || errors.length === 0);
    this.#steps.set(step, this.#steps.get(step) || hasPassed);
  }

  /** Notes that a broker is down. The tap repeats this call until the outage ends. */
  addOutage(): void {
    this.#endsInOutage = true;
  }

  /** Whether a fault may have kept a producer or a consumer from starting, so that it looks like an admin client. */
  get mayBeBlocked(): boolean {
    const hasLookedUp = this.#steps.has(TOPIC_LOOKUP) || this.#steps.has("FindCoordinator");
    return [...this.#steps.values()].includes(false) || (this.#endsInOutage && hasLookedUp);
  }
}
