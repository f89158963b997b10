import { defaultCatalog } from "../../../core/catalog/index.ts";
import type { ApiName } from "../../../core/messages/index.ts";
import stored from "./census.json" with { type: "json" };

/** What `scripts/record/census.ts` wrote. */
export interface Census {
  /** The clients, and how many requests of each were counted. */
  clients: { name: string; requests: number }[];
  /** For each API and version, such as `Fetch v11`, the indexes of the clients that sent it. */
  versions: Record<string, number[]>;
  /** For each shape, the indexes of the clients that sent it. */
  shapes: Record<string, number[]>;
}

/** The shapes of request that real clients have sent to Kafka. */
export const CENSUS: Census = stored;

/** Returns the clients that sent a shape during the census. Others may send it too, with other settings. */
export function listSenders(shape: string): string[] {
  return Object.hasOwn(CENSUS.shapes, shape) ? CENSUS.shapes[shape]!.map(nameClient) : [];
}

/** Returns the APIs that the clients and tools of the census have sent. Those with the most senders come first. */
export function listCommonApis(): ApiName[] {
  const apis = defaultCatalog().apis.map(({ name }) => name as ApiName);
  return apis
    .filter((api) => listSenders(api).length > 0)
    .sort((a, b) => listSenders(b).length - listSenders(a).length);
}

/** Returns the clients that sent a version of an API to Kafka. Others may send it to a broker with fewer versions. */
export function listVersionSenders(api: string, version: number): string[] {
  return (CENSUS.versions[`${api} v${version}`] ?? []).map(nameClient);
}

function nameClient(index: number): string {
  return CENSUS.clients[index]!.name;
}
