import type { Catalog } from "../catalog/index.ts";
import { apiName, type Exchange, formatMs, hasFailed } from "../dissect/index.ts";
import { counted } from "../render/index.ts";
import { type CaptureOutput, usedVersions } from "./capture-output.ts";
import { Latencies } from "./latencies.ts";
import { oneLine, style } from "./style.ts";
import { table } from "./table.ts";
import type { Terminal } from "./terminal.ts";

/** More clients than this are only counted. Client IDs can be random. */
const MAX_CLIENTS = 10_000;

interface ApiFigures {
  latencies: Latencies;
  count: number;
  problems: number;
  bytes: number;
}

interface ClientFigures {
  count: number;
  software: string;
  versions: Map<number, Set<number>>;
}

/** Prints counts and latencies by API, and the clients with their versions. */
export class SummaryOutput implements CaptureOutput {
  readonly #terminal: Terminal;
  readonly #catalog: Catalog;
  readonly #all = new Latencies();
  readonly #apis = new Map<number, ApiFigures>();
  readonly #clients = new Map<string, ClientFigures>();
  /** The number of exchanges with each error code. */
  readonly #errors = new Map<number, number>();
  #count = 0;
  #problems = 0;

  constructor(terminal: Terminal, catalog: Catalog) {
    this.#terminal = terminal;
    this.#catalog = catalog;
  }

  add(exchange: Exchange): void {
    const { request, latencyMs, requestBytes, responseBytes = 0, clientId, connection } = exchange;
    const { apiKey, apiVersion } = request;
    const api = entry(this.#apis, apiKey, () => ({ latencies: new Latencies(), count: 0, problems: 0, bytes: 0 }));
    this.#count++;
    api.count++;
    api.bytes += requestBytes + responseBytes;
    if (hasFailed(exchange)) {
      api.problems++;
      this.#problems++;
    }
    for (const code of exchange.received?.errors.keys() ?? [])
      this.#errors.set(code, (this.#errors.get(code) ?? 0) + 1);
    if (latencyMs !== undefined) {
      api.latencies.add(latencyMs);
      this.#all.add(latencyMs);
    }
    const id = clientId ?? "";
    if (this.#clients.size === MAX_CLIENTS && !this.#clients.has(id)) return;
    const client = entry(this.#clients, id, () => ({ count: 0, software: "", versions: new Map() }));
    client.count++;
    client.software ||= connection.software;
    entry(client.versions, apiKey, () => new Set()).add(apiVersion);
  }

  async end(): Promise<void> {
    const head = `${counted(this.#count, "exchange")}, ${this.#problems} with errors${latencyText(this.#all)}`;
    const apis = [...this.#apis].sort(([, a], [, b]) => b.count - a.count);
    const rows = apis.map(([apiKey, { latencies, count, problems, bytes }]) => ({
      API: apiName(this.#catalog, apiKey),
      count,
      errors: problems,
      "median ms": percentileText(latencies, 0.5),
      "95 %": percentileText(latencies, 0.95),
      "99 %": percentileText(latencies, 0.99),
      slowest: latencies.count === 0 ? "-" : formatMs(latencies.maxMs),
      bytes,
    }));
    const errors = [...this.#errors]
      .sort(([, a], [, b]) => b - a)
      .map(([code, exchanges]) => ({ error: this.#catalog.findError(code)?.name ?? code, exchanges }));
    const clients = [...this.#clients].sort(([, a], [, b]) => b.count - a.count);
    const texts = clients.map(([id, client]) => this.#clientText(id, client));
    await this.#terminal.write(
      [`${style("bold", head)}\n`, table(rows), table(errors), ...texts].filter(Boolean).join("\n"),
    );
  }

  #clientText(id: string, { count, software, versions }: ClientFigures): string {
    const title = `${style("bold", id || "no client ID")}${software && `, ${software}`}: ${counted(count, "exchange")}`;
    const apis = [...versions].sort(([a], [b]) => a - b);
    const used = apis.map(([apiKey, own]) => usedVersions(this.#catalog, apiKey, own));
    return `${oneLine(title)}\n  ${used.join(", ")}\n`;
  }
}

function percentileText(latencies: Latencies, share: number): string {
  return latencies.count === 0 ? "-" : formatMs(latencies.percentile(share));
}

function latencyText(latencies: Latencies): string {
  if (latencies.count === 0) return "";
  const [median, high] = [latencies.percentile(0.5), latencies.percentile(0.99)];
  return `. Median ${formatMs(median)} ms, 99 % up to ${formatMs(high)} ms, slowest ${formatMs(latencies.maxMs)} ms`;
}

function entry<Key, Value>(map: Map<Key, Value>, key: Key, make: () => Value): Value {
  const known = map.get(key);
  if (known !== undefined) return known;
  const made = make();
  map.set(key, made);
  return made;
}
