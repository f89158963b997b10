import { groupsOf, highest, type Some } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, duration, named, rate } from "../../../../core/text/index.ts";
import { adjust, command } from "../../../advice/index.ts";
import type { Ledger, PartitionReading, Point, SeenClient, Series } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { readingsOfTopic } from "../../lookups.ts";
import { offsetPicture } from "../../picture.ts";
import { theClient, theClients, theReader } from "../../words.ts";
import { totalLagOf } from "./total-lag.ts";

/** The lag of a partition at two times. */
interface Lag {
  reading: PartitionReading;
  /** The one that fetches. If the capture has no fetch, the one that commits. */
  client: SeenClient;
  first: Point;
  last: Point;
}

/** The lag must grow by what arrives in this time. Commits may trail that much: it's the default of `auto.commit.interval.ms`. */
const MIN_GROWTH_SECONDS = 5;
const MIN_GROWTH = 20;
/** A consumer that waits for this share of its time is limited by its fetches. */
const WAITING_SHARE = 0.8;

/** A consumer is slower than the producers. */
export const consumerLag: Check<Lag> = {
  id: "consumer-lag",
  find: ({ readings, gaps }) =>
    readings.flatMap((reading) => lagOf(reading, gaps) ?? []).sort((a, b) => b.last[1] - a.last[1]),
  keyOf: ({ reading: { named, group }, client }) => `${named.topic} ${group ?? client.name}`,
  describe(lags, ledger) {
    const [{ reading, client, first, last }] = lags;
    const { topic } = reading.named;
    const { group } = reading;
    const names = lags.map((lag) => lag.client.name);
    const all = readingsOfTopic(topic, ledger).filter(
      (own) => own.group === group && !own.named.isFormer && (group !== undefined || own.readers[0]!.client === client),
    );
    const total = totalLagOf(all, first[0], ledger);
    // A consumer that catches up can leave one of its partitions for later.
    const fallsBehind = (own: Some<PartitionReading>): boolean => {
      if (!names.includes(clientOf(own[0])?.name ?? "")) return false;
      const { before, now } = totalLagOf(own, first[0], ledger);
      return now > before;
    };
    const behind = groupsOf(all, clientOf).filter(fallsBehind);
    if (behind.length === 0) return undefined;
    const shown = total.now > total.before ? total : totalLagOf(behind.flat(), first[0], ledger);
    return {
      subjects: [topic, group, ...names],
      affects: [group, ...names],
      during: [first[0], last[0]],
      summary: `${capital(theReader(group, client))} falls behind on ${named("topic", topic)}`,
      details: [
        `The lag grew from ${amount(shown.before)} to ${amount(shown.now)} records in ${duration(shown.seconds)}, on ${amountOf(shown.partitions, "partition")}.`,
        `Producers wrote ${rate(shown.written)} records per second, and ${shown === total ? theReader(group, client) : theClients(behind.map(([own]) => clientOf(own)!))} handled ${rate(shown.read)}.`,
        shown !== total && `Other members catch up, so the whole group has a lag of ${amount(total.now)}.`,
      ],
      fix:
        shown.read > 0
          ? fixOf(lags, all)
          : `The offset doesn't move at all, so more speed won't help. Read the log of ${theClient(client)}, or take a thread dump.`,
      commands: [group && !reading.readers[0]?.share && command("describeGroup", { ...client, group })],
      evidence: [last[2], first[2]],
      fields: ["committedOffset", "fetchOffset"],
      picture: offsetPicture(reading),
    };
  },
};

