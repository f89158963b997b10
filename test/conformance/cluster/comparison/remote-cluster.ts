import { randomUUID } from "node:crypto";
import { connect } from "node:net";
import type { AnyResponse, OfferedApi } from "../../../../src/conformance/cluster/bodies.ts";
import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { decode } from "../../../../src/core/codec/index.ts";
import { type apiKeys, errorCodes } from "../../../../src/core/messages/index.ts";
import { until } from "../../../e2e/kafka/cluster.ts";
import { encodeRequest } from "../direct-client.ts";
import type { ComparedCluster, TrialTopic } from "./conversation.ts";

const SILENCE_MS = 10_000;
const NOT_READY: readonly unknown[] = [errorCodes.COORDINATOR_LOAD_IN_PROGRESS, errorCodes.COORDINATOR_NOT_AVAILABLE];

interface Address {
  host: string;
  port: number;
}

/** Any cluster with a plaintext listener. It keeps the topics and groups of the trials. */
export class RemoteCluster implements ComparedCluster {
  readonly #bootstrap: Address;
  readonly #nodes = new Map<number | undefined, Address>();

  constructor(bootstrap: Address) {
    this.#bootstrap = bootstrap;
  }

  /** Finds the nodes, and waits for both kinds of coordinator. */
  async prepare(): Promise<void> {
    const { brokers } = await this.send("Metadata", 9, { topics: [] });
    for (const broker of brokers!) this.#nodes.set(broker.nodeId, broker as Address);
    for (const keyType of [0, 1]) await this.send("FindCoordinator", 3, { key: "kwire", keyType });
    // No trial may get producer ID 0, because that is one of the wrong values.
    for (const nodeId of this.#nodes.keys()) await this.send("InitProducerId", 2, { transactionalId: null }, nodeId);
  }

  send<Api extends OfferedApi>(api: Api, version: number, body: object, nodeId?: number): Promise<AnyResponse<Api>> {
    return until(`a coordinator for ${api}`, async () => {
      const response = await this.#exchange<{ errorCode?: number }>(api, version, body, nodeId);
      return !NOT_READY.includes(response.errorCode) && (response as AnyResponse<Api>);
    });
  }

  async createTopic(): Promise<TrialTopic> {
    const name = `kwire-comparison-${randomUUID()}`;
    await this.#exchange("CreateTopics", 5, { topics: [{ name, numPartitions: 1, replicationFactor: 1 }] });
    return until(`the topic ${name}`, async () => {
      const request = {
        topics: [{ name, partitions: [{ timestamp: -1n }] }],
        allowAutoTopicCreation: false,
        replicaId: -1,
      };
      const views = await Promise.all([...this.#nodes.keys()].map((id) => this.send("Metadata", 12, request, id)));
      if (views.some(({ topics }) => topics![0]!.errorCode)) return false;
      const { topicId, partitions } = views[0]!.topics![0]!;
      const leader = partitions![0]!.leaderId!;
      const { topics } = await this.send("ListOffsets", 1, request, leader);
      return !topics![0]!.partitions![0]!.errorCode && { name, topicId: topicId!, leader };
    });
  }

  async waitForMarkers(transactionalId: string, coordinator: number): Promise<void> {
    await until(`the markers of ${transactionalId}`, async () => {
      const { transactionStates } = await this.#exchange<{ transactionStates?: { transactionState: string }[] }>(
        "DescribeTransactions",
        0,
        { transactionalIds: [transactionalId] },
        coordinator,
      );
      return !transactionStates?.[0]?.transactionState.startsWith("Prepare");
    });
  }

  /** Each request has its own connection, because some make the broker close it. */
  #exchange<Body>(api: keyof typeof apiKeys, version: number, body: object, nodeId?: number): Promise<Body> {
    const { host, port } = this.#nodes.get(nodeId) ?? this.#bootstrap;
    const layout = defaultCatalog().layout(`${api}Response`, version);
    const start = layout.flexible && api !== "ApiVersions" ? 9 : 8;
    return new Promise((resolve, reject) => {
      let bytes = Buffer.alloc(0);
      const socket = connect(port, host).setTimeout(SILENCE_MS, () => socket.destroy());
      socket.on("error", (error: NodeJS.ErrnoException) => error.code === "ECONNRESET" || reject(error));
      socket.on("close", () => resolve({} as Body));
      socket.on("data", (chunk: Buffer) => {
        bytes = Buffer.concat([bytes, chunk]);
        if (bytes.length < 4 || bytes.length < 4 + bytes.readInt32BE()) return;
        const { value, error } = decode(layout, bytes, { start });
        if (error) reject(error);
        else resolve(value as Body);
        socket.destroy();
      });
      socket.write(encodeRequest(api, version, body));
    });
  }
}
