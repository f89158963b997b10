import { errorCodes } from "../../../../src/core/messages/index.ts";
import { batchBytes } from "../batches.ts";
import type { Cluster } from "./cluster.ts";
import { endFact, type Fact, type Identity } from "./facts.ts";
import { type Log, offsetsOf } from "./log.ts";

/** How a consumer is set up. */
export interface ConsumerOptions extends Identity {
  group: string | undefined;
  usesIds: boolean;
  hasSessions: boolean;
  isReadCommitted: boolean;
  /** The shares of its turns in which it seeks, and in which a Fetch times out. */
  seeks: number;
  timeouts: number;
}

/** What a broker remembers of a partition in a fetch session. */
type Session = Map<Log, { offset: number; shown: string }>;

/** A consumer that fetches the partitions that it is given. */
export class Consumer {
  busyUntil = 0;
  readonly options: ConsumerOptions;
  /** The next offset, by the name of the partition. */
  positions = new Map<string, number>();
  readonly #cluster: Cluster;
  #leaders: Map<Log, number> | undefined;
  /** By connection. */
  readonly #sessions = new Map<object, Session>();

  constructor(cluster: Cluster, options: ConsumerOptions) {
    this.#cluster = cluster;
    this.options = options;
  }

  act(): void {
    const { dice } = this.#cluster;
    if (!this.#leaders || dice.chance(0.02)) this.#leaders = this.#cluster.describe(this.options);
    const own = [...this.#leaders].filter(([{ name }]) => this.positions.has(name));
    if (own.length === 0) return;
    const [log, broker] = dice.pick(own);
    if (dice.chance(this.options.seeks)) this.positions.set(log.name, dice.between(0, log.watermark));
    this.#fetch(
      own.flatMap(([other, leader]) => (leader === broker ? other : [])),
      broker,
    );
  }

  #fetch(logs: readonly Log[], broker: number): void {
    const { dice, network } = this.#cluster;
    const { usesIds, hasSessions, isReadCommitted, timeouts } = this.options;
    const connection = network.connectionOf(this.options, broker);
    const before = hasSessions ? this.#sessions.get(connection) : undefined;
    const session: Session = new Map();
    const timeout = dice.chance(timeouts) ? dice.pick(["late", "silent"] as const) : undefined;
    const topicOf = ({ topic }: Log): object => (usesIds ? { topicId: topic.id } : { topic: topic.name });
    const [topics, responses, facts]: [object[], object[], Fact[]] = [[], [], []];
    for (const log of logs) {
      const offset = this.positions.get(log.name)!;
      const { entry, position, shown, own } = this.#read(log, broker, offset);
      if (before?.get(log)?.offset !== offset)
        topics.push({ ...topicOf(log), partitions: [{ partition: log.index, fetchOffset: BigInt(offset) }] });
      if (before?.get(log)?.shown !== shown || position !== offset || shown === "error") {
        responses.push({ ...topicOf(log), partitions: [{ partitionIndex: log.index, ...entry }] });
        for (const fact of own) facts.push(fact);
      }
      session.set(log, { offset, shown });
      if (!timeout) this.positions.set(log.name, position);
    }
    const forgotten = [...(before?.keys() ?? [])].filter((log) => !session.has(log));
    const request = {
      maxWaitMs: 500,
      isolationLevel: Number(isReadCommitted),
      sessionId: before ? 1 : 0,
      sessionEpoch: before ? 1 : hasSessions ? 0 : -1,
      topics,
      forgottenTopicsData: forgotten.map((log) => ({ ...topicOf(log), partitions: [log.index] })),
    };
    const question = { version: usesIds ? 16 : 11, request, response: { responses }, facts, timeout };
    this.busyUntil = network.ask(this.options, broker, { api: "Fetch", ...question }).end;
    this.#sessions.set(connection, session);
  }

  /** Does the broker's part, and counts what the application gets. */
  #read(known: Log, broker: number, offset: number): { entry: object; position: number; shown: string; own: Fact[] } {
    const { usesIds, isReadCommitted, group } = this.options;
    const log = this.#cluster.current(known);
    const failure = (errorCode: number, position = offset) => {
      this.#leaders = undefined;
      return { entry: { errorCode, highWatermark: -1n }, position, shown: "error", own: [] };
    };
    if (usesIds && log !== known) return failure(errorCodes.UNKNOWN_TOPIC_ID);
    if (log.leader !== broker) return failure(errorCodes.NOT_LEADER_OR_FOLLOWER);
    if (offset > log.end) return failure(errorCodes.OFFSET_OUT_OF_RANGE, 0);
    const { stable, aborted } = log.transactions();
    const limit = isReadCommitted ? stable : log.watermark;
    const batches = log.batches
      .filter((batch) => batch.offset + batch.length > offset && batch.offset < limit)
      .slice(0, this.#cluster.dice.between(1, 12));
    const position = batches.length > 0 ? batches.at(-1)!.offset + batches.at(-1)!.length : offset;
    const dropped = isReadCommitted ? aborted.filter(({ first, last }) => last >= offset && first < position) : [];
    const count = batches
      .filter(
        (own) =>
          !dropped.some((tx) => tx.producerId === own.producerId && tx.first <= own.offset && own.offset < tx.last),
      )
      .flatMap(offsetsOf)
      .filter((own) => own >= offset).length;
    // A broker can end the records with a part of the next batch.
    const tail = batchBytes(position, { length: 3 }).subarray(0, batches.length % 3 === 2 ? 70 : 0);
    const entry = {
      highWatermark: BigInt(log.watermark),
      lastStableOffset: BigInt(stable),
      abortedTransactions: dropped.map((tx) => ({ producerId: BigInt(tx.producerId), firstOffset: BigInt(tx.first) })),
      records: Buffer.concat([...batches.map((batch) => batchBytes(batch.offset, batch)), tail]),
    };
    const fetched: Fact = { kind: "fetched", log, reader: this.options, group, count, position };
    return { entry, position, shown: `${log.watermark} ${stable}`, own: [endFact(log, log.watermark), fetched] };
  }
}
