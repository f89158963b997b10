// A broker in memory for tests. Producers, consumers and consumer groups of real clients work with it.
// Run: node mock-broker.ts [PORT]
// Check it: kwire test broker localhost:9092 --allow-changes
import { createServer, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import {
  type ApiName,
  apiKeys,
  createFrameReader,
  errorCodes,
  type Message,
  newTopicId,
  type RequestFrame,
  responses,
  type SupportedVersions,
} from "kafka-wire/messages";
import {
  assignOffsets,
  loadCodecs,
  type RecordBatch,
  readBatches,
} from "kafka-wire/records";

const [host, port] = ["127.0.0.1", Number(process.argv[2] ?? 9092)];

/** Clients choose the highest version that they know too. */
const SUPPORTED = {
  Produce: [3, 9],
  Fetch: [4, 12],
  ListOffsets: [1, 7],
  Metadata: [1, 12],
  OffsetCommit: [2, 8],
  OffsetFetch: [1, 8],
  FindCoordinator: [0, 4],
  JoinGroup: [5, 9],
  Heartbeat: [0, 4],
  LeaveGroup: [3, 5],
  SyncGroup: [0, 5],
  ApiVersions: [0, 3],
  DeleteTopics: [0, 5],
  InitProducerId: [0, 4],
  DeleteGroups: [0, 2],
} as const satisfies SupportedVersions;

const { UNKNOWN_TOPIC_OR_PARTITION } = errorCodes;

/** A topic with one partition. */
class Topic {
  readonly id = newTopicId();
  readonly #log: { batch: RecordBatch; bytes: Uint8Array }[] = [];
  nextOffset = 0n;

  /** Stores the batch of a producer, and returns the offset of its first record. */
  append(records: Uint8Array | null): { errorCode?: number; baseOffset: bigint } {
    const refuse = (errorCode: number) => ({ errorCode, baseOffset: -1n });
    const [batch, ...others] = records ? readBatches(records).batches : [];
    if (!records || !batch?.valid) return refuse(errorCodes.CORRUPT_MESSAGE);
    if (others.length > 0 || batch.magic !== 2) return refuse(errorCodes.INVALID_RECORD);
    const own = this.#log
      .map((entry) => entry.batch)
      .filter(({ producerId }) => producerId !== -1n && producerId === batch.producerId);
    const last = own.at(-1);
    if (last && batch.producerEpoch! < last.producerEpoch!)
      return refuse(errorCodes.INVALID_PRODUCER_EPOCH);
    const recent = own
      .filter((one) => one.producerEpoch === batch.producerEpoch)
      .slice(-5);
    // A retry gets the offset of the first attempt, and isn't stored again.
    const first = recent.find((one) => one.baseSequence === batch.baseSequence);
    if (first) return { baseOffset: first.baseOffset! };
    if (last && batch.baseSequence !== (recent.at(-1)?.lastSequence ?? -1) + 1)
      return refuse(errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER);
    const baseOffset = this.nextOffset;
    const { bytes, nextOffset } = assignOffsets(records, baseOffset);
    this.#log.push({ batch: readBatches(bytes).batches[0]!, bytes });
    this.nextOffset = nextOffset;
    return { baseOffset };
  }

  /** Returns the batches from an offset on. The first may begin before it, and may be too large. */
  readFrom(offset: bigint, maxBytes: number): Uint8Array {
    let size = 0;
    const batches = this.#log
      .filter(({ batch }) => batch.nextOffset! > offset)
      .filter(({ bytes }, i) => {
        size += bytes.length;
        return i === 0 || size <= maxBytes;
      });
    return Buffer.concat(batches.map(({ bytes }) => bytes));
  }

  /** Finds the first record from a time on. -1 asks for the end, -2 for the start, -3 for the latest time. */
  offsetAt(time: bigint): { offset: bigint; timestamp?: bigint | undefined } {
    if (time === -1n) return { offset: this.nextOffset };
    if (time === -2n) return { offset: 0n };
    const records = this.#log.flatMap(({ batch }) => batch.records ?? []);
    if (time === -3n) records.sort((a, b) => Number(b.timestamp - a.timestamp));
    const { offset = -1n, timestamp } =
      records.find((one) => one.timestamp >= time) ?? {};
    return { offset, timestamp };
  }
}

type Protocols = Message<"JoinGroupRequest", 9>["protocols"];

class Group {
  generation = 0;
  members = new Map<string, Protocols>();
  /** Set by the leader after each rebalance. */
  assignments: Map<string, Uint8Array> | undefined;
  readonly offsets = new Map<string, { committedOffset: bigint; metadata: string }>();
  /** The member IDs that were given out, and haven't joined since. */
  readonly newIds = new Set<string>();
  rebalance: Promise<void> | undefined;
  #timeoutMs = 0;
  #joining = new Map<string, Protocols>();

  get leader(): string {
    return [...this.members.keys()][0] ?? "";
  }

  /** Adds a member. All that join within a moment are the next generation. */
  async join(memberId: string, protocols: Protocols, timeoutMs: number): Promise<void> {
    this.newIds.delete(memberId);
    // The leader also joins again when it wants to change the assignments.
    const needsRebalance =
      memberId === this.leader ||
      !isDeepStrictEqual(this.members.get(memberId), protocols);
    if (!needsRebalance && !this.rebalance) return;
    this.#timeoutMs = Math.max(this.#timeoutMs, timeoutMs);
    this.#joining.set(memberId, protocols);
    await this.#startRebalance();
  }

  /** Removes a member, and returns whether the group had it. */
  leave(memberId: string): boolean {
    const isKnown = this.members.delete(memberId);
    if (isKnown && this.members.size > 0) void this.#startRebalance();
    return isKnown;
  }

  #startRebalance(): Promise<void> {
    this.rebalance ??= this.#collect().then(() => {
      this.generation += 1;
      const stays = [...this.members].filter(([id]) => this.#joining.has(id));
      this.members = new Map([...stays, ...this.#joining]);
      this.#joining = new Map();
      this.assignments = undefined;
      this.rebalance = undefined;
    });
    return this.rebalance;
  }

  /** The old members learn of a rebalance from their next heartbeat, so they get more time. */
  async #collect(): Promise<void> {
    const end = Date.now() + this.#timeoutMs;
    do await sleep(50);
    while (
      Date.now() < end &&
      [...this.members.keys()].some((id) => !this.#joining.has(id))
    );
  }

  errorOf(memberId: string, generation: number): number {
    if (!this.members.has(memberId)) return errorCodes.UNKNOWN_MEMBER_ID;
    if (generation !== this.generation) return errorCodes.ILLEGAL_GENERATION;
    return this.rebalance ? errorCodes.REBALANCE_IN_PROGRESS : errorCodes.NONE;
  }
}

/** Returns what a map has for a key, and creates it first if it's missing. */
function getOrCreate<Value>(
  map: Map<string, Value>,
  key: string,
  create: () => Value,
): Value {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}
const topics = new Map<string, Topic>();
const groups = new Map<string, Group>();
let producerCount = 0;
const partitionOf = (name: string, index: number): Topic | undefined =>
  index === 0 ? topics.get(name) : undefined;
const groupOf = (id: string): Group => getOrCreate(groups, id, () => new Group());

/** Returns the response to a request, or undefined if the request has none. The request is the header of its response. */
async function respond(frame: RequestFrame): Promise<Uint8Array | undefined> {
  if (frame.api === "ApiVersions") {
    const supported = Object.entries(SUPPORTED).map(([api, [first, maxVersion]]) => {
      // Like Kafka 4, announce Produce from v0. Otherwise librdkafka 2.0 won't use gzip, snappy or lz4.
      const minVersion = api === "Produce" ? 0 : first;
      return { apiKey: apiKeys[api as ApiName], minVersion, maxVersion };
    });
    // Clients that use a newer version understand this response, and try again with an older one.
    if (!frame.is("ApiVersions", ...SUPPORTED.ApiVersions))
      return responses.ApiVersions(0).encodeFrame(frame, {
        errorCode: errorCodes.UNSUPPORTED_VERSION,
        apiKeys: supported,
      });
    return responses
      .ApiVersions(frame.apiVersion)
      .encodeFrame(frame, { apiKeys: supported });
  }
  if (frame.is("Metadata", ...SUPPORTED.Metadata)) {
    const request = frame.decode();
    // Before v4, a request always allows it.
    const creates =
      !("allowAutoTopicCreation" in request) || request.allowAutoTopicCreation;
    const wanted: { name: string | null; topicId?: string }[] =
      request.topics ?? Array.from(topics.keys(), (name) => ({ name }));
    const partitions = [
      { partitionIndex: 0, leaderId: 1, replicaNodes: [1], isrNodes: [1] },
    ];
    return responses.Metadata(frame.apiVersion).encodeFrame(frame, {
      brokers: [{ nodeId: 1, host, port }],
      controllerId: 1,
      topics: wanted.map(({ name: given, topicId }) => {
        const name = given ?? [...topics].find(([, { id }]) => id === topicId)?.[0];
        if (name === undefined)
          return { topicId, errorCode: errorCodes.UNKNOWN_TOPIC_ID };
        const topic = creates
          ? getOrCreate(topics, name, () => new Topic())
          : topics.get(name);
        if (!topic) return { name, errorCode: UNKNOWN_TOPIC_OR_PARTITION };
        return { name, topicId: topic.id, partitions };
      }),
    });
  }
  if (frame.is("DeleteTopics", ...SUPPORTED.DeleteTopics)) {
    const deleted = frame.decode().topicNames.map((name) => {
      return { name, errorCode: topics.delete(name) ? 0 : UNKNOWN_TOPIC_OR_PARTITION };
    });
    return responses
      .DeleteTopics(frame.apiVersion)
      .encodeFrame(frame, { responses: deleted });
  }
  if (frame.is("InitProducerId", ...SUPPORTED.InitProducerId))
    return responses
      .InitProducerId(frame.apiVersion)
      .encodeFrame(frame, { producerId: ++producerCount, producerEpoch: 0 });
  if (frame.is("Produce", ...SUPPORTED.Produce)) {
    const { acks, topicData } = frame.decode();
    const written = topicData.map(({ name, partitionData }) => ({
      name,
      partitionResponses: partitionData.map(({ index, records }) => {
        const topic = partitionOf(name, index);
        if (topic && Math.abs(acks) <= 1)
          return { index, logStartOffset: 0n, ...topic.append(records) };
        const errorCode = topic
          ? errorCodes.INVALID_REQUIRED_ACKS
          : UNKNOWN_TOPIC_OR_PARTITION;
        return { index, errorCode, baseOffset: -1n };
      }),
    }));
    if (acks !== 0)
      return responses
        .Produce(frame.apiVersion)
        .encodeFrame(frame, { responses: written });
    // Without a response, only a closed connection tells the producer of an error.
    if (written.some((topic) => topic.partitionResponses.some((one) => one.errorCode)))
      throw new Error("a Produce request with acks=0 failed");
    return undefined;
  }
  if (frame.is("ListOffsets", ...SUPPORTED.ListOffsets)) {
    const found = frame.decode().topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, timestamp }) => {
        const topic = partitionOf(name, partitionIndex);
        if (!topic) return { partitionIndex, errorCode: UNKNOWN_TOPIC_OR_PARTITION };
        return { partitionIndex, ...topic.offsetAt(timestamp) };
      }),
    }));
    return responses.ListOffsets(frame.apiVersion).encodeFrame(frame, { topics: found });
  }
  if (frame.is("Fetch", ...SUPPORTED.Fetch)) {
    const { maxWaitMs, minBytes, topics: wanted } = frame.decode();
    const read = () =>
      wanted.map(({ topic: name, partitions }) => ({
        topic: name,
        partitions: partitions.map(({ partition, fetchOffset, partitionMaxBytes }) => {
          const topic = partitionOf(name, partition);
          const none = {
            partitionIndex: partition,
            highWatermark: -1n,
            records: new Uint8Array(0),
          };
          if (!topic) return { ...none, errorCode: UNKNOWN_TOPIC_OR_PARTITION };
          if (fetchOffset < 0n || fetchOffset > topic.nextOffset)
            return { ...none, errorCode: errorCodes.OFFSET_OUT_OF_RANGE };
          return {
            partitionIndex: partition,
            highWatermark: topic.nextOffset,
            lastStableOffset: topic.nextOffset,
            logStartOffset: 0n,
            records: topic.readFrom(fetchOffset, partitionMaxBytes),
          };
        }),
      }));
    const isReady = (): boolean => {
      const found = read().flatMap(({ partitions }) => partitions);
      const size = found.reduce((sum, { records }) => sum + records.length, 0);
      return size >= minBytes || found.some((one) => "errorCode" in one);
    };
    for (const end = Date.now() + maxWaitMs; !isReady() && Date.now() < end;)
      await sleep(10);
    return responses.Fetch(frame.apiVersion).encodeFrame(frame, { responses: read() });
  }
  return respondToMember(frame);
}

