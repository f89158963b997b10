import { randomUUID } from "node:crypto";
import type { AnyResponse, OfferedApi } from "../../../../src/conformance/cluster/bodies.ts";
import { summarize } from "./summary.ts";

/** A topic with one partition, in leader epoch 0. */
export interface TrialTopic {
  name: string;
  topicId: string;
  leader: number;
}

/** A cluster that takes part in the comparison. */
export interface ComparedCluster {
  /** Returns the response's body, which is empty if none arrives. Without a node, any node gets the request. */
  send<Api extends OfferedApi>(api: Api, version: number, body: object, nodeId?: number): Promise<AnyResponse<Api>>;
  createTopic(): Promise<TrialTopic>;
  /** Waits until a transaction that is ending has its markers. */
  waitForMarkers(transactionalId: string, coordinator: number): Promise<void>;
}

/** Requests that each cluster gets. No trial depends on another. */
export interface Trial {
  id: string;
  run(conversation: Conversation): Promise<void>;
}

interface Routing {
  groupId?: string;
  groups?: { groupId: string }[];
  transactionalId?: string | null;
  v3AndBelowTransactionalId?: string;
}

/** The requests of one trial, with its own topic, group and transactional ID. */
export class Conversation {
  /** The group ID, and also the transactional ID. */
  readonly key = `kwire-comparison-${randomUUID()}`;
  readonly topic: TrialTopic;
  readonly exchanges: { request: string; answer: string }[] = [];
  /** The IDs and epochs from the latest responses. */
  producer = { producerId: -1n, producerEpoch: -1 };
  member = { memberId: "", epoch: -1 };
  readonly #cluster: ComparedCluster;
  readonly #coordinators = new Map<string, number>();

  constructor(cluster: ComparedCluster, topic: TrialTopic) {
    this.#cluster = cluster;
    this.topic = topic;
  }

  /** Sends a request to its leader or coordinator. */
  async send<Api extends OfferedApi>(api: Api, version: number, body: object): Promise<AnyResponse<Api>> {
    const routing = (api === "Produce" ? {} : body) as Routing;
    const groupId = api === "OffsetFetch" && version >= 8 ? routing.groups![0]?.groupId : routing.groupId;
    const transactionalId = routing.transactionalId ?? routing.v3AndBelowTransactionalId;
    const key = groupId ?? transactionalId;
    const nodeId =
      key === undefined ? this.topic.leader : await this.#findCoordinator(key, groupId === undefined ? 1 : 0);
    const response = await this.#cluster.send(api, version, body, nodeId);
    if (transactionalId) await this.#cluster.waitForMarkers(transactionalId, nodeId);
    return response;
  }

  /** Sends a request whose response is compared. */
  async compare<Api extends OfferedApi>(api: Api, version: number, body: object, note = ""): Promise<AnyResponse<Api>> {
    const response = await this.send(api, version, body);
    this.exchanges.push({
      request: `${api} v${version} ${note}`.trim(),
      answer: summarize(api, response as object, this.topic.name),
    });
    return response;
  }

  async #findCoordinator(key: string, keyType: number): Promise<number> {
    const name = `${keyType} ${key}`;
    if (!this.#coordinators.has(name))
      this.#coordinators.set(name, (await this.#cluster.send("FindCoordinator", 3, { key, keyType })).nodeId!);
    return this.#coordinators.get(name)!;
  }
}

/** Runs a trial, and returns the exchanges to compare. */
export async function runTrial(trial: Trial, cluster: ComparedCluster): Promise<Conversation["exchanges"]> {
  const conversation = new Conversation(cluster, await cluster.createTopic());
  await trial.run(conversation);
  return conversation.exchanges;
}
