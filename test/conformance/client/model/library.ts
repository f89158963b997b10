import { setTimeout as sleep } from "node:timers/promises";
import type { AdapterEvent, Feature, SEEK } from "../../../../src/conformance/client/contract.ts";
import type { JobRound } from "../../../../src/conformance/client/job-records.ts";
import { getVersions } from "../../../../src/conformance/cluster/apis/discovery.ts";
import type { AnyResponse, OfferedApi } from "../../../../src/conformance/cluster/bodies.ts";
import type { ScriptedCluster } from "../../../../src/conformance/cluster/cluster.ts";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { DirectClient } from "../../cluster/direct-client.ts";

/** A job of `docs/adapters-reference.md`. */
export interface Job {
  action: "produce" | "consume";
  needs: Feature[];
  bootstrap: string;
  requestTimeoutMs?: number;
  idempotent: boolean;
  transactionalId: string | null;
  compression: "none" | "gzip";
  rounds: JobRound[];
  topics: string[];
  groupProtocol: "classic" | "consumer";
  assignor?: string;
  instanceId?: string;
  rack?: string;
  processingMs?: number;
  closeAfter?: number;
  seek?: typeof SEEK;
}

/** Something that the library does wrong, or differently. */
export type Quirk =
  | "high-offsets"
  | "commits-last-offset"
  | "confirms-errors"
  | "gives-up"
  | "keeps-metadata"
  | "keeps-when-fenced"
  | "keeps-positions"
  | "only-changes"
  | "stale-is-none"
  | "crashes"
  | "no-user-data"
  | "short-assignment"
  | "skips-records"
  | "no-flush";

/** The newest versions that name topics, and have one group in a request. */
const VERSIONS: Partial<Record<OfferedApi, number>> = {
  Produce: 12,
  Fetch: 12,
  FindCoordinator: 3,
  OffsetFetch: 7,
  OffsetCommit: 9,
};
const BACKOFF_MS = 250;
const DEFAULT_TIMEOUT_MS = 1500;

/** The connections and the metadata of a small client library. It sends one request at a time. */
export class Library extends DirectClient {
  job!: Job;
  quirks: readonly string[] = [];
  print!: (event: AdapterEvent) => void;
  isKilled = false;
  /** By partition: `a-0`. */
  readonly leaders = new Map<string, number>();
  #coordinator: number | undefined;
  #lastNode = 0;
  #downNode: number | undefined;

  constructor(cluster: ScriptedCluster) {
    super(cluster);
    cluster.setListening = (_port, isListening) => {
      this.#downNode = isListening ? undefined : this.#lastNode;
    };
  }

  has(quirk: Quirk): boolean {
    return this.quirks.includes(quirk);
  }

  /** Once the adapter is killed, it never ends. */
  async pause(ms = BACKOFF_MS): Promise<void> {
    if (ms > 0) await sleep(ms);
    if (this.isKilled) await new Promise(() => {});
  }

  chooseVersion(api: OfferedApi): number {
    if (api === "OffsetFetch" && this.job.groupProtocol === "consumer") return 9;
    return Math.min(VERSIONS[api] ?? Infinity, getVersions(this.cluster, api).maxVersion);
  }

  /** Returns undefined if no response arrives. */
  async ask<Api extends OfferedApi>(api: Api, fields: object, nodeId: number): Promise<AnyResponse<Api> | undefined> {
    await this.pause(0);
    if (!this.cluster.findNode(nodeId) || nodeId === this.#downNode) return undefined;
    this.#lastNode = nodeId;
    const response = await this.send(api, this.chooseVersion(api), fields, nodeId);
    const { connection, delivery } = this.lastCall;
    const { throttleTimeMs = 0 } = response as { throttleTimeMs?: number };
    const isSilent = connection.isSilent || delivery === "none";
    await this.pause(isSilent ? (this.job.requestTimeoutMs ?? DEFAULT_TIMEOUT_MS) : throttleTimeMs);
    if (!isSilent && delivery !== "close" && delivery !== "half") return response;
    if (this.has("crashes")) throw new Error("the connection is lost");
    this.connections.delete(nodeId);
    return undefined;
  }

  async refreshMetadata(): Promise<void> {
    if (this.has("keeps-metadata") && this.leaders.size > 0) return;
    const names = this.job.rounds?.flatMap(({ records }) => records.map(({ topic }) => topic)) ?? ["a", "b"];
    const { topics = [] } = await this.#askAnyNode("Metadata", {
      topics: [...new Set(names)].map((name) => ({ name })),
    });
    for (const { name, partitions = [] } of topics)
      for (const { partitionIndex, leaderId } of partitions) this.leaders.set(`${name}-${partitionIndex}`, leaderId!);
  }

  /** Repeats a request until the coordinator has handled it. */
  async callCoordinator<Api extends OfferedApi>(api: Api, fields: object): Promise<AnyResponse<Api>> {
    const { transactionalId } = this.job;
    const key = transactionalId ? { key: transactionalId, keyType: 1 } : { key: "g" };
    for (; ; await this.pause()) {
      this.#coordinator ??= (await this.#askAnyNode("FindCoordinator", key)).nodeId!;
      const response = await this.ask(api, fields, this.#coordinator);
      const errorCode = response ? findError(response) : errorCodes.NOT_COORDINATOR;
      if (errorCode === errorCodes.NOT_COORDINATOR || errorCode === errorCodes.COORDINATOR_NOT_AVAILABLE)
        this.#coordinator = undefined;
      else if (!BUSY.includes(errorCode)) return response!;
    }
  }

  async #askAnyNode<Api extends OfferedApi>(api: Api, fields: object): Promise<AnyResponse<Api>> {
    for (; ; await this.pause())
      for (const { nodeId } of [...this.cluster.nodes]) {
        const response = await this.ask(api, fields, nodeId);
        if (response) return response;
      }
  }
}

const BUSY: number[] = [
  errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
  errorCodes.CONCURRENT_TRANSACTIONS,
  errorCodes.UNSTABLE_OFFSET_COMMIT,
];

/** Returns the first error code of a response or its parts, or 0. */
export function findError(value: unknown): number {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return 0;
  const codes = Object.entries(value).map(([key, part]) => (/errorCode$/i.test(key) ? Number(part) : findError(part)));
  return codes.find(Boolean) ?? 0;
}

/** Groups names such as `a-0` as a request does. */
export function groupByTopic(names: Iterable<string>): { name: string; indexes: number[] }[] {
  const groups = Map.groupBy(names, (name) => name.split("-")[0]!);
  return Array.from(groups, ([name, same]) => ({ name, indexes: same.map((one) => Number(one.split("-")[1])) }));
}