/** The requests of consumer groups. */
async function respondToMember(frame: RequestFrame): Promise<Uint8Array> {
  const coordinator = { nodeId: 1, host, port };
  if (frame.is("FindCoordinator", 0, 3))
    return responses.FindCoordinator(frame.apiVersion).encodeFrame(frame, coordinator);
  if (frame.is("FindCoordinator", 4)) {
    const coordinators = frame
      .decode()
      .coordinatorKeys.map((key) => ({ key, ...coordinator }));
    return responses.FindCoordinator(4).encodeFrame(frame, { coordinators });
  }
  if (frame.is("JoinGroup", ...SUPPORTED.JoinGroup)) {
    const { groupId, memberId, protocolType, protocols, ...rest } = frame.decode();
    const codec = responses.JoinGroup(frame.apiVersion);
    const group = groupOf(groupId);
    if (memberId === "") {
      const newId = `${frame.clientId}-${newTopicId()}`;
      group.newIds.add(newId);
      return codec.encodeFrame(frame, {
        errorCode: errorCodes.MEMBER_ID_REQUIRED,
        memberId: newId,
      });
    }
    if (!group.newIds.has(memberId) && !group.members.has(memberId))
      return codec.encodeFrame(frame, {
        errorCode: errorCodes.UNKNOWN_MEMBER_ID,
        memberId,
      });
    const timeoutMs = Math.min(rest.rebalanceTimeoutMs, rest.sessionTimeoutMs);
    await group.join(memberId, protocols, timeoutMs);
    const { generation, leader, members } = group;
    const protocolName = members.get(leader)![0]!.name;
    const subscriptions = Array.from(members, ([memberId, protocols]) => {
      return {
        memberId,
        metadata: protocols.find(({ name }) => name === protocolName)?.metadata,
      };
    });
    return codec.encodeFrame(frame, {
      generationId: generation,
      protocolType,
      protocolName,
      leader,
      memberId,
      members: memberId === leader ? subscriptions : [],
    });
  }
  if (frame.is("SyncGroup", ...SUPPORTED.SyncGroup)) {
    const { groupId, memberId, generationId, assignments, ...rest } = frame.decode();
    const group = groupOf(groupId);
    if (memberId === group.leader)
      group.assignments = new Map(
        assignments.map(({ memberId, assignment }) => [memberId, assignment]),
      );
    while (!group.assignments && !group.errorOf(memberId, generationId)) await sleep(10);
    return responses.SyncGroup(frame.apiVersion).encodeFrame(frame, {
      errorCode: group.errorOf(memberId, generationId),
      // From v5 on, the response repeats these.
      ...("protocolType" in rest && {
        protocolType: rest.protocolType,
        protocolName: rest.protocolName,
      }),
      assignment: group.assignments?.get(memberId),
    });
  }
  if (frame.is("Heartbeat", ...SUPPORTED.Heartbeat)) {
    const { groupId, memberId, generationId } = frame.decode();
    return responses.Heartbeat(frame.apiVersion).encodeFrame(frame, {
      errorCode: groupOf(groupId).errorOf(memberId, generationId),
    });
  }
  if (frame.is("LeaveGroup", ...SUPPORTED.LeaveGroup)) {
    const { groupId, members } = frame.decode();
    const left = members.map(({ memberId, groupInstanceId }) => {
      const isKnown = groupOf(groupId).leave(memberId);
      return {
        memberId,
        groupInstanceId,
        errorCode: isKnown ? 0 : errorCodes.UNKNOWN_MEMBER_ID,
      };
    });
    return responses.LeaveGroup(frame.apiVersion).encodeFrame(frame, { members: left });
  }
  if (frame.is("DeleteGroups", ...SUPPORTED.DeleteGroups)) {
    const results = frame.decode().groupsNames.map((groupId) => {
      if (groups.get(groupId)?.members.size)
        return { groupId, errorCode: errorCodes.NON_EMPTY_GROUP };
      return {
        groupId,
        errorCode: groups.delete(groupId) ? 0 : errorCodes.GROUP_ID_NOT_FOUND,
      };
    });
    return responses.DeleteGroups(frame.apiVersion).encodeFrame(frame, { results });
  }
  if (frame.is("OffsetCommit", ...SUPPORTED.OffsetCommit)) {
    const {
      groupId,
      memberId,
      generationIdOrMemberEpoch: generation,
      topics,
    } = frame.decode();
    const group = groupOf(groupId);
    // -1 is a consumer that isn't a member. Members also commit during a rebalance.
    const error = generation < 0 ? 0 : group.errorOf(memberId, generation);
    const committed = topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(
        ({ partitionIndex, committedOffset, committedMetadata }) => {
          if (!partitionOf(name, partitionIndex))
            return { partitionIndex, errorCode: UNKNOWN_TOPIC_OR_PARTITION };
          if (error && error !== errorCodes.REBALANCE_IN_PROGRESS)
            return { partitionIndex, errorCode: error };
          group.offsets.set(name, { committedOffset, metadata: committedMetadata ?? "" });
          return { partitionIndex };
        },
      ),
    }));
    return responses
      .OffsetCommit(frame.apiVersion)
      .encodeFrame(frame, { topics: committed });
  }
  const offsetsOf = (
    groupId: string,
    topics: readonly { name: string; partitionIndexes: number[] }[] | null,
  ) => {
    const { offsets } = groupOf(groupId);
    const all = Array.from(offsets.keys(), (name) => ({ name, partitionIndexes: [0] }));
    return (topics ?? all).map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => {
        return { partitionIndex, committedOffset: -1n, ...offsets.get(name) };
      }),
    }));
  };
  if (frame.is("OffsetFetch", 1, 7)) {
    const { groupId, topics } = frame.decode();
    return responses
      .OffsetFetch(frame.apiVersion)
      .encodeFrame(frame, { topics: offsetsOf(groupId, topics) });
  }
  if (frame.is("OffsetFetch", 8)) {
    const groups = frame.decode().groups.map(({ groupId, topics }) => ({
      groupId,
      topics: offsetsOf(groupId, topics),
    }));
    return responses.OffsetFetch(8).encodeFrame(frame, { groups });
  }
  throw new Error(`${frame.api} v${frame.apiVersion} is not supported`);
}

/** Handles one request after the other, because clients expect responses in the order of their requests. */
async function serve(socket: Socket): Promise<void> {
  const reader = createFrameReader("server");
  for await (const chunk of socket)
    for (const frame of reader.push(chunk)) {
      const response = frame.kind === "request" && (await respond(frame));
      if (response) socket.write(response);
    }
}

await loadCodecs();
const server = createServer((socket) => {
  // `push` throws if the bytes aren't Kafka. Close that connection only.
  serve(socket).catch((error) => {
    console.log(error.message);
    socket.destroy();
  });
});
server.listen(port, host, () => console.log(`listening on ${host}:${port}`));
