import { type Catalog, formatVersions } from "../../../core/catalog/index.ts";
import { counted, formatMs, grouped } from "../../../core/text/index.ts";
import {
  type Blindspot,
  type Figures,
  type Filter,
  type Percentiles,
  Summarizer,
  type Summary,
  timeMatcher,
} from "../../../traffic/analysis/index.ts";
import type { Exchange, Outcome, TopicNames, TrafficEvent } from "../../../traffic/dissect/index.ts";
import { flowsOf, Ledger, partitionFiguresOf, selectFlows, topicFlowsOf } from "../../../troubleshoot/ledger/index.ts";
import { fill } from "../../io/fill.ts";
import { oneLine, style } from "../../io/style.ts";
import { table } from "../../io/table.ts";
import type { Terminal } from "../../io/terminal.ts";
import type { CaptureOutput } from "./capture-output.ts";
import { recordsText, shortTable } from "./flow-text.ts";

const WIDTH = 80;

const UNANSWERED: readonly [Outcome, string][] = [
  ["closed-by-broker", "closed by the broker"],
  ["closed-by-client", "closed by the client"],
  ["no-response", "overdue"],
  ["not-captured", "not captured"],
  ["waiting", "still waiting when the capture ends"],
];

/** Prints the totals by topic, partition, API, broker, host, error, group and client. */
export class SummaryOutput implements CaptureOutput {
  readonly #summarizer = new Summarizer();
  readonly #ledger: Ledger;
  readonly #terminal: Terminal;
  readonly #options: Filter & { json?: boolean };
  readonly #isInTime: (time: number) => boolean;

  constructor(terminal: Terminal, catalog: Catalog, names: TopicNames, options: Filter & { json?: boolean }) {
    this.#ledger = new Ledger(catalog, names, { skipsDamage: true });
    this.#terminal = terminal;
    this.#options = options;
    this.#isInTime = (options.since ?? options.until) === undefined ? () => true : timeMatcher(options);
  }

  /** A lag needs the exchanges of several clients and APIs. So only the filters for time limit what the ledger reads. */
  observe(event: TrafficEvent): void {
    if (!("exchange" in event) || this.#isInTime(event.exchange.time)) this.#ledger.add(event);
  }

  add(exchange: Exchange): void {
    this.#summarizer.add(exchange);
  }

  end(notRead: readonly Blindspot[]): Promise<void> {
    const totals = this.#summarizer.summary;
    const summary = { ...totals, isShortened: totals.isShortened || this.#ledger.overflows.includes("partitions") };
    const selected = selectFlows(flowsOf(this.#ledger, notRead), this.#options);
    const flows = topicFlowsOf(selected);
    const partitions = selected.map(partitionFiguresOf);
    return this.#options.json
      ? this.#terminal.writeJson({ ...summary, flows, partitions, notRead })
      : this.#terminal.write(summaryText(summary, recordsText(flows, partitions)));
  }
}

function summaryText(summary: Summary, records: string): string {
  const { apis, brokers, hosts, errors, steps, groups, clients } = summary;
  const polls = apis.filter(({ longPollMs }) => longPollMs);
  const parts = [
    headText(summary),
    records,
    table(apis.filter((api) => !polls.includes(api)).map((own) => ({ API: own.api, ...cellsOf(own, own.latencyMs) }))),
    table(polls.map((own) => ({ "Long poll": own.api, ...cellsOf(own, own.longPollMs) }))),
    table(brokers.map((own) => ({ Broker: own.broker, ...cellsOf(own, own.latencyMs) }))),
    table(
      hosts.map(({ host, exchanges, failed, bytes }) => ({
        Host: host,
        count: exchanges,
        errors: failed,
        bytes: short(bytes),
      })),
    ),
    shortTable(
      clients
        .toSorted((a, b) => b.requestBytes - a.requestBytes)
        .map(({ clientId, host, connections, requestBytes, responseBytes }) => ({
          Client: clientId || "no client ID",
          host,
          connections: grouped(connections),
          "bytes sent": short(requestBytes),
          received: short(responseBytes),
        })),
    ),
    section("Errors", errors.map(errorText)),
    section("Normal protocol steps", steps.map(errorText)),
    section("Groups", groups.map(groupText)),
    section("Clients", clients.map(clientText)),
    summary.isShortened ? "The lists lack some entries, because there were too many. Add a filter.\n" : "",
  ];
  return parts.filter(Boolean).join("\n");
}

function headText({ exchanges, failed, start, end, latencyMs, outcomes }: Summary): string {
  let text = `${style("bold", `${counted(exchanges, "exchange")}, ${failed} with errors`)}\n`;
  if (start && end)
    text += `From ${[start, end].map((time) => time.slice(0, 19).replace("T", " ")).join(" to ")} UTC\n`;
  if (latencyMs) {
    const [median, p99, max] = [latencyMs.median, latencyMs.p99, latencyMs.max].map(formatMs);
    text += `Without long polls: median ${median} ms, 99 % up to ${p99} ms, slowest ${max} ms\n`;
  }
  const unanswered = UNANSWERED.filter(([key]) => outcomes[key]).map(([key, words]) => `${outcomes[key]} ${words}`);
  return unanswered.length > 0 ? text + list("Without a response:", unanswered) : text;
}

function cellsOf({ exchanges, failed, bytes }: Figures, latency: Percentiles | null): Record<string, string | number> {
  const cell = (key: keyof Percentiles): string => (latency ? formatMs(latency[key]) : "-");
  return {
    count: exchanges,
    errors: failed,
    "median ms": cell("median"),
    "99 %": cell("p99"),
    max: cell("max"),
    bytes: short(bytes),
  };
}

function errorText({ name, exchanges, places }: Summary["errors"][number]): string {
  return list(`  ${name} in ${counted(exchanges, "exchange")}${places.length > 0 ? ":" : ""}`, places);
}

function groupText({ group, rebalances, leaves }: Summary["groups"][number]): string {
  const left = leaves.map(
    ({ clientId, count }) => `${clientId || "no client ID"} left ${count === 1 ? "once" : `${count} times`}`,
  );
  return list(`  ${group}:`, [counted(rebalances, "rebalance"), ...left]);
}

function clientText({
  clientId,
  host,
  software,
  exchanges,
  failed,
  throttleMs,
  versions,
}: Summary["clients"][number]): string {
  const facts = [
    host,
    software,
    counted(exchanges, "exchange"),
    failed && `${failed} with errors`,
    throttleMs && `throttled ${throttleMs} ms`,
  ];
  const used = Object.entries(versions).map(([api, own]) => `${api} v${formatVersions(own)}`);
  return (
    list(`  ${clientId || "no client ID"}:`, facts.filter(Boolean).map(String)) +
    (used.length > 0 ? list("   ", used) : "")
  );
}

function section(title: string, entries: readonly string[]): string {
  return entries.length === 0 ? "" : `${style("bold", title)}\n${entries.join("")}`;
}

function list(head: string, items: readonly string[]): string {
  return `${fill([head, ...items.map((item, i) => (i + 1 < items.length ? `${item},` : item))].map(oneLine), WIDTH, 4)}\n`;
}

/** At most five characters: `8972`, `205M`. */
function short(bytes: number): string {
  const power = bytes < 10_000 ? 0 : Math.floor(Math.log10(bytes / 10) / 3);
  return `${Math.floor(bytes / 1000 ** power)}${["", "k", "M", "G", "T"][power]}`;
}
