import type { CaptureCounts } from "../capture/index.ts";
import type { Catalog } from "../catalog/index.ts";
import { apiName, type ByteCounts, type Exchange, formatMs, problemsOf } from "../dissect/index.ts";
import { counted } from "../render/index.ts";
import { type CaptureOutput, usedVersions } from "./capture-output.ts";
import { Latencies } from "./latencies.ts";
import { style } from "./style.ts";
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
    if (problemsOf(this.#catalog, exchange).length > 0) {
      api.problems++;
      this.#problems++;
    }
    if (latencyMs !== undefined) {
      api.latencies.add(latencyMs);
      this.#all.add(latencyMs);
    }
    const id = clientId ?? "";
    if (this.#clients.size === MAX_CLIENTS && !this.#clients.has(id)) return;
    const client = entry(this.#clients, id, () => ({ count: 0, software: "", versions: new Map() }));
    client.count++;
    client.software ||= connection.software.join(" ");
    entry(client.versions, apiKey, () => new Set()).add(apiVersion);
  }

  async end(): Promise<void> {
    const head = `${counted(this.#count, "exchange")}, ${this.#problems} with errors${latencyText(this.#all)}`;
    const apis = [...this.#apis].sort(([, a], [, b]) => b.count - a.count);
    const rows = apis.map(([apiKey, { latencies, count, problems, bytes }]) => ({
      API: apiName(this.#catalog, apiKey),
      count,
      errors: problems,
      "median ms": formatMs(latencies.percentile(0.5)),
      "95 %": formatMs(latencies.percentile(0.95)),
      "99 %": formatMs(latencies.percentile(0.99)),
      slowest: formatMs(latencies.maxMs),
      bytes,
    }));
    const clients = [...this.#clients].sort(([, a], [, b]) => b.count - a.count);
    const texts = clients.map(([id, client]) => this.#clientText(id, client));
    await this.#terminal.write([`${style("bold", head)}\n`, table(rows), ...texts].join("\n"));
  }

  #clientText(id: string, { count, software, versions }: ClientFigures): string {
    const title = `${style("bold", id || "no client ID")}${software && `, ${software}`}: ${counted(count, "exchange")}`;
    const apis = [...versions].sort(([a], [b]) => a - b);
    const used = apis.map(([apiKey, own]) => usedVersions(this.#catalog, apiKey, own));
    return `${title}\n  ${used.join(", ")}\n`;
  }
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

/** Says where the bytes of a capture went, so that nothing is lost silently. */
export function closingText(count: number, capture: CaptureCounts, bytes: ByteCounts): string {
  const { frames, unread, foreign, missing, total } = bytes;
  const parts = [`${number(frames)} in Kafka messages`, `${number(unread)} not read`];
  for (const [what, count] of foreign) parts.push(`${number(count)} in ${what}`);
  const lines = [
    `${counted(count, "exchange")} in ${counted(capture.packets, "packet")}. TCP data: ${number(total)} bytes = ${parts.join(" + ")}.`,
  ];
  if (missing > 0) lines.push(`The capture is missing ${number(missing)} bytes: packets were dropped or truncated.`);
  for (const link of capture.unknownLinks) lines.push(`Packets of link type ${link} can't be read.`);
  return lines.join("\n");
}

function number(value: number): string {
  return value.toLocaleString("en");
}
