// The lines of a profile, for the command, the HTML report and the workbench.

import { groupsOf, sumOf } from "../../../core/collections/index.ts";
import { amount, amountOf, capital, delay, duration, grouped, named, quoted, rate } from "../../../core/text/index.ts";
import { CLIENT_SETTINGS, type ClientSettingName, findSetting } from "../../advice/index.ts";
import { type Activity, type Ledger, type SeenClient, settingsInOrder } from "../../ledger/index.ts";
import { callsOfClient } from "../lookups.ts";
import type { ClientWork, ShownProfile } from "./profile.ts";
import { readingsOfClient } from "./readings.ts";
import type { TimeUse } from "./time-use.ts";

type Facts = ShownProfile["facts"];

const PARTS: Readonly<Record<keyof TimeUse, { share: string; limit?: string }>> = {
  network: { share: "network", limit: "The network" },
  broker: { share: "broker", limit: "The broker" },
  networkOrBroker: { share: "network or broker", limit: "The network or the broker" },
  quota: { share: "quota", limit: "A quota" },
  rebalance: { share: "rebalances", limit: "Rebalances" },
  records: { share: "waiting for records" },
  itself: { share: "no request waiting", limit: "The client itself" },
};

/** Names the settings as the client's library does. */
export function settingFacts({ client, settings }: Activity): Facts {
  const texts = settingsInOrder(settings).map(
    ([name, value]) => `${ownNameOf(client, name)}=${valueText(name, value)}`,
  );
  return texts.length > 0 ? [["Settings", texts.join(", ")]] : [];
}

/** Says what a client did, where its time went, and what limits it. */
export function workFacts(work: ClientWork, topics: readonly string[], client: SeenClient, ledger: Ledger): Facts {
  const { role, time, limit, roundTripMs } = work;
  const facts: Facts = [
    role === "other"
      ? ["Requests", requestsText(client, ledger)]
      : [role === "producer" ? "Writes" : "Reads", recordsText(work, topics, ledger)],
    ...(role === "consumer" ? commitFacts(client, ledger) : []),
  ];
  if (role === "other" && work.seconds < 1) return facts;
  if (!time) return [...facts, ["Time", "The capture doesn't show what the client waited for."]];
  const roundTrip =
    roundTripMs === null ? "" : ` Round trip: ${roundTripMs < 0.1 ? "under 0.1 ms" : delay(roundTripMs)}.`;
  facts.push(["Time", `${capital(sharesText(time))}.${roundTrip}`]);
  facts.push(["Limit", limit ? `${PARTS[limit.by].limit}. ${limit.text}` : "The traffic shows no bottleneck."]);
  return facts;
}

/** Without a setting of the same meaning in its library, it is Java's name. */
function ownNameOf({ library }: SeenClient, name: string): string {
  const key = name === "request.timeout.ms" ? "produce.timeout.ms" : name;
  const own = key in CLIENT_SETTINGS ? findSetting({ library }, key as ClientSettingName) : undefined;
  // DisableIdempotentWrite and readUncommitted say the opposite.
  const isOpposite = own && !own.unit && (own.value === undefined || own.value === "false");
  return own && !own.isUnsent && !isOpposite ? own.name : name;
}

function valueText(name: string, value: string | number | boolean): string {
  if (name === "acks" && value === -1) return "all";
  return typeof value === "string" && !/^[\w.,-]+$/.test(value) ? quoted(value) : String(value);
}

function recordsText(work: ClientWork, topics: readonly string[], { start, end }: Ledger): string {
  const { role, records, requests, seconds, recordsPerMessage, bytesPerMessage, mostInFlight, recordAgeMs } = work;
  const [direction, message, verb] =
    role === "producer" ? ["to", "request", "sent"] : ["from", "response with records", "fetched"];
  const place = topics.length > 0 ? ` ${direction} ${named("topic", topics)}` : "";
  const span = 2 * seconds < end - start ? ` for ${duration(seconds)}` : "";
  const speed = records > 0 && seconds >= 1 ? ` (${rate(records / seconds)} a second${span})` : "";
  const sentences = [`${amountOf(records, "record")}${speed}${place}, in ${amountOf(requests, "request")}.`];
  if (recordsPerMessage !== null) {
    const count = Number.isInteger(recordsPerMessage) ? amount(recordsPerMessage) : rate(recordsPerMessage);
    const noun = recordsPerMessage === 1 ? "record" : "records";
    sentences.push(`Per ${message}: ${count} ${noun} in ${amountOf(bytesPerMessage!, "byte")}.`);
  }
  if (mostInFlight !== null) sentences.push(`At most ${grouped(mostInFlight)} in flight per broker.`);
  if (recordAgeMs !== null) sentences.push(`Records are ${verb} ${ageText(recordAgeMs)} their timestamps.`);
  return sentences.join(" ");
}

