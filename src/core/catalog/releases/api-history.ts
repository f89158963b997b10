import type { MessageSchema, VersionRange } from "../../schema/index.ts";
import type { MessageHistory } from "../message-history.ts";

/** A kind of server: a broker with KRaft, a broker with ZooKeeper (up to 3.9) or a KRaft controller. */
export type Listener = "broker" | "zkBroker" | "controller";

/** The versions of an API, which stayed the same for one or more releases. */
export interface ApiSpan {
  /** The first and the last of these releases: `2.3`, `2.6`. */
  first: string;
  last: string;
  /** The versions, including an unstable one. Never empty. */
  versions: VersionRange;
  /** Whether the highest version is unstable. Servers advertise it only if they are configured to. */
  latestVersionUnstable: boolean;
  listeners: readonly string[];
}

/** The history of an API through Kafka's releases. */
export interface ApiPast {
  apiKey: number;
  /** The newest name: `ListOffsets`, which was `ListOffset` up to 2.7. */
  name: string;
  /** Its versions, oldest first. Releases without the API are missing. */
  spans: readonly ApiSpan[];
}

/**
 * The versions of every API in every release. Except for the {@link VersionRange}s it is plain data, so a page can load
 * it as JSON.
 */
export interface ApiHistory {
  /** Release names, oldest first. */
  releases: readonly string[];
  /** The APIs by ascending key. */
  apis: readonly ApiPast[];
}

/**
 * APIs that brokers didn't enable, by release. Schemas have listeners since 2.8. Before that, brokers were the only
 * servers and supported every enabled API.
 * @source Kafka 2.7.2, `ApiKeys.isEnabled`
 */
const DISABLED: Readonly<Record<string, readonly number[]>> = { "2.7": [52, 53, 54, 55] };

/** Extracts the versions of each API from the history of messages. */
export function apiHistory(messages: MessageHistory): ApiHistory {
  const { releases } = messages;
  const withSchemas = new Set(messages.schemaReleases);
  const apis = [...requestsByKey(messages)].map(([apiKey, requests]) => {
    const name = requests.at(-1)!.replace(/Request$/, "");
    const spans: ApiSpan[] = [];
    for (const [i, release] of releases.entries()) {
      const schema = requests.map((request) => messages.schemaAt(request, release)).find(Boolean);
      const span = withSchemas.has(release)
        ? schema && spanOf(release, apiKey, schema)
        : earlySpan(release, messages.earlyVersions(name, release));
      if (!span || span.versions.isEmpty) continue;
      const before = spans.at(-1);
      if (before && before.last === releases[i - 1] && isSame(before, span)) before.last = release;
      else spans.push(span);
    }
    return { apiKey, name, spans };
  });
  return { releases, apis: apis.sort((a, b) => a.apiKey - b.apiKey) };
}

/** Returns the names of each API's request, the newest last. */
function requestsByKey(messages: MessageHistory): Map<number, string[]> {
  const found = new Map<number, string[]>();
  for (const name of messages.names) {
    const { type, apiKey } = messages.newestForm(name)!.schema;
    if (type === "request" && apiKey !== undefined) found.set(apiKey, [...(found.get(apiKey) ?? []), name]);
  }
  const lastAt = (name: string): number => messages.releases.indexOf(messages.newestForm(name)!.last);
  for (const names of found.values()) names.sort((a, b) => lastAt(a) - lastAt(b));
  return found;
}

function spanOf(release: string, apiKey: number, schema: MessageSchema): ApiSpan {
  const isDisabled = DISABLED[release]?.includes(apiKey) ?? false;
  const unnamed = isDisabled ? [] : ["zkBroker"];
  return {
    first: release,
    last: release,
    versions: schema.validVersions,
    latestVersionUnstable: schema.latestVersionUnstable,
    listeners: schema.listeners.length > 0 ? schema.listeners : unnamed,
  };
}

function earlySpan(release: string, versions: VersionRange): ApiSpan {
  return { first: release, last: release, versions, latestVersionUnstable: false, listeners: ["zkBroker"] };
}

function isSame(a: ApiSpan, b: ApiSpan): boolean {
  return (
    a.versions.equals(b.versions) &&
    a.latestVersionUnstable === b.latestVersionUnstable &&
    [...a.listeners].sort().join() === [...b.listeners].sort().join()
  );
}
