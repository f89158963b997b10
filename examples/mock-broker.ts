// A broker in memory for tests. Producers, consumers and consumer groups of real clients work with it.
// Run: node mock-broker.ts [PORT]
import { createServer, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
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
import { assignOffsets, iterateBatches } from "kafka-wire/records";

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
  InitProducerId: [0, 4],
} as const satisfies SupportedVersions;

/** A topic with one partition. */
class Topic {
  readonly id = newTopicId();
  readonly batches: { nextOffset: bigint; bytes: Uint8Array }[] = [];
  nextOffset = 0n;

  /** Stores the batches of a producer, and returns the offset of the first record. */
  append(records: Uint8Array | null): bigint {
    const baseOffset = this.nextOffset;
    for (const { bytes } of iterateBatches(records)) {
      const batch = assignOffsets(bytes, this.nextOffset);
      this.batches.push(batch);
      this.nextOffset = batch.nextOffset;
    }
    return baseOffset;
  }

  /** Returns all batches from an offset on. The first one may begin before it. */
  readFrom(offset: bigint): Uint8Array {
    return Buffer.concat(
      this.batches.filter((batch) => batch.nextOffset > offset).map(({ bytes }) => bytes),
    );
  }
}

type Protocols = Message<"JoinGroupRequest", 9>["protocols"];

class Group {
  generation = 0;
  members = new Map<string, Protocols>();
  /** Set by the leader after each rebalance. */
  assignments: Map<string, Uint8Array> | undefined;
  readonly offsets = new Map<string, bigint>();
  rebalance: Promise<void> | undefined;
  #joining = new Map<string, Protocols>();

  get leader(): string {
    return [...this.members.keys()][0] ?? "";
  }

  /** Adds a member. All that join within a moment are the next generation. */
  join(memberId: string, protocols: Protocols): Promise<void> {
    this.#joining.set(memberId, protocols);
    this.rebalance ??= sleep(200).then(() => {
      this.generation += 1;
      this.members = this.#joining;
      this.#joining = new Map();
      this.assignments = undefined;
      this.rebalance = undefined;
    });
    return this.rebalance;
  }

