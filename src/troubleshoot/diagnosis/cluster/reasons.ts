// Why a fact is missing. Each reason comes from the request that would have shown the fact.
import { hasTrait } from "../../../core/error-traits/index.ts";
import type { Ledger, Query } from "../../ledger/index.ts";

/** The probe can't use lower versions: they create topics, or lack a field that it needs. */
const LOWEST_VERSIONS: Readonly<Record<string, number>> = { Metadata: 4, Fetch: 4, ListOffsets: 2, OffsetFetch: 2 };

/** Returns the name of an error code. */
export function nameError(code: number, { catalog }: Ledger): string {
  return catalog.findError(code)?.name ?? `error ${code}`;
}

/** Whether an error code means that the user lacks an ACL. */
export function isDenial(code: number | undefined): boolean {
  return code !== undefined && hasTrait(code, "notAuthorized");
}

/** Says so if the cluster lacks an API, or the versions that the probe needs. */
export function explainMissingApi(query: Query, { probe, catalog }: Ledger): string | undefined {
  const api = nameApi(query);
  const { maxVersions } = probe.queries;
  if (!maxVersions) return undefined;
  const [highest, lowest = 0] = [maxVersions.get(catalog.api(api).apiKey), LOWEST_VERSIONS[api]];
  if (highest === undefined) return `the cluster doesn't offer ${api}`;
  return highest < lowest ? `kwire needs ${api} v${lowest} or later, and the cluster only has v${highest}` : undefined;
}

/** Says why the latest request got no usable response. Undefined if it got one. */
export function explainNoResponse(query: Query, nodeId: number | undefined, ledger: Ledger): string | undefined {
  const { queries, brokers } = ledger.probe;
  const result = queries.find(query, nodeId);
  if (result?.isAnswered) return undefined;
  const api = nameApi(query);
  if (!result) return explainMissingApi(query, ledger) ?? `kwire didn't get as far as sending ${api}`;
  if (result.outcome === "response") return `kwire can't read the response to ${api}`;
  if (result.outcome === "closed-by-broker") return `the broker closed the connection at ${api}`;
  if (result.outcome !== "closed-by-client") return `kwire stopped before the response to ${api}`;
  const isThrottled = brokers.unanswered.some((request) => request.exchange === result.exchange && request.isThrottled);
  return isThrottled ? `${api} timed out while a quota throttled kwire` : `${api} got no response in time`;
}

/**
 * Says why the latest request failed, also if its response has an error. Undefined if it worked.
 * @param acl is named if the error is a denial
 */
export function explainFailure(
  query: Query,
  nodeId: number | undefined,
  ledger: Ledger,
  acl: string,
): string | undefined {
  const code = ledger.probe.queries.find(query, nodeId)?.errorCode;
  return code ? explainError(query, code, ledger, acl) : explainNoResponse(query, nodeId, ledger);
}

/** Names an error, or the ACL if it is a denial. */
export function explainError(query: Query, code: number, ledger: Ledger, acl: string): string {
  return isDenial(code) ? `the user needs ${acl}` : `${nameApi(query)} failed with ${nameError(code, ledger)}`;
}

function nameApi(query: Query): string {
  return query.split(" ")[0]!;
}
