import { errorCodes } from "../../../../src/core/messages/index.ts";
import { type BatchContent, batchBytes } from "../batches.ts";
import type { Cluster } from "./cluster.ts";
import { endFact, type Fact, type Identity } from "./facts.ts";
import type { Group } from "./group.ts";
import type { Log } from "./log.ts";

/** How a producer is set up. */
export interface ProducerOptions extends Identity {
  kind: "acks=0" | "acks=1" | "acks=all" | "idempotent" | "transactional";
  /** Differs between producers. */
  id: number;
  usesIds: boolean;
  /** Whether a retry gets new timestamps, as in kafkajs. */
  restamps: boolean;
  /** Whether all its records are equal. */
  isRepetitive: boolean;
  /** The share of requests that time out. */
  timeouts: number;
  /** The group whose offsets it commits in its transactions. */
  group: Group | undefined;
}

/** A producer that retries each batch until it is confirmed. */
export class Producer {
  busyUntil = 0;
  readonly #cluster: Cluster;
  readonly #options: ProducerOptions;
  #leaders: Map<Log, number> | undefined;
  /** By the name of the partition. */
  readonly #unsent = new Map<string, BatchContent>();
  readonly #sequences = new Map<string, number>();
  readonly #inTransaction = new Set<Log>();
  #batches = 0;

  constructor(cluster: Cluster, options: ProducerOptions) {
    this.#cluster = cluster;
    this.#options = options;
  }

  act(): void {
    const { dice } = this.#cluster;
    if (!this.#leaders || dice.chance(0.02)) this.#leaders = this.#cluster.describe(this.#options);
    if (this.#inTransaction.size > 0 && this.#unsent.size === 0 && dice.chance(0.3)) return this.#endTransaction();
    const known = [...this.#leaders];
    const [first, broker] = known.find(([{ name }]) => this.#unsent.has(name)) ?? dice.pick(known);
    const logs = known.flatMap(([log, leader]) =>
      log === first || (leader === broker && dice.chance(0.3)) ? log : [],
    );
    this.#produce(logs, broker);
  }

  #produce(logs: readonly Log[], broker: number): void {
    const { dice, network } = this.#cluster;
    const { kind, id, usesIds, timeouts } = this.#options;
    const acks = kind === "acks=0" ? 0 : kind === "acks=1" ? 1 : -1;
    const timeout = acks !== 0 && dice.chance(timeouts) ? dice.pick(["late", "silent"] as const) : undefined;
    const facts: Fact[] = [];
    const entries = logs.map((log) => {
      const content = this.#batchFor(log);
      const result = this.#store(log, broker, content, facts);
      if (acks === 0) facts.push({ kind: "acks0", log, count: content.length });
      if (acks === 0 || (result.errorCode === 0 && !timeout)) this.#unsent.delete(log.name);
      if (result.errorCode !== 0) this.#leaders = undefined;
      const topic = usesIds ? { topicId: log.topic.id } : { name: log.topic.name };
      return {
        request: { ...topic, partitionData: [{ index: log.index, records: batchBytes(0, content) }] },
        response: { ...topic, partitionResponses: [{ index: log.index, ...result }] },
      };
    });
    const transactionalId = kind === "transactional" ? `tx-${id}` : null;
    const { end } = network.ask(this.#options, broker, {
      api: "Produce",
      version: usesIds ? 13 : id % 2 === 0 ? 7 : 9,
      request: { transactionalId, acks, timeoutMs: 1000, topicData: entries.map(({ request }) => request) },
      response: acks === 0 ? undefined : { responses: entries.map(({ response }) => response) },
      facts: acks === 0 ? facts.filter((fact) => fact.kind === "acks0") : facts,
      timeout,
    });
    // It can send the next request before the response, or retry just before a late one.
    this.busyUntil = timeout ? end - 90 : this.#leaders && dice.chance(0.5) ? network.now : end;
  }

  #batchFor({ name }: Log): BatchContent {
    const { dice, network } = this.#cluster;
    const { kind, id, restamps, isRepetitive } = this.#options;
    const timestamp = 1.7e12 + network.now;
    const unsent = this.#unsent.get(name);
    if (unsent) return restamps ? { ...unsent, timestamp } : unsent;
    const length = isRepetitive ? 2 : dice.between(1, 6);
    const sequence = this.#sequences.get(name) ?? 0;
    const batch = {
      length,
      timestamp,
      value: 1e6 * id + (isRepetitive ? 0 : this.#batches++),
      isTransactional: kind === "transactional",
      ...(!kind.startsWith("acks") && { producerId: id, sequence }),
    };
    this.#sequences.set(name, sequence + length);
    this.#unsent.set(name, batch);
    return batch;
  }

  /** Does the broker's part. */
  #store(known: Log, broker: number, content: BatchContent, facts: Fact[]): { errorCode: number; baseOffset: bigint } {
    const { dice, network } = this.#cluster;
    const { kind, usesIds, timeouts } = this.#options;
    const log = this.#cluster.current(known);
    const zombie = log.cuts.at(-1)?.zombie;
    if (usesIds && log !== known) return { errorCode: errorCodes.UNKNOWN_TOPIC_ID, baseOffset: -1n };
    const isZombie = zombie?.broker === broker && network.now < zombie.until;
    if (log.leader !== broker && !isZombie) return { errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER, baseOffset: -1n };
    const isLeader = log.leader === broker;
    const batch = isLeader ? log.append(content) : log.appendToZombie(content);
    if (kind === "transactional") this.#inTransaction.add(log);
    if (kind !== "acks=0" && kind !== "acks=1") {
      if (!isLeader || dice.chance(timeouts)) return { errorCode: errorCodes.REQUEST_TIMED_OUT, baseOffset: -1n };
      log.watermark = log.end;
    }
    facts.push({ kind: "stored", log, batch });
    facts.push(endFact(log, batch.offset + batch.length, log.cuts.length - Number(!isLeader)));
    return { errorCode: 0, baseOffset: BigInt(batch.offset) };
  }

  #endTransaction(): void {
    const { dice, network, brokers } = this.#cluster;
    const { id, group } = this.#options;
    const committed = dice.chance(0.7);
    const transactionalId = `tx-${id}`;
    const facts = group?.commitInTransaction(this.#options, transactionalId, committed) ?? [];
    const question = { request: { transactionalId, producerId: BigInt(id), committed }, response: {}, facts };
    network.now = network.ask(this.#options, brokers[id % brokers.length]!, {
      api: "EndTxn",
      version: 3,
      ...question,
    }).end;
    for (const log of this.#inTransaction)
      log.append({ length: 1, producerId: id, marker: committed ? "commit" : "abort" });
    this.#inTransaction.clear();
  }
}
