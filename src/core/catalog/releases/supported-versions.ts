import { KwireError } from "../../error/index.ts";
import { VersionRange } from "../../schema/index.ts";
import { toMinorRelease } from "../../text/index.ts";
import { API_KEYS } from "../api-keys.ts";
import type { ApiHistory, ApiSpan, Listener } from "./api-history.ts";

/** Version ranges by API key. None of them is empty. */
export type ApiVersionRanges = ReadonlyMap<number, VersionRange>;

/** Options that select a server. */
export interface ServerOptions {
  /** Include only APIs that one of these servers supports; by default, all servers count. */
  listeners?: readonly Listener[] | undefined;
  /** Whether to include unstable versions; false by default, like `unstable.api.versions.enable`. */
  unstable?: boolean;
}

/** Brokers in both modes. */
export const BROKERS: readonly Listener[] = ["broker", "zkBroker"];

/**
 * Finds a release by its number, with or without the patch: `2.8`, `2.8.1`, `0.10.2.1`.
 * @throws KwireError `unknown-release`, with the known releases
 */
export function findRelease({ releases }: ApiHistory, text: string): string {
  const minor = toMinorRelease(text);
  if (releases.includes(minor)) return minor;
  const hint = `known releases: ${releases.join(", ")}`;
  throw new KwireError(`unknown Kafka release "${text}"`, { code: "unknown-release", hint });
}

/**
 * Returns the versions that a server of a release accepts. Without options, these are also the versions of its client.
 * @source Kafka 4.4.0, `AbstractRequest.Builder` leaves out an unstable version
 */
export function supportedVersions(
  history: ApiHistory,
  release: string,
  { listeners, unstable = false }: ServerOptions = {},
): ApiVersionRanges {
  const found = new Map<number, VersionRange>();
  for (const { apiKey, spans } of history.apis) {
    const span = spanAt(history, spans, release);
    if (!span || (listeners && !listeners.some((listener) => span.listeners.includes(listener)))) continue;
    const { lowest, highest } = span.versions;
    const versions = VersionRange.of(lowest, span.latestVersionUnstable && !unstable ? highest - 1 : highest);
    if (!versions.isEmpty) found.set(apiKey, versions);
  }
  return found;
}

/**
 * Returns the versions in the ApiVersions response of a release. Kafka 4 brokers advertise Produce from v0, although
 * they accept it only from v3: librdkafka needs v0 in the list to enable compression.
 * @source Kafka 4.0.0, `ApiKeys.PRODUCE_API_VERSIONS_RESPONSE_MIN_VERSION`
 */
export function advertisedVersions(
  history: ApiHistory,
  release: string,
  options: ServerOptions & { listeners: readonly Listener[] },
): ApiVersionRanges {
  const supported = supportedVersions(history, release, options);
  const produce = supported.get(API_KEYS.Produce);
  return produce ? new Map(supported).set(API_KEYS.Produce, VersionRange.of(0, produce.highest)) : supported;
}

/** Returns the servers that support an API in a release; empty if none does. */
export function listenersOf(history: ApiHistory, apiKey: number, release: string): readonly string[] {
  const spans = history.apis.find((api) => api.apiKey === apiKey)?.spans ?? [];
  return spanAt(history, spans, release)?.listeners ?? [];
}

/** Whether two servers accept the same versions. */
export function isSameRanges(a: ApiVersionRanges, b: ApiVersionRanges): boolean {
  return a.size === b.size && [...a].every(([key, range]) => b.get(key)?.equals(range));
}

function spanAt({ releases }: ApiHistory, spans: readonly ApiSpan[], release: string): ApiSpan | undefined {
  const at = releases.indexOf(release);
  return spans.find(({ first, last }) => releases.indexOf(first) <= at && at <= releases.indexOf(last));
}