/** The time goes to the fetches or to the application. More consumers only help if one has partitions to give away. */
function fixOf(lags: Some<Lag>, all: readonly PartitionReading[]): string {
  const [{ reading, client, first, last }] = lags;
  const { share, waitedSeconds = 0, runs, pace } = reading.readers[0] ?? {};
  const seconds = Math.max(runs?.[0] && pace ? pace.last - runs[0].time : 0, last[0] - first[0]);
  if (waitedSeconds >= WAITING_SHARE * seconds)
    return `${capital(theClient(client))} spends most of its time waiting for Fetch responses. If the responses are full, ${adjust("raise", client, "max.partition.fetch.bytes")}. Otherwise the network or the broker is slow.`;
  if (share) return "Handle records faster, or add consumers.";
  const hasSeveral = all.some((other) => other.named.name !== reading.named.name && clientOf(other) === client);
  return hasSeveral
    ? "Handle records faster, or add consumers. Each consumer needs its own partition."
    : `Handle records faster. Another consumer only helps if ${theClient(client)} has other partitions to give away. If you add partitions, keys move to other partitions, and their records can get out of order.`;
}

function clientOf({ readers, commit }: PartitionReading): SeenClient | undefined {
  return readers[0]?.client ?? commit?.clients.values().next().value;
}

function lagOf(reading: PartitionReading, gaps: Ledger["gaps"]): Lag | undefined {
  const { readers, commit, isMixed, partition } = reading;
  const [reader] = readers;
  const client = clientOf(reading);
  if (!client || partition.end.last === undefined) return undefined;
  // In a gap, the end of the log is only an estimate.
  const unseenSeconds = gaps.secondsIn({ client, work: "reads" });
  // A client that fetches ahead shows its lag only in its commits.
  let growth = commit && growthOf(reading, commit.offsets, unseenSeconds);
  if (!growth && reader && !isMixed) {
    // In a session, a response has no entry for a consumer that has caught up.
    const [lastFetch = 0] = reader.fetched.points.at(-1) ?? [];
    const hasCaughtUp = (reader.position ?? 0) >= partition.end.valueBy(lastFetch);
    growth = hasCaughtUp ? undefined : growthOf(reading, reader.fetched, unseenSeconds);
  }
  return growth && { reading, client, ...growth };
}

function growthOf(
  reading: PartitionReading,
  position: Series,
  unseenSeconds: number,
): Pick<Lag, "first" | "last"> | undefined {
  const { end, longestHeldSeconds } = reading.partition;
  const { maxWaitMs = 0 } = highest(reading.readers, (reader) => reader.maxWaitMs) ?? {};
  const lags = position.points.map(
    ([time, offset, exchange]): Point => [time, Math.max(end.at(time) - offset, 0), exchange],
  );
  if (lags.length < 3) return undefined;
  const first = lags[0]!;
  const last = lags.at(-1)!;
  const seconds = last[0] - first[0];
  const growth = last[1] - first[1];
  const written = (end.at(last[0]) - end.at(first[0])) / seconds;
  // A transaction or a long poll holds records back, although the consumer keeps up.
  const allowedSeconds = Math.max(MIN_GROWTH_SECONDS, 2 * longestHeldSeconds, (2 * maxWaitMs) / 1000);
  const isLarge =
    written > 0 && growth >= Math.max(written * (allowedSeconds + Math.min(unseenSeconds, allowedSeconds)), MIN_GROWTH);
  if (!isLarge || !keepsRising(lags.map(([, lag]) => lag))) return undefined;
  return { first, last };
}

/** A burst makes the lag jump and then shrink. So its lowest value must be highest in the last third of the points. */
function keepsRising(lags: readonly number[]): boolean {
  const startOf = (third: number): number => Math.round((third * lags.length) / 3);
  const lowestIn = (third: number): number =>
    lags
      .slice(startOf(third), startOf(third + 1))
      .reduce((lowest, lag) => Math.min(lowest, lag), Number.POSITIVE_INFINITY);
  const early = lowestIn(0);
  const late = lowestIn(2);
  const last = lags.at(-1)!;
  const isHighestLate = late > Math.max(early, lowestIn(1));
  const endsNearItsPeak = lags.every((lag) => 0.9 * lag <= last);
  const isOneJump = late - early < (last - lags[0]!) / 10;
  return isHighestLate && endsNearItsPeak && !isOneJump;
}
