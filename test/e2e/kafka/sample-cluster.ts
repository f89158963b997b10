// Sends the realistic samples to one real node. An unknown topic or a stale epoch would hide what Kafka thinks of the
// other values, so the IDs and epochs that a cluster assigns are replaced with this cluster's.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Api, defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { StructValue, Value } from "../../../src/core/layout/index.ts";
import { decodeFrame, encodeFrame } from "../../../src/core/protocol/index.ts";
import { presetValue } from "../../../src/inspect/edit/index.ts";
import { type Channel, openChannel, targetOf } from "../../../src/live/client/index.ts";

const catalog = defaultCatalog();
/** A node needs a moment to load a coordinator, to lead a new partition, or to end a transaction. */
const PASSING = /COORDINATOR|LEADER_(?:OR|NOT)|CONCURRENT_TRANSACTIONS|UNKNOWN_TOPIC|NOT_CONTROLLER/;
const TOPICS = ["orders", "payments"];
const SAMPLE_UUID = "5L6g3nShT-eMCtK--X86sw";
/** Node 1 of the samples sends these, or is their subject. The real node must be another one. */
const FROM_PEER = /^Vote|QuorumEpoch|Registration|^Unregister|RaftVoter|BrokerHeartbeat|FetchSnapshot/;
const ELECTION = /^Vote|QuorumEpoch/;
const NODE_ID = /^(?:(?:voter|replica|leader|candidate|broker|controller)Id|preferredSuccessors)$/;

type Replace = (key: string, value: Value) => Value;

function makeSample(api: string, version: number): StructValue {
  return presetValue(catalog, catalog.layout(`${api}Request`, version), "realistic");
}

function mapLeaves(value: Value, replace: Replace, key = ""): Value {
  if (Array.isArray(value)) return value.map((element) => mapLeaves(element, replace, key));
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return replace(key, value);
  return Object.fromEntries(
    Object.entries(value).map(([name, part]) => [name, mapLeaves(part as Value, replace, name)]),
  );
}

function findLeaves(body: StructValue, keys: RegExp): Value[] {
  const found: Value[] = [];
  mapLeaves(body, (key, value) => (keys.test(key) ? found.push(value) : 0));
  return found;
}

function listErrors(body: StructValue): string[] {
  const names = findLeaves(body, /errorCode$/i)
    .filter(Boolean)
    .map((code) => catalog.findError(Number(code))!.name);
  const [message = ""] = findLeaves(body, /errorMessage$/i).filter(Boolean);
  return [...new Set(names)].map((name) => `${name} ${message}`.trim());
}

/** A node from broker.sh with `--sasl`, in the state that each sample expects. */
export class SampleCluster {
  readonly #directory: string;
  readonly #port: number;
  readonly #peerPort: number;
  readonly #channels = new Map<string, Channel>();
  readonly #assigned: StructValue = {};
  #quorum: StructValue = {};
  #topicId: Value = null;
  #groups = 0;
  #epochShift = 0;

  /** @param peerPort a port on loopback, which the node may dial instead of the samples' addresses */
  constructor(directory: string, port: number, peerPort: number) {
    this.#directory = directory;
    this.#port = port;
    this.#peerPort = peerPort;
  }

