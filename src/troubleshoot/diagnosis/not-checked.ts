import { sumOf } from "../../core/collections/index.ts";
import { amount, amountOf, counted, listed, named } from "../../core/text/index.ts";
import type { Blindspot } from "../../traffic/analysis/index.ts";
import { type Ledger, type Partition, type SeenClient, unseenBrokersOf } from "../ledger/index.ts";
import { undecidedWrites } from "./checks/writes/dropped-writes.ts";
import { type Gap, minorGap } from "./result.ts";
import { listUnseenLosses } from "./unseen-losses.ts";
import { theClients } from "./words.ts";

/** Lag needs a few commits to show. */
const TREND_SECONDS = 15;
/** With default settings, a slow consumer only leaves its group after 5 minutes. */
const REBALANCE_SECONDS = 600;
/** Every capture has edges, and mistakes are findings. */
const NOT_LISTED: readonly Blindspot["kind"][] = ["edges", "mistake", "framing-mistake"];

/** What a report calls its traffic. A run is a test behind the tap. */
export type TrafficSource = "capture" | "run";

/** Says what the traffic doesn't show. A run's verdict adds the known losses itself, for its own test and topics. */
export function listTrafficGaps(ledger: Ledger, notRead: readonly Blindspot[], source: TrafficSource): Gap[] {
  const unread = notRead.map(toGap);
  if (ledger.exchanges === 0) return unread;
  const losses = source === "capture" ? listUnseenLosses(ledger) : [];
  return [
    ...unread,
    ...losses.map(minorGap),
    ...listMajorGaps(ledger, source),
    ...missingIn(ledger, source).map(minorGap),
  ];
}

function toGap({ kind, text, details, mayHideClient }: Blindspot): Gap {
  const line = (details.length > 0 ? `${text} (${details[0]})` : text).replace(
    "Use --tree",
    "Use kwire capture --tree",
  );
  return { text: NOT_LISTED.includes(kind) ? undefined : line, allows: mayHideClient ? "incomplete" : "clean" };
}

function* listMajorGaps(ledger: Ledger, source: TrafficSource): Generator<Gap> {
  const { overflows, gaps } = ledger;
  if (overflows.length > 0) {
    const text = `There were too many ${listed(overflows)} to follow them all, so later ones were left out.`;
    yield { text: source === "capture" ? `${text} Capture fewer hosts.` : text, allows: "incomplete" };
  }
  if (gaps.has()) yield { text: gapsText(ledger), allows: "incomplete" };
}

/** Returns the topic IDs that have no name in the traffic, but fit only one topic. */
export function matchedIdsIn({ twins }: Ledger): Set<string> {
  return new Set(Array.from(twins.keys(), ({ topicId }) => topicId));
}

/** Names the rejected records that would otherwise hide behind "No problems found". */
export function* undecidedIn(ledger: Ledger, source: TrafficSource): Generator<Gap> {
  const deliveries = undecidedWrites(ledger);
  if (deliveries.length === 0) return;
  const clients = theClients(deliveries.map(({ tries }) => tries[0].client));
  const count = sumOf(deliveries, (delivery) => delivery.count);
  yield {
    text: `Whether ${clients} gave up ${amountOf(count, "rejected record")}: a retry may come after the ${source}, or go to another broker.`,
    allows: "unproven",
  };
}

function gapsText({ gaps, clients }: Ledger): string {
  const affected = [...clients.all.values()].filter((client) => gaps.has({ client }));
  const where = affected.length > 0 ? `of ${theClients(affected)}` : "of other clients";
  return `What happened in the gaps: some messages ${where} are missing or can't be read. A single lost or repeated record can hide there.`;
}

function lastLeaderText(leaderId: number | undefined): string {
  if (leaderId === undefined) return "";
  return ` The last response of a controller names ${leaderId < 0 ? "no leader of the quorum" : `node ${leaderId} as the leader`}.`;
}

