import {
  API_KEYS,
  type ApiVersionRanges,
  apiHistory,
  type Catalog,
  findRelease,
  supportedVersions,
} from "../catalog/index.ts";
import type { ByteCounts, Exchange } from "../dissect/index.ts";
import { counted } from "../render/index.ts";
import { type CaptureOutput, usedVersions } from "./capture-output.ts";
import { oneLine, style } from "./style.ts";
import type { Terminal } from "./terminal.ts";

/** A client that uses versions which a release lacks. */
interface OutdatedClient {
  clientId: string;
  software: string;
  addresses: Set<string>;
  versions: Map<number, Set<number>>;
}

/** Lists the clients that brokers of another release wouldn't understand. */
export class UpgradeOutput implements CaptureOutput {
  readonly #terminal: Terminal;
  readonly #catalog: Catalog;
  readonly #release: string;
  readonly #supported: ApiVersionRanges;
  readonly #outdated = new Map<string, OutdatedClient>();
  readonly #clients = new Set<string>();

  /** @throws KwireError `unknown-release` */
  constructor(terminal: Terminal, catalog: Catalog, release: string) {
    const history = apiHistory(catalog.history!);
    this.#terminal = terminal;
    this.#catalog = catalog;
    this.#release = findRelease(history, release);
    this.#supported = supportedVersions(history, this.#release);
  }

  add({ request, clientId, connection }: Exchange): void {
    const { apiKey, apiVersion } = request;
    const { software } = connection;
    const key = JSON.stringify([clientId, software]);
    this.#clients.add(key);
    const supported = this.#supported.get(apiKey);
    // Brokers respond to any version of ApiVersions, and the client then sends an older one (KIP-511).
    if (supported && (apiKey === API_KEYS.ApiVersions || supported.contains(apiVersion))) return;
    const client = this.#outdated.get(key) ?? {
      clientId: clientId ?? "",
      software,
      addresses: new Set(),
      versions: new Map(),
    };
    this.#outdated.set(key, client);
    client.addresses.add(connection.client.address);
    client.versions.set(apiKey, (client.versions.get(apiKey) ?? new Set()).add(apiVersion));
  }

  end({ foreign }: ByteCounts): Promise<void> {
    const total = counted(this.#clients.size, "client");
    const title =
      this.#clients.size === 0
        ? "No clients were checked: no Kafka requests were found"
        : `${this.#outdated.size} of ${total} use versions that brokers of Kafka ${this.#release} don't support`;
    const texts = Array.from(this.#outdated.values(), (client) => this.#clientText(client));
    if (foreign.has("TLS")) texts.push("Clients that use TLS weren't checked, because their traffic can't be read.\n");
    return this.#terminal.print([`${style("bold", title)}\n`, ...texts].join("\n"));
  }

  #clientText({ clientId, software, addresses, versions }: OutdatedClient): string {
    const from = [...addresses].sort().join(", ");
    const lines = Array.from(versions, ([apiKey, own]) => {
      const supported = this.#supported.get(apiKey);
      const has = supported ? `Kafka ${this.#release} has v${supported}` : `Kafka ${this.#release} doesn't have it`;
      return `  ${usedVersions(this.#catalog, apiKey, own)}: ${has}\n`;
    });
    const title = `${style("bold", clientId || "no client ID")}, ${software || "unknown software"}, ${from}`;
    return `${oneLine(title)}\n${lines.join("")}`;
  }
}