  /** Creates the samples' topics, their coordinators, and two more brokers that never start. */
  async setUp(): Promise<void> {
    const log = readFileSync(join(this.#directory, "broker.log"), "utf8");
    this.#assigned.brokerEpoch = BigInt(/registered broker 1 with broker epoch (\d+)/.exec(log)![1]!);
    this.#assigned.path = join(this.#directory, "data");
    const quorum = await this.#ask("DescribeQuorum", makeSample("DescribeQuorum", 2));
    this.#quorum = {
      directoryId: findLeaves(quorum, /DirectoryId/)[0]!,
      currentLeaderEpoch: findLeaves(quorum, /leaderEpoch/)[0]!,
    };
    for (const brokerId of [2, 3]) await this.#register(brokerId);
    await this.#createTopics();
    for (const [keyType, key] of ["billing", "order-writer-1", `billing:${this.#topicId}:0`].entries())
      await this.#ask("FindCoordinator", { keyType, coordinatorKeys: [key] });
  }

  /** Sends a realistic request, and returns the errors in its response. */
  async sendSample(api: Api, version: number): Promise<string[]> {
    const sample = makeSample(api.name, version);
    const known = { ...this.#assigned, ...(await this.#prepare(api.name, version)) } as Record<string, Value>;
    const [directoryId] = findLeaves(sample, /^voterDirectoryId$/);
    const body = mapLeaves(sample, (key, value) => {
      if (typeof value === "string" && value.endsWith(".example.com")) return "127.0.0.1";
      if (key === "port") return this.#peerPort;
      if (key === "topicId" && value === SAMPLE_UUID) return this.#topicId;
      // With these three, equal values stay equal.
      if (ELECTION.test(api.name) && key.endsWith("Epoch")) return Number(value) + this.#epochShift;
      if (FROM_PEER.test(api.name) && NODE_ID.test(key)) return value === 1 ? 2 : value === 2 ? 1 : value;
      if (value === directoryId) return known.directoryId ?? value;
      return known[key] ?? value;
    }) as StructValue;
    return this.#ask(api.name, body, version).then(listErrors, (error) => [String(error)]);
  }

  close(): void {
    for (const channel of this.#channels.values()) channel.close();
    this.#channels.clear();
  }

  /** Makes the state that a request needs, and returns the values that the cluster has assigned to it. */
  async #prepare(api: string, version: number): Promise<StructValue> {
    if (/^(?:(?:Join|Sync|Leave)Group|Heartbeat|OffsetCommit)$/.test(api))
      return this.#joinClassicGroup(api !== "SyncGroup");
    if (api.endsWith("GroupHeartbeat")) return this.#joinByHeartbeat(api);
    if (api === "StreamsGroupTopologyDescriptionUpdate") return this.#joinByHeartbeat("StreamsGroupHeartbeat");
    if (api === "TxnOffsetCommit") {
      const member = await this.#joinClassicGroup(true);
      return { ...member, ...(await this.#beginTransaction(member.groupId as string)) };
    }
    if (/Txn|InitProducerId/.test(api)) return this.#beginTransaction();
    if (ELECTION.test(api)) await this.#prepareElection(api, version);
    if (ELECTION.test(api) || api === "UpdateRaftVoter") return this.#quorum;
    if (api === "FetchSnapshot") return { ...this.#quorum, ...this.#findSnapshot() };
    if (api.endsWith("ShareGroupState")) return { groupId: "shipping" };
    if (api === "PushTelemetry") return this.#ask("GetTelemetrySubscriptions", {});
    if (api === "BrokerHeartbeat") return { brokerEpoch: await this.#register(2), currentMetadataOffset: 0n };
    if (api === "ShareFetch") await this.sendSample(catalog.api("AlterShareGroupOffsets"), 0);
    if (api === "ShareAcknowledge") {
      await this.sendSample(catalog.api("ShareFetch"), 1);
      return { shareSessionEpoch: 1 };
    }
    if (api === "CreateTopics") await this.#deleteTopics();
    if (api === "CreatePartitions" || api === "DeleteTopics") await this.#createTopics();
    if (api.startsWith("AlterPartition")) await this.#createTopics([1, 2]);
    if (api.startsWith("Sasl")) this.close();
    if (api === "SaslAuthenticate") await this.#ask("SaslHandshake", { mechanism: "PLAIN" });
    return {
      currentLeaderEpoch: 0,
      leaderEpoch: 0,
      partitionEpoch: 0,
      lastFetchedEpoch: 0,
      fetchOffset: 0n,
      offset: 0n,
    };
  }

  async #beginTransaction(groupId: Value = "billing"): Promise<StructValue> {
    const transactionalId = "order-writer-1";
    const { producerId, producerEpoch } = await this.#ask("InitProducerId", {
      transactionalId,
      transactionTimeoutMs: 30_000,
    });
    const producer = { producerId: producerId!, producerEpoch: producerEpoch! };
    await this.#ask("AddOffsetsToTxn", { transactionalId, ...producer, groupId });
    return { ...producer, v3AndBelowProducerId: producerId!, v3AndBelowProducerEpoch: producerEpoch! };
  }

  /** Each request gets later epochs, so that the election before it doesn't fence it. */
  async #prepareElection(api: string, version: number): Promise<void> {
    this.#epochShift += 100;
    // v0 has no endpoints, so the node must know the leader already.
    if (api !== "Vote" && version === 0) await this.sendSample(catalog.api("BeginQuorumEpoch"), 1);
  }

  async #joinClassicGroup(isSynced: boolean): Promise<StructValue> {
    const groupId = `billing-${++this.#groups}`;
    const { memberId, generationId } = await this.#ask(
      "JoinGroup",
      { ...makeSample("JoinGroup", 3), groupId, memberId: "" },
      3,
    );
    const member = { groupId, memberId: memberId!, generationId: generationId! };
    if (isSynced) await this.#ask("SyncGroup", member, 3);
    return { ...member, generationIdOrMemberEpoch: generationId! };
  }

