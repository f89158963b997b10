import { defaultCatalog } from "../../../core/catalog/index.ts";
import type { ApiName } from "../../../core/messages/index.ts";
import type { ApiVersionsBody } from "../../../live/client/index.ts";
import { UseProblem } from "./problem.ts";
import type { WireProfile } from "./profile.ts";

/** Returns the versions of an API that a client could send to a broker, from the highest down. */
export function listSharedVersions(profile: WireProfile, advertised: ApiVersionsBody, api: ApiName): number[] {
  const offered = findOffered(advertised, api);
  const range = profile.versions[api];
  if (!offered || !range) return [];
  const lowest = profile.habits.includes("ignoresLowestVersion") ? range[0] : Math.max(range[0], offered.minVersion);
  const highest = Math.min(range[1], offered.maxVersion);
  return Array.from({ length: highest - lowest + 1 }, (_, i) => highest - i);
}

/**
 * Returns the version that a client negotiates.
 * @param isUsable leaves out the versions that its conversation rules out
 * @throws UseProblem if the client and the broker have no usable version in common
 */
export function chooseVersion(
  profile: WireProfile,
  advertised: ApiVersionsBody,
  api: ApiName,
  isUsable: (version: number) => boolean = () => true,
): number {
  const version = listSharedVersions(profile, advertised, api).find(isUsable);
  if (version !== undefined) return version;
  const { minVersion, maxVersion } = requireOffered(advertised, api);
  const clientRange = profile.versions[api];
  // If the ranges overlap, something else rules those versions out, such as a missing topic ID.
  const hasOtherRange = clientRange && listSharedVersions(profile, advertised, api).length === 0;
  const obstacle = hasOtherRange
    ? `but ${profile.name} has ${formatRange(clientRange[0], clientRange[1])}`
    : "which the client can't use";
  const reason =
    maxVersion < Math.max(minVersion, 0)
      ? `the broker advertises ${api} without a valid version`
      : `the broker has ${api} ${formatRange(minVersion, maxVersion)}, ${obstacle}`;
  throw new UseProblem("stops", reason, { api, symptom: { kind: "missing-api" } });
}

function formatRange(lowest: number, highest: number): string {
  return lowest === highest ? `v${lowest}` : `v${lowest} to v${highest}`;
}

/**
 * Returns the versions that the broker has of an API.
 * @throws UseProblem if it has none
 */
export function requireOffered(advertised: ApiVersionsBody, api: ApiName): ApiVersionsBody["apiKeys"][number] {
  const offered = findOffered(advertised, api);
  if (!offered)
    throw new UseProblem("stops", `the broker doesn't advertise ${api}`, { api, symptom: { kind: "missing-api" } });
  return offered;
}

function findOffered({ apiKeys }: ApiVersionsBody, api: ApiName): ApiVersionsBody["apiKeys"][number] | undefined {
  const { apiKey } = defaultCatalog().api(api);
  return apiKeys.find((entry) => entry.apiKey === apiKey);
}
