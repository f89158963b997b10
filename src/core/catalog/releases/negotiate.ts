import type { VersionRange } from "../../schema/index.ts";
import { API_KEYS } from "../api-keys.ts";
import type { ApiHistory } from "./api-history.ts";
import type { ApiVersionRanges } from "./supported-versions.ts";

/** Reason why a client and a server can't use an API. */
export type NoVersionReason = "only the server supports it" | "only the client supports it" | "no version in common";

/** Version of an API that a client and a server can use together. */
export interface Negotiated {
  apiKey: number;
  /** Name of the API; undefined if no release has the key. */
  name: string | undefined;
  client: VersionRange | undefined;
  server: VersionRange | undefined;
  /** The highest version that both have. */
  version: number | undefined;
  /** Reason why they can't use the API; undefined if there is a common version. */
  reason: NoVersionReason | undefined;
}

/** Finds the highest common version of each API that the client or the server has. The result is sorted by key. */
export function negotiate(history: ApiHistory, client: ApiVersionRanges, server: ApiVersionRanges): Negotiated[] {
  const names = new Map(history.apis.map(({ apiKey, name }) => [apiKey, name]));
  const keys = [...new Set([...client.keys(), ...server.keys()])].sort((a, b) => a - b);
  return keys.map((apiKey) => {
    const ours = client.get(apiKey);
    const theirs = server.get(apiKey);
    const common = ours && theirs && ours.intersect(theirs);
    const version = common && !common.isEmpty ? common.highest : undefined;
    const reason = version === undefined ? reasonOf(ours, theirs) : undefined;
    return { apiKey, name: names.get(apiKey), client: ours, server: theirs, version, reason };
  });
}

/**
 * Returns warnings about the negotiated versions, one sentence each.
 * @source Kafka 4.0.0: see {@link advertisedVersions}
 */
export function cautions(rows: readonly Negotiated[]): string[] {
  const produce = rows.find(({ apiKey }) => apiKey === API_KEYS.Produce);
  const isRefused = produce?.version !== undefined && produce.version < 3 && produce.server!.highest >= 12;
  return isRefused ? [`Produce v${produce.version}: Kafka 4 brokers advertise it, but accept only v3 and later`] : [];
}

function reasonOf(client: VersionRange | undefined, server: VersionRange | undefined): NoVersionReason {
  if (!client) return "only the server supports it";
  return server ? "no version in common" : "only the client supports it";
}
