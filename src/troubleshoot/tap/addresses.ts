import { defaultCatalog } from "../../core/catalog/index.ts";
import type { SentRequest } from "../../core/conversation/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import { apiKeys } from "../../core/messages/index.ts";
import { entriesAt } from "../../live/faults/index.ts";

/** The responses that tell clients where brokers are, each with its list and its first version that has addresses. */
const ADDRESS_LISTS: ReadonlyMap<number, { key: string; since: number }> = new Map([
  [apiKeys.Metadata, { key: "brokers", since: 0 }],
  [apiKeys.DescribeCluster, { key: "brokers", since: 0 }],
  [apiKeys.FindCoordinator, { key: "coordinators", since: 0 }],
  [apiKeys.Produce, { key: "nodeEndpoints", since: 10 }],
  [apiKeys.Fetch, { key: "nodeEndpoints", since: 16 }],
  [apiKeys.ShareFetch, { key: "nodeEndpoints", since: 0 }],
  [apiKeys.ShareAcknowledge, { key: "nodeEndpoints", since: 0 }],
]);

/** A server that a response names. */
export interface ClusterNode {
  /** `broker 1` or `controller 1`. One node ID can be both, on different ports. */
  name: string;
  /** The entry in the response. Change it to send clients elsewhere. */
  entry: { host: string; port: number };
}

/** Returns the ID in a node's name. Undefined unless it is a broker. */
export function nodeIdOf(name: string): number | undefined {
  return name.startsWith("broker ") ? Number(name.slice("broker ".length)) : undefined;
}

/** Whether a response must be decoded for its addresses. */
export function mayHaveAddresses({ apiKey, apiVersion }: SentRequest): boolean {
  return apiVersion >= (ADDRESS_LISTS.get(apiKey)?.since ?? Number.POSITIVE_INFINITY);
}

/** Lists the servers in a response. Entries with an error have no valid port. */
export function nodesIn(apiKey: number, body: StructValue): ClusterNode[] {
  const list = ADDRESS_LISTS.get(apiKey);
  if (!list) return [];
  return [body, ...entriesAt(body, list.key)]
    .filter(({ port }) => Number(port) > 0 && Number(port) <= 65535)
    .map((entry) => ({
      name: `${body.endpointType === 2 ? "controller" : "broker"} ${entry.nodeId ?? entry.brokerId}`,
      entry: entry as ClusterNode["entry"],
    }));
}

/** Removes versions from an ApiVersions response whose addresses the tap couldn't find. Returns a line for each API. */
export function capVersions(body: StructValue): string[] {
  const lines: string[] = [];
  body.apiKeys = entriesAt(body, "apiKeys").filter((entry) => {
    if (!ADDRESS_LISTS.has(entry.apiKey as number)) return true;
    const { name, versions } = defaultCatalog().api(entry.apiKey as number);
    if (Number(entry.maxVersion) <= versions.highest) return true;
    lines.push(
      `the broker has ${name} v${entry.maxVersion}, but clients get at most v${versions.highest}, the newest that kwire knows`,
    );
    entry.maxVersion = versions.highest;
    return Number(entry.minVersion) <= versions.highest;
  });
  return lines;
}
