import type { Cluster } from "./cluster.ts";
import type { Consumer } from "./consumer.ts";
import type { Call, Fact, Identity } from "./facts.ts";
import type { Log } from "./log.ts";
import type { Question } from "./network.ts";

/** How a group is set up. */
export interface GroupOptions {
  id: string;
  topic: string;
  protocol: "classic" | "consumer";
  members: Consumer[];
  /** Whether its members commit. Otherwise a transactional producer may do that. */
  commits: boolean;
  /** The share of commits that time out. */
  timeouts: number;
}

/** A consumer group with its coordinator. */
export class Group {
  busyUntil = 0;
  readonly #cluster: Cluster;
  readonly #options: GroupOptions;
  readonly #coordinator: number;
  readonly #offsets = new Map<Log, number>();
  #generation = 0;

  constructor(cluster: Cluster, options: GroupOptions) {
    this.#cluster = cluster;
    this.#options = options;
    this.#coordinator = cluster.dice.pick(cluster.brokers);
  }

  act(): void {
    const { dice } = this.#cluster;
    const member = dice.pick(this.#options.members);
    if (this.#generation === 0 || dice.chance(0.06)) this.#rebalance();
    else if (this.#options.commits && dice.chance(0.7)) this.#commit(member);
    else this.#heartbeat(member);
  }

  /** Sends TxnOffsetCommit, and returns the facts of the EndTxn that follows. */
  commitInTransaction(producer: Identity, transactionalId: string, isCommitted: boolean): Fact[] {
    const offsets = this.#positionsOf(this.#options.members[0]!);
    const { request, response } = this.#commitOf(offsets, 0);
    const sentIn = this.#ask(producer, {
      api: "TxnOffsetCommit",
      version: 3,
      request: { ...request, transactionalId },
      response,
    });
    this.#cluster.network.now = sentIn.end;
    return isCommitted ? this.#accept(offsets).map((fact) => ({ ...fact, sentIn })) : [];
  }

  get #logs(): Log[] {
    return this.#cluster.topics.get(this.#options.topic)!.logs;
  }

  #commit(member: Consumer): void {
    const { dice, network } = this.#cluster;
    // It commits what it has got, so it waits for its Fetch.
    if (member.busyUntil > network.now) return;
    const offsets = this.#positionsOf(member);
    const errorCode = dice.chance(0.1) ? 27 : 0;
    const timeout = dice.chance(this.#options.timeouts) ? "late" : undefined;
    const facts = errorCode === 0 ? this.#accept(offsets) : [];
    this.#ask(member.options, {
      api: "OffsetCommit",
      version: 8,
      ...this.#commitOf(offsets, errorCode),
      facts,
      timeout,
    });
  }

  #positionsOf({ positions }: Consumer): [Log, number][] {
    return this.#logs.filter(({ name }) => positions.has(name)).map((log) => [log, positions.get(log.name)!]);
  }

  #commitOf(offsets: readonly [Log, number][], errorCode: number): { request: object; response: object } {
    const { id: groupId, topic: name } = this.#options;
    const sent = offsets.map(([{ index }, offset]) => ({ partitionIndex: index, committedOffset: BigInt(offset) }));
    const results = sent.map(({ partitionIndex }) => ({ partitionIndex, errorCode }));
    return {
      request: { groupId, topics: [{ name, partitions: sent }] },
      response: { topics: [{ name, partitions: results }] },
    };
  }

  #accept(offsets: readonly [Log, number][]): Fact[] {
    for (const [log, offset] of offsets) this.#offsets.set(log, offset);
    return offsets.map(([log, offset]) => ({ kind: "committed", log, group: this.#options.id, offset }));
  }

  #rebalance(): void {
    const { dice, network } = this.#cluster;
    const { members } = this.#options;
    const owners = this.#logs.map(() => dice.pick(members));
    network.now = members.reduce((time, { busyUntil }) => Math.max(time, busyUntil), network.now);
    this.#generation++;
    for (const member of members) {
      const logs = this.#logs.filter(({ index }) => owners[index] === member);
      this.#assign(
        member,
        logs.map(({ index }) => index),
      );
      this.#fetchOffsets(member, logs);
    }
    network.now = this.busyUntil;
  }

  #assign(member: Consumer, partitions: number[]): void {
    const { id: groupId, topic, protocol } = this.#options;
    const memberId = this.#idOf(member);
    if (protocol === "consumer") {
      const topicPartitions = [{ topicId: this.#logs[0]!.topic.id, partitions }];
      return this.#heartbeat(member, { subscribedTopicNames: [topic] }, { assignment: { topicPartitions } });
    }
    const name = [0, 0, 0, 0, 0, 1, 0, topic.length, ...Buffer.from(topic)];
    const noUserData = [0, 0, 0, 0];
    const protocols = [{ name: "range", metadata: Buffer.from([...name, ...noUserData]) }];
    const numbers = [partitions.length, ...partitions].flatMap((number) => [0, 0, 0, number]);
    this.#ask(member.options, {
      api: "JoinGroup",
      version: 5,
      request: { groupId, memberId, protocolType: "consumer", protocols },
      response: { memberId, generationId: this.#generation, protocolName: "range" },
    });
    this.#ask(member.options, {
      api: "SyncGroup",
      version: 3,
      request: { groupId, memberId, generationId: this.#generation },
      response: { assignment: Buffer.from([...name, ...numbers, ...noUserData]) },
    });
  }

  #fetchOffsets(member: Consumer, logs: readonly Log[]): void {
    const { id: group, topic: name } = this.#options;
    const partitions = logs.map((log) => ({
      partitionIndex: log.index,
      committedOffset: BigInt(this.#offsets.get(log) ?? -1),
    }));
    member.positions = new Map(logs.map((log) => [log.name, this.#offsets.get(log) ?? 0]));
    this.#ask(member.options, {
      api: "OffsetFetch",
      version: 5,
      request: { groupId: group, topics: [{ name, partitionIndexes: logs.map(({ index }) => index) }] },
      response: { topics: [{ name, partitions }] },
      facts: logs.map((log) => ({ kind: "committed", log, group, offset: this.#offsets.get(log) })),
    });
  }

  #heartbeat(member: Consumer, request: object = {}, response: object = {}): void {
    const ids = { groupId: this.#options.id, memberId: this.#idOf(member) };
    const memberEpoch = this.#generation;
    this.#ask(
      member.options,
      this.#options.protocol === "classic"
        ? { api: "Heartbeat", version: 3, request: { ...ids, generationId: memberEpoch }, response }
        : {
            api: "ConsumerGroupHeartbeat",
            version: 0,
            request: { ...ids, memberEpoch, ...request },
            response: { memberId: ids.memberId, memberEpoch, ...response },
          },
    );
  }

  #idOf(member: Consumer): string {
    return `member-${this.#options.members.indexOf(member)}`;
  }

  #ask(client: Identity, question: Question): Call {
    const call = this.#cluster.network.ask(client, this.#coordinator, question);
    this.busyUntil = Math.max(this.busyUntil, call.end);
    return call;
  }
}
