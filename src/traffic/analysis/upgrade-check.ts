import {
  API_KEYS,
  type ApiHistory,
  type ApiVersionRanges,
  findRelease,
  hasPatchGap,
  PATCH_GAP,
  supportedVersions,
} from "../../core/catalog/index.ts";
import { BoundedMap } from "../../core/collections/index.ts";
import { KERBEROS_TOKEN } from "../../core/conversation/index.ts";
import { VersionRange } from "../../core/schema/index.ts";
import { bodiesOf, type Exchange } from "../dissect/index.ts";
import { apiTitle } from "./row-text.ts";

/** What brokers of another release mean for a client, the worst first. */
export const UPGRADE_RESULTS = ["breaks", "cant-tell", "will-negotiate", "works"] as const;
/** One of {@link UPGRADE_RESULTS}. */
export type UpgradeResult = (typeof UPGRADE_RESULTS)[number];

/** A client, and the versions that it uses and the other release lacks. */
export interface CheckedClient {
  clientId: string | null;
  software: string | null;
  hosts: string[];
  verdict: UpgradeResult;
  /** Whether it begins with a Kerberos token, and the release needs SaslHandshake first. */
  skipsSaslHandshake: boolean;
  /** `supported` is null if the release doesn't have the API. */
  apis: { api: string; versions: number[]; supported: string | null; verdict: UpgradeResult }[];
}

/** The clients of some traffic, checked against a release. */
export interface UpgradeReport {
  release: string;
  clients: CheckedClient[];
  /** Whether there were too many clients to check them all. */
  isShortened: boolean;
}

interface Client extends Pick<CheckedClient, "clientId" | "software" | "skipsSaslHandshake"> {
  hosts: Set<string>;
  /** Whether it asks for the broker's versions. Undefined if the start of its connections wasn't seen. */
  negotiates: boolean | undefined;
  unsupported: Map<number, { api: string; versions: Set<number>; brokers: Set<string> }>;
}

const MAX_ENTRIES = 100_000;
/** Clients go on without these. @source KIP-714, KIP-966 */
const OPTIONAL_APIS = ["GetTelemetrySubscriptions", "PushTelemetry", "DescribeTopicPartitions"];

/** Finds the clients that brokers of another release wouldn't understand. */
export class UpgradeCheck {
  readonly #release: string;
  readonly #supported: ApiVersionRanges;
  /** The versions of each release, the oldest first. */
  readonly #releases: ApiVersionRanges[];
  readonly #clients = new BoundedMap<string, Client>(MAX_ENTRIES);
  /** The highest version of each API that a broker advertised, and that it responded to. */
  readonly #brokers = new BoundedMap<string, Record<"advertised" | "used", Map<number, number>>>(MAX_ENTRIES / 100);

  /** @throws KwireError `unknown-release` */
  constructor(history: ApiHistory, release: string) {
    this.#release = findRelease(history, release);
    this.#supported = supportedVersions(history, this.#release);
    this.#releases = history.releases.map((name) => supportedVersions(history, name));
    if (!hasPatchGap(release)) return;
    const { apiKey } = PATCH_GAP;
    const versions = VersionRange.of(PATCH_GAP.versions.at(-1)! + 1, this.#supported.get(apiKey)!.highest);
    this.#release = PATCH_GAP.release;
    this.#supported = new Map(this.#supported).set(apiKey, versions);
  }

  add(exchange: Exchange): void {
    const { apiKey, apiVersion, clientId, clientSoftware: software, connection } = exchange;
    const client = this.#clients.at(JSON.stringify([clientId, software]), () => ({
      clientId,
      software,
      skipsSaslHandshake: false,
      hosts: new Set(),
      negotiates: undefined,
      unsupported: new Map(),
    }));
    client.hosts.add(connection.client.address);
    client.skipsSaslHandshake ||=
      connection.foreign.client === KERBEROS_TOKEN && Number.parseInt(this.#release, 10) >= 4;
    if (apiKey === API_KEYS.ApiVersions) client.negotiates = true;
    else if (connection.hasStart) client.negotiates ??= false;
    const supported = this.#supported.get(apiKey);
    // Brokers respond to any version of ApiVersions, and the client then sends an older one (KIP-511).
    if (supported && (apiKey === API_KEYS.ApiVersions || supported.contains(apiVersion))) return;
    const use = client.unsupported.get(apiKey) ?? { api: apiTitle(exchange), versions: new Set(), brokers: new Set() };
    client.unsupported.set(apiKey, use);
    use.versions.add(apiVersion);
    use.brokers.add(exchange.broker);
  }

  /** Learns what today's brokers support. Pass all exchanges, also those of other clients. */
  observe(exchange: Exchange): void {
    const { apiKey, apiVersion, broker, received } = exchange;
    if (!received?.isComplete) return;
    const { advertised, used } = this.#brokers.at(broker, () => ({ advertised: new Map(), used: new Map() }));
    if (apiKey !== API_KEYS.ApiVersions) used.set(apiKey, Math.max(used.get(apiKey) ?? 0, apiVersion));
    for (const api of bodiesOf(exchange, "ApiVersions").response?.apiKeys ?? [])
      advertised.set(api.apiKey, api.maxVersion);
  }

  get report(): UpgradeReport {
    const clients = Array.from(this.#clients.values(), (client) => this.#check(client));
    return { release: this.#release, clients, isShortened: this.#clients.isFull };
  }

  #check({ clientId, software, hosts, skipsSaslHandshake, negotiates, unsupported }: Client): CheckedClient {
    const apis = Array.from(unsupported, ([apiKey, { api, versions: used, brokers }]) => {
      const supported = this.#supported.get(apiKey);
      const versions = [...used].sort((a, b) => a - b);
      let verdict: UpgradeResult;
      if (negotiates === false) verdict = "breaks";
      else if (!supported) verdict = OPTIONAL_APIS.includes(api) ? "will-negotiate" : "breaks";
      else if (versions[0]! > supported.highest) verdict = negotiates ? "will-negotiate" : "cant-tell";
      // The client only knows no newer version if its broker offered one.
      else
        verdict = [...brokers].some((broker) => this.#highestOf(broker, apiKey) > versions[0]!)
          ? "breaks"
          : "cant-tell";
      return { api, versions, supported: supported?.toString() ?? null, verdict };
    });
    const worst = UPGRADE_RESULTS.find((verdict) => apis.some((api) => api.verdict === verdict)) ?? "works";
    return {
      clientId,
      software,
      hosts: [...hosts].sort(),
      verdict: skipsSaslHandshake ? "breaks" : worst,
      skipsSaslHandshake,
      apis,
    };
  }

  /** If a broker hasn't told its versions, it has at least those of the oldest release that fits its traffic. */
  #highestOf(broker: string, apiKey: number): number {
    const { advertised, used = [] } = this.#brokers.get(broker) ?? {};
    const fits = (release: ApiVersionRanges): boolean =>
      [...used].every(([key, version]) => (release.get(key)?.highest ?? -1) >= version);
    return advertised?.get(apiKey) ?? this.#releases.find(fits)?.get(apiKey)?.highest ?? -1;
  }
}
