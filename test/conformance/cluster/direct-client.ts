import { test } from "vitest";
import { type AnyResponse, fitToVersion, type OfferedApi } from "../../../src/conformance/cluster/bodies.ts";
import { NodeCall, type NodeConnection } from "../../../src/conformance/cluster/call.ts";
import { type ClusterTraits, ScriptedCluster } from "../../../src/conformance/cluster/cluster.ts";
import { FaultSchedule, parseFault } from "../../../src/conformance/cluster/index.ts";
import { respond } from "../../../src/conformance/cluster/respond.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { decode } from "../../../src/core/codec/index.ts";
import { apiKeys } from "../../../src/core/messages/index.ts";
import { encodeFrame } from "../../../src/core/protocol/index.ts";
import { encodeBatch, type NewBatch } from "../../../src/core/records/index.ts";
import { inVirtualTime } from "./virtual-time.ts";

const catalog = defaultCatalog();
/** Kafka refuses the defaults of these fields. */
const REQUIRED = {
  clientSoftwareName: "test",
  clientSoftwareVersion: "1",
  groupId: "g",
  sessionTimeoutMs: 6000,
  protocolType: "consumer",
  transactionTimeoutMs: 1000,
};

/** Encodes a request. It leaves out the fields that the version lacks. */
export function encodeRequest(name: keyof typeof apiKeys, version: number, fields: object = {}): Uint8Array {
  const api = catalog.findApi(apiKeys[name])!;
  const body = fitToVersion(
    catalog.bodyLayout(api, "request", version).struct,
    { ...REQUIRED, ...(name === "EndTxn" && { transactionalId: "t" }), ...fields },
    false,
  );
  return encodeFrame(catalog, { api, direction: "request", version, header: { correlationId: 7 }, body });
}

/** Encodes a batch with one record for each timestamp. */
export function makeBatch(fields: Partial<NewBatch> = {}, timestamps = [1]): Uint8Array {
  return encodeBatch({ records: timestamps.map((timestamp) => ({ timestamp, value: null })), ...fields });
}

/** Sends requests to a scripted cluster without a socket. */
export class DirectClient {
  readonly cluster: ScriptedCluster;
  /** By node ID. Clear it to connect again. */
  readonly connections = new Map<number, NodeConnection>();
  lastCall!: NodeCall;
  onCall: (call: NodeCall) => void = () => {};

  constructor(cluster: ScriptedCluster) {
    this.cluster = cluster;
  }

  /** What a report would say about the last request. */
  get lines(): string[] {
    return this.lastCall.lines.map(({ partition, request, result }) =>
      [partition, request, "→", result].filter(Boolean).join(" "),
    );
  }

  async sendBytes(bytes: Uint8Array, nodeId = 1): Promise<NodeCall> {
    const login = this.cluster.options.sessionLifetimeMs === undefined ? "done" : "handshake";
    if (!this.connections.has(nodeId))
      this.connections.set(nodeId, {
        nodeId,
        port: 9092,
        clientPort: 50_000,
        login,
        expiresAt: Infinity,
        waitingCount: 0,
        isOpen: true,
      });
    const call = new NodeCall(this.connections.get(nodeId)!, bytes);
    call.responseBytes = await respond(this.cluster, call);
    call.respondedAt = Date.now();
    this.lastCall = call;
    this.onCall(call);
    return call;
  }

  /** Returns the response's body, which is empty if the cluster closes the connection. */
  async send<Api extends OfferedApi>(
    api: Api,
    version: number,
    fields: object = {},
    nodeId = 1,
  ): Promise<AnyResponse<Api>> {
    const { responseBytes, unknownTags } = await this.sendBytes(encodeRequest(api, version, fields), nodeId);
    const layout = catalog.layout(`${api}Response`, version);
    const tagsSize = unknownTags === "header" ? 7 : Number(layout.struct.flexible && api !== "ApiVersions");
    return (responseBytes ? decode(layout, responseBytes, { start: 8 + tagsSize }).value : {}) as AnyResponse<Api>;
  }

  /** Sends a request for group `g` or transactional ID `t`. */
  askCoordinator<Api extends OfferedApi>(api: Api, version: number, fields: object = {}): Promise<AnyResponse<Api>> {
    const isOfTransaction = ["InitProducerId", "AddPartitionsToTxn", "EndTxn"].includes(api);
    return this.send(
      api,
      version,
      { transactionalId: "t", ...fields },
      this.cluster[isOfTransaction ? "transactionCoordinator" : "coordinator"],
    );
  }

  /** Returns the partition's result. */
  async produce(
    records: Uint8Array | null,
    { name = "a", index = 0, nodeId = 1, version = 12, acks = -1, transactionalId = null as string | null } = {},
  ) {
    const topicData = [{ name, partitionData: [{ index, records }] }];
    const { responses } = await this.send("Produce", version, { acks, transactionalId, topicData }, nodeId);
    return responses?.[0]?.partitionResponses?.[0] ?? {};
  }

  /** Fetches from topic `a`. The fields go into both the request and its partition, whose result it returns. */
  async fetch(fetchOffset: bigint, fields: object = {}, nodeId = 1) {
    const topics = [{ topic: "a", partitions: [{ fetchOffset, partitionMaxBytes: 1 << 20, ...fields }] }];
    return (await this.send("Fetch", 12, { topics, ...fields }, nodeId)).responses![0]!.partitions![0]!;
  }

  /** Commits an offset of topic `a`, and returns the error code. */
  async commit(committedOffset: bigint, fields: object = {}, version = 9) {
    const topics = [{ name: "a", partitions: [{ committedOffset, ...fields }] }];
    return (await this.askCoordinator("OffsetCommit", version, { topics, ...fields })).topics![0]!.partitions![0]!
      .errorCode;
  }
}

/** Makes a client of a new cluster. Partition `a-0` is on node 1 and starts at 10. `a-1` is on node 2, which coordinates groups. */
export function makeClient(traits: ClusterTraits = {}): DirectClient {
  const cluster = new ScriptedCluster(traits);
  cluster.createTopic("a", [10n, 0n]);
  return new DirectClient(cluster);
}

/** Gives a client's cluster the faults of some lines of a case file. */
export function schedule({ cluster }: DirectClient, ...lines: string[]): FaultSchedule {
  const faults = new FaultSchedule(
    cluster,
    lines.map((line) => parseFault(line)),
  );
  cluster.script.schedule = faults;
  return faults;
}

/** Adds a test that has its own cluster, and runs in virtual time. */
export function testCluster(
  name: string,
  run: (client: DirectClient, cluster: ScriptedCluster) => Promise<void>,
  traits: ClusterTraits = {},
): void {
  test(name, () => {
    const client = makeClient(traits);
    return inVirtualTime(() => run(client, client.cluster));
  });
}