  async #joinByHeartbeat(api: string): Promise<StructValue> {
    const groupId = `billing-${++this.#groups}`;
    const body: StructValue = { ...makeSample(api, 1), groupId, memberEpoch: 0 };
    if ("topicPartitions" in body) body.topicPartitions = [];
    const topology = { epoch: 5, subtopologies: [{ subtopologyId: "0", sourceTopics: ["orders"] }] };
    if ("topology" in body) Object.assign(body, { topology, activeTasks: [], userEndpoint: null });
    return { groupId, memberEpoch: (await this.#ask(api, body, 1)).memberEpoch! };
  }

  #findSnapshot(): StructValue {
    const files = readdirSync(join(this.#directory, "data/__cluster_metadata-0"));
    const [endOffset, epoch] = files
      .filter((name) => name.endsWith(".checkpoint"))
      .sort()
      .at(-1)!
      .split(/[-.]/);
    return { endOffset: BigInt(endOffset!), epoch: Number(epoch) };
  }

  async #register(brokerId: number): Promise<Value> {
    const { supportedFeatures } = await this.#ask(
      "ApiVersions",
      { clientSoftwareName: "a", clientSoftwareVersion: "1" },
      4,
    );
    const { clusterId } = await this.#ask("DescribeCluster", {});
    const { brokerEpoch } = await this.#ask("BrokerRegistration", {
      brokerId,
      clusterId: clusterId!,
      incarnationId: SAMPLE_UUID,
      listeners: [{ name: "PLAINTEXT", host: "127.0.0.1", port: this.#peerPort }],
      features: (supportedFeatures as StructValue[]).map(({ name, minVersion, maxVersion }) => ({
        name: name!,
        minSupportedVersion: minVersion!,
        maxSupportedVersion: maxVersion!,
      })),
      logDirs: [brokerId + SAMPLE_UUID.slice(1)],
    });
    return brokerEpoch as bigint;
  }

  async #createTopics(brokerIds: number[] = [1]): Promise<void> {
    await this.#deleteTopics();
    const assignments = [0, 1].map((partitionIndex) => ({ partitionIndex, brokerIds }));
    const topics = TOPICS.map((name) => ({ name, numPartitions: -1, replicationFactor: -1, assignments }));
    this.#topicId = findLeaves(await this.#ask("CreateTopics", { topics, timeoutMs: 10_000 }), /topicId/)[0]!;
  }

  async #deleteTopics(): Promise<void> {
    await this.#exchange(catalog.api("DeleteTopics"), { topicNames: TOPICS, timeoutMs: 10_000 }, 5);
  }

  async #ask(name: string, body: StructValue, version?: number): Promise<StructValue> {
    const api = catalog.api(name);
    for (let tries = 1; ; tries++) {
      const response = await this.#exchange(api, body, version ?? api.versions.highest);
      if (tries === 200 || !listErrors(response).some((error) => PASSING.test(error))) return response;
      await sleep(50);
    }
  }

  async #exchange(api: Api, body: StructValue, version: number): Promise<StructValue> {
    const channel = await this.#connect(api);
    try {
      await channel.write(
        encodeFrame(catalog, { api, direction: "request", version, header: channel.nextHeader(), body }),
      );
      const response = decodeFrame(catalog, api, "response", version, await channel.read());
      if (response.error) throw response.error;
      return response.body;
    } catch (error) {
      this.close();
      throw error;
    }
  }

  async #connect({ name, listeners }: Api): Promise<Channel> {
    const sasl = name.includes("DelegationToken")
      ? { mechanism: "PLAIN", username: "alice", password: "alice-secret" }
      : undefined;
    const isForBroker = listeners.includes("broker") && name !== "DescribeQuorum";
    const to = `127.0.0.1:${this.#port + (sasl || name.startsWith("Sasl") ? 1 : isForBroker ? 0 : 3)}`;
    const key = `${to} ${sasl?.username}`;
    if (!this.#channels.has(key)) this.#channels.set(key, await openChannel(targetOf({ to, sasl })));
    return this.#channels.get(key)!;
  }
}
