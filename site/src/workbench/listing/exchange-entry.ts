import { apiTitle, delayText, formatMs, hasFailed, problemsOf, shownTopics } from "kafka-wire/internal/analysis";
import type { ExchangeRow } from "kafka-wire/internal/dissect";
import type { Entry } from "./listing.ts";

/** Names come from the file, and one can have 32 KB. */
const MAX_CELL = 300;

/** Describes an exchange. Its start is in milliseconds since 1970, and the list adds the cell for it. */
export function entryOf(exchange: ExchangeRow): Entry {
  const {
    number,
    time,
    latencyMs,
    client,
    broker,
    clientSoftware,
    groups,
    errors,
    flaws,
    requestBytes,
    responseBytes,
  } = exchange;
  const lane = clipped(exchange.clientId || client.replace(/^\[|\]?:\d+$/g, ""));
  const title = `${apiTitle(exchange)} v${exchange.apiVersion}`;
  const latency = latencyMs === null ? "" : formatMs(latencyMs);
  const topics = clipped([...shownTopics(exchange), ...groups.map((group) => `group ${group}`)].join(", "));
  const library = clientSoftware ? ` (${clipped(clientSoftware)})` : "";
  const sentAt: string | null = new Date(time / 1000).toJSON();
  const about = [`${lane}${library}, from ${client} to ${broker}.`];
  const delay = delayText(exchange);
  if (sentAt) about.push(`Sent ${sentAt.replace("T", " at ").replace("Z", " UTC")}.`);
  if (latency) about.push(`Response after ${latency} ms${delay && ` (${delay})`}.`);
  if (exchange.outcome === "acks-0") about.push("With acks=0, the broker doesn't respond.");
  const faulty = errors.length > 0 ? "response" : flaws.at(-1)?.direction;
  return {
    number,
    lane,
    start: sentAt ? time / 1000 : 0,
    length: Math.max(latencyMs ?? 0, 0),
    title,
    cells: [
      latency,
      lane,
      exchange.injected === undefined ? title : `${title}, injected`,
      topics,
      String(requestBytes + (responseBytes ?? 0)),
    ],
    about: about.join(" "),
    problems: problemsOf(exchange).slice(0, 8).map(clipped),
    isNormal:
      !hasFailed(exchange) &&
      exchange.injected === undefined &&
      exchange.outcome !== "not-captured" &&
      flaws.every(({ kind }) => kind === "cut-off"),
    row: { ...exchange, errors: errors.slice(0, 8) },
    faultyMessage: faulty && Number(faulty === "response"),
    errorCode: errors[0]?.code,
  };
}

/** Copies the start of a long text, because a slice would keep all of it in memory. */
function clipped(text: string): string {
  return text.length <= MAX_CELL ? text : [...text.slice(0, MAX_CELL), "…"].join("");
}