function listSharedIds({ clients, readers, failures }: Ledger): SeenClient[] {
  const sharedReaders = [...readers.all.values()].filter(({ switches }) => switches > 0);
  const twinFailures = [...failures.all.values()].filter(({ twins }) => twins.length > 0);
  const others = new Set([...sharedReaders, ...twinFailures].map(({ client }) => client));
  return [...clients.all.values()].filter(
    (client) => client.hasSeveralMembers || client.hasSeveralLibraries || others.has(client),
  );
}

function* missingIn(ledger: Ledger, source: TrafficSource): Generator<string> {
  const { start, end, readers, producers, groups, gaps, cluster, damage } = ledger;
  const advise = (advice: string): string => (source === "capture" ? ` ${advice}` : "");
  const writers = [...producers.writes.all.values()];
  const { electionApis, leaderId } = ledger.quorum;
  if (electionApis.size > 0) {
    const flags = Array.from(electionApis, (api) => `--api ${api}`).join(" ");
    yield `Elections of the controller quorum: kwire doesn't judge them.${lastLeaderText(leaderId)}${advise(`To list their exchanges, run kwire capture FILE ${flags} --describe.`)}`;
  }
  if (ledger.probe.exchanges > 0)
    yield `The requests of kwire diagnose in this ${source}. Diagnose their recording on its own.`;
  const inferred = [...new Set(Array.from(ledger.twins.values(), ({ topic }) => topic))];
  if (inferred.length > 0)
    yield `kwire matched ${named("topic", inferred)} to ${inferred.length > 1 ? "their IDs" : "its ID"} by partitions and offsets. No message confirms the match.`;
  if (end - start < TREND_SECONDS)
    yield `Lag, open transactions and lasting errors: the ${source} is too short.${advise(`Record more than ${TREND_SECONDS} s.`)}`;
  const unseen = unseenBrokersOf(ledger).leaders;
  if (unseen.length > 0)
    yield `The partitions that ${unseen.length === 1 ? `broker ${unseen} leads` : `brokers ${listed(unseen)} lead`}: the ${source} has no traffic there.`;
  const shared = [...cluster.topics].flatMap(([topic, { isShared }]) => (isShared ? topic : []));
  if (shared.length > 0)
    yield `Offsets of ${named("topic", shared)}: two clusters use the same name.${advise("Capture one cluster.")}`;
  const sharedIds = listSharedIds(ledger);
  if (sharedIds.length > 0)
    yield `What each instance of ${theClients(sharedIds)} does: several use the same client ID on one host, so one can hide another's problem. Give each instance its own client ID.`;
  const acks0 = writers.filter((writer) => writer.acks0).map(({ client }) => client);
  if (acks0.length > 0)
    yield `Whether each record of ${theClients(acks0)} was stored: with acks=0, brokers don't respond.`;
  const { unopenedCount } = damage.checker;
  if (unopenedCount > 0)
    yield `The records inside ${amount(unopenedCount)} compressed or old ${unopenedCount === 1 ? "batch" : "batches"} with a right CRC. To read them, ${source === "capture" ? "run kwire capture FILE --records" : "add --records"}.`;
  const isDamaged = ({ partition }: { partition: Partition }): boolean =>
    damage.sent.of(partition).length + damage.fetched.of(partition).length > 0;
  const uncounted = [...writers, ...readers.all.values()].filter((entry) => !entry.isExact && !isDamaged(entry));
  if (uncounted.length > 0 && !gaps.has())
    yield `Some counts of ${counted(new Set(uncounted.map(({ partition }) => partition)).size, "partition")}: the ${source} may begin in the middle of a batch, or have the formats before Kafka 0.11.`;
  if (producers.all.size === 0)
    yield `Lost records and duplicates: the ${source} has no producer whose batches can be read.`;
  if (readers.all.size === 0) yield `Lag, offsets and open transactions: the ${source} has no consumer.`;
  else if ([...readers.all.values()].every(({ share }) => share)) yield "The members of share groups.";
  else if (groups.all.size === 0)
    yield `Rebalances and commits: the ${source} has no traffic with a group's coordinator.`;
  else if (end - start < REBALANCE_SECONDS)
    yield source === "capture"
      ? "Record 10 minutes to find slow rebalance loops."
      : "Slow rebalance loops: the run took less than 10 minutes.";
}
