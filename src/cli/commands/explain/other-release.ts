import { type Catalog, defaultCatalog } from "../../../core/catalog/index.ts";
import type { Explanation, Verdict } from "../../../inspect/explanation/index.ts";
import {
  areMessagesIntact,
  areMessagesValid,
  describeRemovedVersion,
  listMessageVerdicts,
} from "../../../inspect/recognize/index.ts";

/**
 * Explains an input with the messages of one release. An intact request in a version that this release lacks keeps that
 * version, and has that as its fault.
 */
export function explainInRelease(catalog: Catalog, explainWith: (catalog: Catalog) => Explanation): Explanation {
  const inRelease = explainWith(catalog);
  const isRelease = catalog.release !== undefined && catalog.history === undefined;
  if (!isRelease || !inRelease.bytes) return inRelease;
  // A request of mostly zeros also fits some response.
  const isCertain = listMessageVerdicts(inRelease).every(({ certainty }) => certainty === "certain");
  if (isCertain && areMessagesValid(inRelease)) return inRelease;
  const inAllReleases = explainWith(defaultCatalog());
  if (!areMessagesIntact(inAllReleases)) return inRelease;
  const verdicts = inAllReleases.frames.length > 0 ? listMessageVerdicts(inAllReleases) : inAllReleases.verdicts;
  const faults = verdicts.map((verdict) => describeLackingVersion(catalog, verdict));
  for (const [i, fault] of faults.entries()) if (fault) verdicts[i]!.faults = [fault];
  return faults.some(Boolean) ? inAllReleases : inRelease;
}

function describeLackingVersion(catalog: Catalog, verdict: Verdict): string | undefined {
  const { reading, certainty, faults } = verdict;
  if (reading?.kind !== "frame" || reading.direction !== "request") return undefined;
  const isIntactFrame = reading.sizePrefix && faults.length === 0;
  if (certainty !== "certain" && !isIntactFrame) return undefined;
  const { api, version } = reading;
  const { apiKey, request } = defaultCatalog().api(api);
  if (catalog.findHeaderVersion("request", apiKey, version) !== undefined) return undefined;
  const { first } = defaultCatalog().releasesOf(request.name, version)!;
  const isNewer = first !== undefined && first.localeCompare(catalog.release!, "en", { numeric: true }) > 0;
  if (!isNewer) return describeRemovedVersion(defaultCatalog(), reading);
  return `Valid bytes, but Kafka ${catalog.release} doesn't have ${api} v${version}. It was added in ${first}.`;
}
