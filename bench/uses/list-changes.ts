import { USE_CHECKS, type UseCheck } from "../../src/conformance/broker/uses/uses.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { type DecodedFrame, encodeFrame } from "../../src/core/protocol/index.ts";
import { changeField } from "../../test/e2e/clients/uses/change-field.ts";
import { startWatchingProxy } from "../../test/e2e/clients/uses/watching-proxy.ts";
import { imitate } from "./compare.ts";

/** Plays each use once, and returns each possible change with the uses that would see it: `Fetch.sessionId = -1`. */
export async function listChanges(to: string): Promise<[change: string, checks: UseCheck[]][]> {
  // The second member sees the same fields as the first, and a real rebalance would take most of the time.
  const checks = USE_CHECKS.filter(({ use }) => use.clientCount === 1);
  const seen = await Promise.all(checks.map((check) => listChangesOfUse(check, to)));
  return [...new Set(seen.flatMap((changes) => [...changes]))]
    .filter((change) => !change.startsWith("ApiVersions"))
    .sort()
    .map((change) => [change, checks.filter((_, index) => seen[index]!.has(change))]);
}

async function listChangesOfUse(check: UseCheck, to: string): Promise<Set<string>> {
  const changes = new Set<string>();
  using proxy = await startWatchingProxy(to, (response, request) => {
    if (request.header.clientId === "kwire") return;
    for (const change of listChangesIn(response.body, response.api.name))
      if (canEncode(response, change)) changes.add(change);
  });
  await imitate([check], proxy.to);
  return changes;
}

function listChangesIn(value: unknown, path: string): string[] {
  if (typeof value === "number" || typeof value === "bigint") return value < 0 ? [] : [`${path} = -1`];
  if (typeof value !== "string" && (typeof value !== "object" || value === null)) return [];
  const isList = typeof value === "string" || value instanceof Uint8Array || Array.isArray(value);
  const ofList = isList && value.length > 0 ? [`${path} = empty`, `${path} = null`] : [];
  if (Array.isArray(value)) return [...ofList, ...value.flatMap((entry) => listChangesIn(entry, path))];
  return isList ? ofList : Object.entries(value).flatMap(([key, inner]) => listChangesIn(inner, `${path}.${key}`));
}

/** Only some fields can be null. */
function canEncode(response: DecodedFrame, change: string): boolean {
  const changed = { ...response, body: structuredClone(response.body) };
  changeField(change)(changed, response);
  try {
    return encodeFrame(defaultCatalog(), changed).length > 0;
  } catch {
    return false;
  }
}
