import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { amountOf, capital, delay } from "../../../../src/core/text/index.ts";
import {
  type Blindspot,
  Coverage,
  faultOf,
  listedRowOf,
  Summarizer,
  type Summary,
} from "../../../../src/traffic/analysis/index.ts";
import {
  CaptureFiles,
  type DissectedMessage,
  messagesOf,
  subjectOf,
  TopicNames,
} from "../../../../src/traffic/dissect/index.ts";
import { type Gap, matchedIdsIn, profilesOf, reportOf } from "../../../../src/troubleshoot/diagnosis/index.ts";
import { flowOverviewOf, Ledger, seenBrokersOf } from "../../../../src/troubleshoot/ledger/index.ts";
import { entryOf } from "./exchange-entry.ts";
import type { Entry, EntryMessage, Source } from "./listing.ts";

/** A key log can help with these. */
const TLS_KINDS: readonly Blindspot["kind"][] = ["tls", "tls-refused"];
const UNREAD_REST: Gap = {
  text: "The traffic after the end of the list. kwire diagnose reads the whole file.",
  allows: "incomplete",
};

/** Reads the exchanges of a packet capture, and diagnoses them. It samples the keys of a compressed batch if its codec is loaded. */
export const captureSource: Source = async (reading) => {
  const coverage = new Coverage();
  const summarizer = new Summarizer();
  const names = new TopicNames();
  const ledger = new Ledger(defaultCatalog(), names);
  const errors: Blindspot[] = [];
  const traffic = new CaptureFiles([{ ...reading, isPipe: false }], {
    catalog: defaultCatalog(),
    bytes: "owned",
    keylog: reading.keylog,
    names,
    findsNames: true,
    namesOwnTopics: true,
    onError: ({ message, location }) =>
      errors.push(faultOf("file", location ? `Reading stopped at ${message}.` : `${capital(message)}.`)),
    onEvent(event) {
      if (event.kind === "exchange")
        reading.found(
          entryOf(listedRowOf(defaultCatalog(), names, event.exchange)),
          messagesOf(event.exchange).map(messageOf),
        );
      if (reading.hasEnough) return;
      coverage.add(event);
      ledger.add(event);
      if (event.kind === "exchange") summarizer.add(event.exchange);
    },
  });
  for await (const _ of traffic.read()) {
    if (traffic.dissection.capture.counts.packets === 0) return undefined;
    if (reading.hasEnough) break;
  }
  const { dissection } = traffic;
  const warnings = errors.map(({ text }) => text);
  if (coverage.exchanges === 0 && !dissection.counts.foreign.has("TLS"))
    warnings.push(`No Kafka requests found in ${amountOf(dissection.capture.counts.packets, "packet")}.`);
  let sum = coverage.sum(dissection);
  let unreadTls: string[] | undefined;
  const notes: Blindspot[] = [];
  const blindspots = coverage.blindspots(dissection, { matchedIds: matchedIdsIn(ledger) });
  for (const blindspot of blindspots) {
    const { kind, text, details, isFault } = blindspot;
    if (kind === "edges") sum += ` ${text}`;
    else if (TLS_KINDS.includes(kind)) unreadTls = [...(unreadTls ?? []), ...details];
    else if (!isFault && coverage.exchanges > 0) notes.push(blindspot);
    // Each damaged message has a row that says so.
    else if (kind !== "damaged") warnings.push(details.length > 0 ? `${text} (${details[0]})` : text);
  }
  return (entries) => {
    const report = reportOf(ledger, [...errors, ...blindspots], { gaps: reading.hasEnough ? [UNREAD_REST] : [] });
    Object.assign(report, profilesOf(ledger, report.findings));
    const { summary } = summarizer;
    putOnTimeLine(entries);
    const overview = flowOverviewOf(ledger, notes);
    const facts = factsOf(summary, overview.seconds * 1000);
    const partialTopics = overview.topics.flatMap(({ topic, partitionCount }) =>
      partitionCount < (ledger.cluster.topics.get(topic)?.leaders.length ?? Number.POSITIVE_INFINITY) ? topic : [],
    );
    const mayLackBrokers = seenBrokersOf(ledger).mayLackAny;
    const figures = { ...overview, clients: summary.clients, mayLackBrokers, partialTopics };
    const usesKeyLog = reading.keylog !== undefined && dissection.counts.foreign.has("TLS overhead");
    return { kind: "capture", entries, facts, warnings, sum, report, figures, unreadTls, usesKeyLog };
  };
};

function messageOf({ frame }: DissectedMessage): EntryMessage {
  const { kind, bytes } = frame!;
  const subject = subjectOf(defaultCatalog(), frame!);
  return { label: kind === "request" ? "Request" : "Response", subject, bytes };
}

/** Puts the entries in the order of time, and makes their times relative to the first. */
function putOnTimeLine(entries: Entry[]): void {
  entries.sort((a, b) => a.start - b.start);
  // Packets without a time are at 0.
  const origin = entries.find(({ start }) => start > 0)?.start ?? 0;
  for (const entry of entries) entry.start = Math.max(entry.start - origin, 0);
}

function factsOf({ exchanges, clients, brokers }: Summary, durationMs: number): string[] {
  const duration = delay(durationMs);
  return [
    amountOf(exchanges, "exchange") + (durationMs > 0 ? ` in ${duration}` : ""),
    amountOf(clients.length, "client"),
    amountOf(brokers.length, "broker"),
  ];
}
