import type { VersionRange } from "../../schema/index.ts";
import { API_KEYS } from "../api-keys.ts";
import type { ApiHistory, Listener } from "./api-history.ts";
import { type ApiVersionRanges, advertisedVersions, isSameRanges } from "./supported-versions.ts";

/** A difference between the versions that a server advertises and those of a release. */
export interface VersionDifference {
  apiKey: number;
  /** Name of the API; undefined if no release has the key. */
  name: string | undefined;
  /** The server's versions; undefined if it doesn't advertise the API. */
  advertised: VersionRange | undefined;
  /** The release's versions; undefined if it doesn't have the API. */
  expected: VersionRange | undefined;
}

/** The similarity between a server and a kind of server in a release. */
export interface ReleaseGuess {
  release: string;
  listener: Listener;
  /** Whether `unstable.api.versions.enable` is set. */
  unstable: boolean;
  /** 0 if both advertise the same. */
  distance: number;
  /** Number of APIs that both advertise with the same versions. */
  sameCount: number;
  differences: VersionDifference[];
  /** APIs that the server doesn't advertise because it isn't configured for them. They don't count as differences. */
  unset: string[];
}

const LISTENERS: readonly Listener[] = ["broker", "zkBroker", "controller"];
/** Higher than the number of APIs that can be missing. */
const OTHER_WEIGHT = 1000;

/**
 * GetTelemetrySubscriptions and PushTelemetry. Brokers advertise them only if they have a plug-in for client metrics.
 * @source Kafka 3.7.0, `ApiVersionsResponse.filterApis`
 */
const TELEMETRY: readonly number[] = [71, 72];

/**
 * Compares the versions that a server advertises with every kind of server in every release. Returns the most similar
 * first, then the oldest. A missing API counts less than a different or additional one, because other servers omit APIs
 * but add none.
 */
export function guessRelease(history: ApiHistory, advertised: ApiVersionRanges): ReleaseGuess[] {
  const names = new Map(history.apis.map(({ apiKey, name }) => [apiKey, name]));
  const guesses: ReleaseGuess[] = [];
  for (const release of history.releases) {
    for (const listener of LISTENERS) {
      const stable = advertisedVersions(history, release, { listeners: [listener] });
      // Skip servers without any APIs, and those without ApiVersions: they can't have sent this response.
      if (!stable.has(API_KEYS.ApiVersions)) continue;
      const all = advertisedVersions(history, release, { listeners: [listener], unstable: true });
      guesses.push({ release, listener, unstable: false, ...compare(names, advertised, stable) });
      if (!isSameRanges(stable, all))
        guesses.push({ release, listener, unstable: true, ...compare(names, advertised, all) });
    }
  }
  return guesses.sort((a, b) => a.distance - b.distance);
}

/** Returns the guesses that are as similar as the first. */
export function nearestGuesses(guesses: readonly ReleaseGuess[]): ReleaseGuess[] {
  return guesses.filter(({ distance }) => distance === guesses[0]!.distance);
}

function compare(names: ReadonlyMap<number, string>, advertised: ApiVersionRanges, release: ApiVersionRanges) {
  const differences: VersionDifference[] = [];
  const unset: string[] = [];
  let distance = 0;
  let sameCount = 0;
  for (const apiKey of [...new Set([...advertised.keys(), ...release.keys()])].sort((a, b) => a - b)) {
    const said = advertised.get(apiKey);
    const expected = release.get(apiKey);
    const name = names.get(apiKey);
    if (said && expected?.equals(said)) sameCount++;
    else if (!said && TELEMETRY.includes(apiKey)) unset.push(name!);
    else {
      differences.push({ apiKey, name, advertised: said, expected });
      distance += said ? OTHER_WEIGHT : 1;
    }
  }
  return { distance, sameCount, differences, unset };
}
