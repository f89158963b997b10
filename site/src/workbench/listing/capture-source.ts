import { defaultCatalog } from "kafka-wire/internal/catalog";
import {
  apiName,
  type DissectedMessage,
  type Dissection,
  dissectCapture,
  type Exchange,
  formatMs,
  messagesOf,
  problemsOf,
  subjectOf,
  topicsOf,
} from "kafka-wire/internal/dissect";
import { many } from "../../lib/many.ts";
import type { Entry, EntryMessage, Listing, Source } from "./listing.ts";

/** Names come from the file, and one can have 32 KB. */
const MAX_CELL = 300;

/** Reads the exchanges of a packet capture. */
export const captureSource: Source = async (reading) => {
  const dissection = dissectCapture({
    catalog: defaultCatalog(),
    withBytes: true,
    onExchange: (exchange) => reading.found(entryOf(exchange), messagesOf(exchange).map(messageOf)),
  });
  const { capture } = dissection;
  for await (const chunk of reading.chunks(0)) {
    capture.push(chunk);
    if (capture.counts.packets === 0) break;
  }
  const error = reading.hasEnough ? undefined : capture.endFile();
  if (!reading.hasEnough) capture.end();
  return capture.counts.packets > 0 ? (entries) => listingOf(entries, dissection, error) : undefined;
};

function messageOf({ frame }: DissectedMessage): EntryMessage {
  const { kind, bytes } = frame!;
  const subject = subjectOf(defaultCatalog(), frame!);
  return { label: kind === "request" ? "Request" : "Response", subject, bytes: bytes.slice() };
}

function entryOf(exchange: Exchange): Entry {
  const catalog = defaultCatalog();
  const { number, time, latencyMs, request, requestBytes, responseBytes = 0 } = exchange;
  const { client, broker, software } = exchange.connection;
  const lane = clipped(exchange.clientId || client.address);
  const title = `${apiName(catalog, request.apiKey)} v${request.apiVersion}`;
  const latency = latencyMs === undefined ? "" : formatMs(latencyMs);
  const topics = clipped([...topicsOf(exchange)].join(", "));
  const library = software && ` (${clipped(software)})`;
  const sentAt: string | null = new Date(time / 1000).toJSON();
  const about = [`${lane}${library}, from ${client.text} to ${broker.text}.`];
  if (sentAt) about.push(`Sent ${sentAt.replace("T", " at ").replace("Z", " UTC")}.`);
  if (latency) about.push(`Response after ${latency} ms.`);
  if (!exchange.hasResponse) about.push("With acks=0, the broker doesn't respond.");
  const faulty = messagesOf(exchange).findLastIndex(
    (own) => own.errors.size > 0 || own.isMalformed || own.leftoverBytes > 0,
  );
  return {
    number,
    lane,
    start: sentAt ? time / 1000 : 0,
    length: Math.max(latencyMs ?? 0, 0),
    title,
    cells: [latency, lane, title, topics, String(requestBytes + responseBytes)],
    about: about.join(" "),
    problems: problemsOf(catalog, exchange).slice(0, 8),
    faultyMessage: faulty < 0 ? undefined : faulty,
    errorCode: exchange.received?.errors.keys().next().value,
  };
}

/** Copies the start of a long text, because a slice would keep all of it in memory. */
function clipped(text: string): string {
  return text.length <= MAX_CELL ? text : [...text.slice(0, MAX_CELL), "…"].join("");
}

function listingOf(entries: Entry[], { capture, counts }: Dissection, error: Error | undefined): Listing {
  entries.sort((a, b) => a.start - b.start);
  // Packets without a time are at 0.
  const origin = entries.find(({ start }) => start > 0)?.start ?? 0;
  let end = 0;
  let slowest: Entry | undefined;
  for (const entry of entries) {
    entry.start = Math.max(entry.start - origin, 0);
    entry.cells.unshift((entry.start / 1000).toFixed(3));
    end = Math.max(end, entry.start + entry.length);
    if (entry.length > (slowest?.length ?? 0)) slowest = entry;
  }
  const duration = end < 1000 ? `${formatMs(end)} ms` : `${(end / 1000).toFixed(1)} s`;
  const facts: Listing["facts"] = [
    { text: many(entries.length, "exchange") + (end > 0 ? ` in ${duration}` : "") },
    { text: many(new Set(entries.map(({ lane }) => lane)).size, "client") },
  ];
  if (slowest) facts.push({ text: `Slowest: ${slowest.title}, ${formatMs(slowest.length)} ms`, entry: slowest });

  const { frames, unread, foreign, missing, total } = counts;
  const warnings = error ? [`Reading stopped at ${error.message}.`] : [];
  if (entries.length === 0) warnings.push(`No Kafka requests found in ${many(capture.counts.packets, "packet")}.`);
  else if (entries.every(({ problems }) => problems.includes("no response")))
    warnings.push("No request has a response. Check that your capture filter includes both directions.");
  if (foreign.has("TLS"))
    warnings.push("TLS connections are encrypted. To read them, use kwire's Wireshark plugin with a key log.");
  if (missing > 0) warnings.push(`The capture is missing ${many(missing, "byte")}: packets were dropped or truncated.`);
  for (const link of capture.counts.unknownLinks) warnings.push(`Packets of link type ${link} can't be read.`);
  const parts = [["Kafka messages", frames] as const, ...foreign].map(
    ([what, count]) => `${count.toLocaleString("en")} in ${what}`,
  );
  const sum = `TCP data: ${many(total, "byte")} = ${parts.join(" + ")} + ${unread.toLocaleString("en")} not read.`;
  return { kind: "capture", entries, facts, warnings, sum };
}
