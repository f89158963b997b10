// A broker without sockets. It takes the place of every connection of a run, until the test ends.
import { onTestFinished, vi } from "vitest";
import { Links } from "../../../src/conformance/broker/connections/links.ts";
import type { Body, Rows } from "../../../src/conformance/broker/model/check.ts";
import type { Expectations } from "../../../src/conformance/broker/model/expectations.ts";
import { fitToVersion } from "../../../src/conformance/cluster/bodies.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import type { ApiName } from "../../../src/core/messages/index.ts";
import { encodeFrame } from "../../../src/core/protocol/index.ts";
import { type Channel, ChannelError, splitRequests } from "../../../src/live/client/index.ts";
import { inVirtualTime } from "../cluster/virtual-time.ts";

/** The address of node 1. Each node has its ID as its port. Nothing connects to them. */
export const ADDRESS = "127.0.0.1:1";

/** A request that the broker got. */
export interface MadeUpRequest {
  api: string;
  version: number;
  body: Body;
  nodeId: number;
  time: number;
}

/** Fields that replace the usual ones, the bytes after the correlation ID, or why no response comes. */
export type MadeUpReply = Body | Uint8Array | "closed" | "silent" | undefined;

interface MadeUpConnection {
  hasLogin: boolean;
  isOpen: boolean;
  splits: (number | undefined)[];
}

const catalog = defaultCatalog();

/** Keeps topics, and gives all other requests an empty response. The last node leads and coordinates everything. */
export class MadeUpBroker {
  readonly requests: MadeUpRequest[] = [];
  readonly connections: MadeUpConnection[] = [];
  readonly topics = new Set<string>();
  /** For each API, what it does instead. `count` is 1 for its first request. */
  replies: Partial<Record<ApiName, (request: MadeUpRequest, count: number) => MadeUpReply>> = {};
  nodeIds = [1];
  isDead = false;
  readonly #apiKeys: Body[];

  /** @param apis their names, each with its versions unless it has those of Kafka 4: `Metadata Fetch:4-12` */
  constructor(apis: string) {
    this.#apiKeys = `ApiVersions:0-3 ${apis}`.split(" ").map((word) => {
      const [name, first, last] = word.split(/[:-]/);
      const { apiKey, versions } = catalog.api(name!);
      return { apiKey, minVersion: Number(first ?? versions.lowest), maxVersion: Number(last ?? versions.highest) };
    });
    const spies = [
      vi.spyOn(Links.prototype, "open").mockImplementation(async ({ text }, { login } = {}) => this.#open(text, login)),
      vi.spyOn(Links.prototype, "deathOf").mockImplementation(async () => (this.isDead ? "refused" : undefined)),
    ];
    onTestFinished(() => {
      for (const spy of spies) spy.mockRestore();
    });
  }

  /** Returns the requests of an API. */
  list(api: ApiName): MadeUpRequest[] {
    return this.requests.filter((request) => request.api === api);
  }

  #open(address: string, login: false | undefined): Channel {
    const connection: MadeUpConnection = { hasLogin: login !== false, isOpen: true, splits: [] };
    const unread: (Uint8Array | "closed" | "silent")[] = [];
    this.connections.push(connection);
    const channel: Pick<Channel, "address" | "write" | "read" | "close"> = {
      address,
      write: async (bytes, split) => {
        connection.splits.push(split);
        for (const request of splitRequests(bytes))
          if (request.hasResponse) unread.push(this.#respond(request, Number(address.split(":")[1])));
      },
      read: async () => {
        const next = unread.shift() ?? "silent";
        if (typeof next === "string") throw new ChannelError(next, next, address, new Uint8Array(0));
        return next;
      },
      close: () => {
        connection.isOpen = false;
      },
    };
    return channel as Channel;
  }

  #respond({ frame, correlationId }: ReturnType<typeof splitRequests>[number], nodeId: number) {
    if (!frame || frame.error) return "closed";
    const { api, version } = frame;
    const request = { api: api.name, version, body: frame.body as Body, nodeId, time: Date.now() };
    this.requests.push(request);
    const reply = this.replies[api.name as ApiName]?.(request, this.list(api.name as ApiName).length);
    if (typeof reply === "string") return reply;
    if (reply instanceof Uint8Array) {
      const bytes = Buffer.concat([new Uint8Array(8), reply]);
      bytes.writeInt32BE(correlationId!, bytes.writeInt32BE(bytes.length - 4));
      return bytes;
    }
    const { struct } = catalog.layout(api.response.name, version);
    const body = fitToVersion(struct, { ...this.#handle(request), ...reply }, false);
    return encodeFrame(catalog, { api, direction: "response", version, header: { correlationId }, body });
  }

  #handle({ api, body }: MadeUpRequest): Body {
    const brokers = this.nodeIds.map((nodeId) => ({ nodeId, host: "127.0.0.1", port: nodeId }));
    if (api === "ApiVersions") return { apiKeys: this.#apiKeys };
    if (api === "FindCoordinator")
      return { ...brokers.at(-1), coordinators: [{ key: body.coordinatorKeys?.[0], ...brokers.at(-1) }] };
    if (api === "Metadata") return { brokers, controllerId: 1, topics: (body.topics ?? []).map(this.#describe) };
    if (api === "CreateTopics") for (const { name } of body.topics) this.topics.add(name);
    if (api !== "DeleteTopics") return {};
    const names: string[] = body.topicNames ?? body.topics.map(({ name }: Body) => name);
    return { responses: names.map((name) => ({ name, errorCode: this.topics.delete(name) ? 0 : 3 })) };
  }

  readonly #describe = ({ name }: Body): Body => {
    if (!this.topics.has(name)) return { name, errorCode: 3 };
    const leaderId = this.nodeIds.at(-1);
    const topicId = Buffer.from(name.padStart(16, "_").slice(-16)).toString("base64url");
    return {
      name,
      topicId,
      partitions: [{ leaderId, leaderEpoch: 0, replicaNodes: [leaderId], isrNodes: [leaderId] }],
    };
  };
}

/** Lets Kafka respond like the broker, apart from the rows that a function returns for a check. */
export function expectOwnRows(findOtherRows: (id: string) => Rows | false | undefined = () => false): Expectations {
  return (id, _version, seen) => [{ release: "4.4", rows: { ...seen, ...findOtherRows(id) } }];
}

/** Runs checks without waiting. */
export async function withoutWaiting<Result>(run: () => Promise<Result>): Promise<Result> {
  await loadCodecs();
  using _clock = vi.spyOn(performance, "now").mockImplementation(() => Date.now());
  return await inVirtualTime(run);
}