function ageText(ms: number): string {
  const hours = Math.abs(ms) / 3_600_000;
  const text = hours < 3 ? delay(Math.abs(ms)) : hours < 48 ? amountOf(hours, "hour") : amountOf(hours / 24, "day");
  return `${text} ${ms < 0 ? "before" : "after"}`;
}

function requestsText(client: SeenClient, ledger: Ledger): string {
  const counts = groupsOf(callsOfClient(client, ledger), ({ api }) => api)
    .map((calls) => ({ api: calls[0].api, count: sumOf(calls, ({ requests }) => requests.count) }))
    .sort((a, b) => b.count - a.count);
  const shown = counts.slice(0, 6).map(({ api, count }) => `${amount(count)} ${api}`);
  const rest = sumOf(counts.slice(6), ({ count }) => count);
  return `${[...shown, ...(rest > 0 ? [`${amount(rest)} more`] : [])].join(", ")}. No Produce or Fetch.`;
}

function commitFacts(client: SeenClient, ledger: Ledger): Facts {
  const readings = readingsOfClient(client, ledger);
  if (client.group === undefined || readings.some(({ readers }) => readers[0]!.share)) return [];
  const calls = callsOfClient(client, ledger).filter(({ api }) => api.endsWith("OffsetCommit"));
  const count = sumOf(calls, ({ requests }) => requests.count);
  const group = named("group", client.group);
  if (count === 0) {
    const hasOthers = readings.some(({ commit }) => commit?.clients.size);
    const text = hasOthers
      ? `None of its own. Other clients commit for ${group}.`
      : `None for ${group} in the capture.`;
    return [["Commits", text]];
  }
  const commits = readings.flatMap(
    ({ commit, partition }) => (commit?.clients.has(client) && commit.comparisons.get(partition)) || [],
  );
  const short = sumOf(commits, ({ shortByOne }) => shortByOne);
  const isShort = short >= 3 && commits.every(({ complete }) => complete === 0);
  const remark = isShort ? " The client commits the offset of its last record, and never the next offset." : "";
  const open = readings.flatMap(({ commit, readers: [reader] }) =>
    commit?.latest && commit.clients.has(client) && reader!.client === client && reader!.dataEnd !== undefined
      ? Math.max(reader!.dataEnd - commit.latest.offset, 0)
      : [],
  );
  return [["Commits", `${amountOf(count, "request")} for ${group}.${remark || openText(open)}`]];
}

/** @param open for each partition, how many offsets were fetched after the one that is committed */
function openText(open: readonly number[]): string {
  const [first] = open;
  if (first === undefined) return "";
  const total = sumOf(open, (own) => own);
  if (total === 0) return " At the end, all fetched records are committed.";
  const isEven = open.length > 1 && open.every((own) => own === first);
  const text = isEven ? `${amountOf(first, "offset")} in each of ${open.length} partitions` : amountOf(total, "offset");
  return ` Fetched, but not committed: ${text}.`;
}

function sharesText(time: TimeUse): string {
  const seconds = sumOf(Object.values(time), (part) => part);
  return (Object.entries(time) as [keyof TimeUse, number][])
    .map(([part, own]) => ({ part, percent: Math.round((100 * own) / seconds) }))
    .filter(({ percent }) => percent > 0)
    .sort((a, b) => b.percent - a.percent)
    .map(({ part, percent }) => `${PARTS[part].share} ${percent} %`)
    .join(", ");
}