  errorOf(memberId: string): number {
    if (!this.members.has(memberId)) return errorCodes.UNKNOWN_MEMBER_ID;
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
const topicOf = (name: string): Topic => getOrCreate(topics, name, () => new Topic());
const groupOf = (id: string): Group => getOrCreate(groups, id, () => new Group());

/** Returns the response to a request, or undefined if the request has none. The request is the header of its response. */
async function respond(frame: RequestFrame): Promise<Uint8Array | undefined> {
  if (frame.api === "ApiVersions") {
    const supported = Object.entries(SUPPORTED).map(([api, [minVersion, maxVersion]]) => {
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
    const names = frame.decode().topics?.map(({ name }) => name ?? "") ?? [
      ...topics.keys(),
    ];
    return responses.Metadata(frame.apiVersion).encodeFrame(frame, {
      brokers: [{ nodeId: 1, host, port }],
      controllerId: 1,
      topics: names.map((name) => ({
        name,
        topicId: topicOf(name).id,
        partitions: [
          { partitionIndex: 0, leaderId: 1, replicaNodes: [1], isrNodes: [1] },
        ],
      })),
    });
  }
  if (frame.is("InitProducerId", ...SUPPORTED.InitProducerId))
    return responses
      .InitProducerId(frame.apiVersion)
      .encodeFrame(frame, { producerId: 1, producerEpoch: 0 });
  if (frame.is("Produce", ...SUPPORTED.Produce)) {
    const { acks, topicData } = frame.decode();
    const written = topicData.map(({ name, partitionData }) => ({
      name,
      partitionResponses: partitionData.map(({ index, records }) => {
        return { index, baseOffset: topicOf(name).append(records) };
      }),
    }));
    if (acks === 0) return undefined;
    return responses.Produce(frame.apiVersion).encodeFrame(frame, { responses: written });
  }
  if (frame.is("ListOffsets", ...SUPPORTED.ListOffsets)) {
    const found = frame.decode().topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, timestamp }) => {
        // -2 asks for the first offset, -1 for the next one.
        return {
          partitionIndex,
          offset: timestamp === -2n ? 0n : topicOf(name).nextOffset,
        };
      }),
    }));
    return responses.ListOffsets(frame.apiVersion).encodeFrame(frame, { topics: found });
  }
  if (frame.is("Fetch", ...SUPPORTED.Fetch)) {
    const { maxWaitMs, topics: wanted } = frame.decode();
    const hasRecords = () =>
      wanted.some(({ topic, partitions }) =>
        partitions.some((one) => one.fetchOffset < topicOf(topic).nextOffset),
      );
    for (const end = Date.now() + maxWaitMs; !hasRecords() && Date.now() < end; )
      await sleep(10);
    const read = wanted.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map(({ partition, fetchOffset }) => {
        const { nextOffset } = topicOf(topic);
        const records = topicOf(topic).readFrom(fetchOffset);
        return {
          partitionIndex: partition,
          highWatermark: nextOffset,
          lastStableOffset: nextOffset,
          records,
        };
      }),
    }));
    return responses.Fetch(frame.apiVersion).encodeFrame(frame, { responses: read });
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
    const { groupId, memberId, protocolType, protocols } = frame.decode();
    const codec = responses.JoinGroup(frame.apiVersion);
    if (memberId === "") {
      const newId = `${frame.clientId}-${newTopicId()}`;
      return codec.encodeFrame(frame, {
        errorCode: errorCodes.MEMBER_ID_REQUIRED,
        memberId: newId,
      });
    }
    const group = groupOf(groupId);
    await group.join(memberId, protocols);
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
    const { groupId, memberId, generationId, assignments } = frame.decode();
    const group = groupOf(groupId);
    if (memberId === group.leader)
      group.assignments = new Map(
        assignments.map(({ memberId, assignment }) => [memberId, assignment]),
      );
    while (!group.assignments && !group.rebalance && group.generation === generationId)
      await sleep(10);
    return responses.SyncGroup(frame.apiVersion).encodeFrame(frame, {
      errorCode: group.errorOf(memberId),
      assignment: group.assignments?.get(memberId),
    });
  }
  if (frame.is("Heartbeat", ...SUPPORTED.Heartbeat)) {
    const { groupId, memberId } = frame.decode();
    return responses
      .Heartbeat(frame.apiVersion)
      .encodeFrame(frame, { errorCode: groupOf(groupId).errorOf(memberId) });
  }
  if (frame.is("LeaveGroup", ...SUPPORTED.LeaveGroup)) {
    const { groupId, members } = frame.decode();
    for (const { memberId } of members) groupOf(groupId).members.delete(memberId);
    return responses.LeaveGroup(frame.apiVersion).encodeFrame(frame, {});
  }
  if (frame.is("OffsetCommit", ...SUPPORTED.OffsetCommit)) {
    const { groupId, topics } = frame.decode();
    const committed = topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, committedOffset }) => {
        groupOf(groupId).offsets.set(name, committedOffset);
        return { partitionIndex };
      }),
    }));
    return responses
      .OffsetCommit(frame.apiVersion)
      .encodeFrame(frame, { topics: committed });
  }
  const offsetsOf = (
    groupId: string,
    topics: readonly { name: string; partitionIndexes: number[] }[] | null,
  ) =>
    (topics ?? []).map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => {
        return {
          partitionIndex,
          committedOffset: groupOf(groupId).offsets.get(name) ?? -1n,
        };
      }),
    }));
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

const server = createServer((socket) => {
  // `push` throws if the bytes aren't Kafka. Close that connection only.
  serve(socket).catch((error) => {
    console.log(error.message);
    socket.destroy();
  });
});
server.listen(port, host, () => console.log(`listening on ${host}:${port}`));
