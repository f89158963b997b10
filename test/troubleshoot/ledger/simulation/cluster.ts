import { range } from "../batches.ts";
import type { Dice } from "./dice.ts";
import { endFact, type Identity } from "./facts.ts";
import { Log, type Topic } from "./log.ts";
import { Network } from "./network.ts";

const ADMIN: Identity = { clientId: "admin", host: 99 };
/** A broker takes at least this long to act on a decision of the controller. */
const CONTROLLER_MS = 150;

/** Brokers and their topics, and what can happen to them. */
export class Cluster {
  readonly dice: Dice;
  readonly network: Network;
  readonly brokers: number[];
  /** Whether Metadata has topic IDs. Only then can clients use them. */
  readonly hasIds: boolean;
  readonly topics = new Map<string, Topic>();
  /** Also those of deleted topics. */
  readonly allLogs: Log[] = [];
  readonly #followers: Identity[];

  constructor(dice: Dice, brokers: number, hasIds: boolean) {
    this.dice = dice;
    this.network = new Network(dice);
    this.brokers = range(brokers).map((i) => i + 1);
    this.hasIds = hasIds;
    this.#followers = this.brokers.map((host) => ({ clientId: `broker-${host}-fetcher-0`, host }));
  }

  get logs(): Log[] {
    return [...this.topics.values()].flatMap(({ logs }) => logs);
  }

  /** Returns the log that has the name of another one now. */
  current({ topic, index }: Log): Log {
    return this.topics.get(topic.name)!.logs[index]!;
  }

  create(name: string, partitions: number): void {
    const life = this.allLogs.length + 1;
    const topic: Topic = { name, id: Buffer.alloc(16, life).toString("base64url"), life, logs: [] };
    topic.logs = range(partitions).map((index) => new Log(topic, index, this.dice.pick(this.brokers)));
    for (const log of topic.logs) this.allLogs.push(log);
    this.topics.set(name, topic);
  }

  /** Deletes a topic and creates it again. An admin client may do that outside the capture. */
  recreate({ name, logs }: Topic, isSeen: boolean): void {
    const { network } = this;
    const broker = this.dice.pick(this.brokers);
    network.now += 10 * CONTROLLER_MS;
    const deletion = { request: { topicNames: [name] }, response: { responses: [{ name }] } };
    if (isSeen) network.ask(ADMIN, broker, { api: "DeleteTopics", version: 4, ...deletion });
    network.now += CONTROLLER_MS;
    const creation = { request: { topics: [{ name }] }, response: { topics: [{ name }] } };
    if (isSeen) network.ask(ADMIN, broker, { api: "CreateTopics", version: 4, ...creation });
    this.create(name, logs.length);
  }

  /** Elects a leader that has all records. Its high watermark may be behind for a moment. */
  moveLeader(log: Log): void {
    this.#elect(log);
    log.watermark = Math.min(log.watermark, log.batches.at(-this.dice.between(1, 3))?.offset ?? 0);
  }

  /** Stops a leader. The next one lacks what wasn't replicated, or more after an unclean election. */
  crash(log: Log, isUnclean: boolean): void {
    this.network.stop(log.leader);
    this.#elect(log);
    log.cut(isUnclean ? (log.batches.at(-this.dice.between(1, log.batches.length))?.offset ?? 0) : log.watermark);
  }

  /** Cuts a leader off from the others. It goes on to confirm records with acks=1. */
  isolate(log: Log): void {
    const { now } = this.network;
    const zombie = { broker: log.leader, end: log.end, until: now + 1500 };
    this.#elect(log);
    log.cut(log.watermark, zombie);
  }

  /** A follower copies a log, which raises the high watermark. */
  replicate(log: Log): void {
    const follower = this.#followers.find(({ host }) => host !== log.leader);
    log.watermark = log.end;
    if (!follower) return;
    const topic = this.hasIds ? { topicId: log.topic.id } : { topic: log.topic.name };
    const replica = this.hasIds ? { replicaState: { replicaId: follower.host } } : { replicaId: follower.host };
    const offset = BigInt(log.end);
    this.network.ask(follower, log.leader, {
      api: "Fetch",
      version: this.hasIds ? 15 : 11,
      request: { ...replica, topics: [{ ...topic, partitions: [{ partition: log.index, fetchOffset: offset }] }] },
      response: { responses: [{ ...topic, partitions: [{ partitionIndex: log.index, highWatermark: offset }] }] },
      facts: [endFact(log, log.end)],
    });
  }

  /** Asks for so many partitions that the ledger is full. */
  flood(): void {
    const topics = [{ name: "flood", partitions: range(20_001).map((partitionIndex) => ({ partitionIndex })) }];
    this.network.ask(ADMIN, 1, { api: "ListOffsets", version: 2, request: { topics }, response: {} });
  }

  /** Sends Metadata for a client, and returns the leader of each log. */
  describe(client: Identity): Map<Log, number> {
    const brokers = this.brokers.map((nodeId) => ({ nodeId, host: `10.0.0.${nodeId}`, port: 9092 }));
    const topics = Array.from(this.topics.values(), ({ name, id, logs }) => ({
      name,
      ...(this.hasIds && { topicId: id }),
      partitions: logs.map(({ index, leader }) => ({ partitionIndex: index, leaderId: leader })),
    }));
    const { end } = this.network.ask(client, this.dice.pick(this.brokers), {
      api: "Metadata",
      version: this.hasIds ? 12 : 6,
      request: { topics: null },
      response: { brokers, topics },
    });
    this.network.now = end;
    return new Map(this.logs.map((log) => [log, log.leader]));
  }

  #elect(log: Log): void {
    this.network.now += CONTROLLER_MS;
    const others = this.brokers.filter((broker) => broker !== log.leader);
    if (others.length > 0) log.leader = this.dice.pick(others);
  }
}
