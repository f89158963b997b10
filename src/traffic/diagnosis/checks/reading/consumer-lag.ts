import { command } from "../../../../causes/advice/index.ts";
import { highest, sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, duration, named, rate } from "../../../../core/text/index.ts";
import type { PartitionReading, Point, Series } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { offsetPicture } from "../../picture.ts";
import { theClients, theReader } from "../../words.ts";

/** The lag at two times, and the records per second between them. */
interface Lag {
  reading: PartitionReading;
  first: Point;
  last: Point;
  written: number;
  read: number;
}

/** The lag must grow by what arrives in this time. Commits may trail that much: it's the default of `auto.commit.interval.ms`. */
const MIN_GROWTH_SECONDS = 5;
const MIN_GROWTH = 20;

/** A consumer is slower than the producers. */
export const consumerLag: Check<Lag> = {
  id: "consumer-lag",
  find: ({ readings }) => readings.flatMap((reading) => lagOf(reading) ?? []).sort((a, b) => b.last[1] - a.last[1]),
  keyOf: ({ reading: { named, group, readers } }) => `${named.topic} ${group ?? readers[0]!.client.name}`,
  describe(lags) {
    const [{ reading, first, last }] = lags;
    const { topic } = reading.named;
    const { group } = reading;
    const { client, share } = reading.readers[0]!;
    const clients = lags.map((lag) => lag.reading.readers[0]!.client);
    const names = clients.map(({ name }) => name);
    return {
      subjects: [topic, group, ...names],
      affects: [group, ...names],
      during: [first[0], last[0]],
      summary: `${capital(theReader(group, client))} falls behind on ${named("topic", topic)}`,
      details: [
        `The lag grew from ${amount(sumOf(lags, (lag) => lag.first[1]))} to ${amount(sumOf(lags, (lag) => lag.last[1]))} records in ${duration(last[0] - first[0])}, on ${amountOf(lags.length, "partition")}.`,
        `Producers wrote ${rate(sumOf(lags, (lag) => lag.written))} records per second, and ${theClients(clients)} handled ${rate(sumOf(lags, (lag) => lag.read))}.`,
      ],
      fix: share
        ? "Handle records faster, or add consumers."
        : "Handle records faster, or add consumers. Each consumer needs its own partition. If you add partitions, keys move to other partitions, and their records can get out of order.",
      commands: [group && !share && command("describeGroup", { ...client, group })],
      evidence: [last[2], first[2]],
      fields: ["committedOffset", "fetchOffset"],
      picture: offsetPicture(reading),
    };
  },
};

function lagOf(reading: PartitionReading): Lag | undefined {
  const { readers, commit, isMixed, partition } = reading;
  const reader = readers[0];
  if (!reader) return undefined;
  // A client that fetches ahead shows its lag only in its commits.
  const byCommits = commit && growingLag(reading, commit.offsets);
  // In a session, a response has no entry for a consumer that has caught up.
  const [lastFetch = 0] = reader.fetched.points.at(-1) ?? [];
  const hasCaughtUp = (reader.position ?? 0) >= partition.end.valueBy(lastFetch);
  return byCommits ?? (isMixed || hasCaughtUp ? undefined : growingLag(reading, reader.fetched));
}

function growingLag(reading: PartitionReading, position: Series): Lag | undefined {
  const { end, longestHeldSeconds } = reading.partition;
  const { maxWaitMs } = highest(reading.readers, (reader) => reader.maxWaitMs)!;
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
  // Where the capture has gaps, the end of the log is only an estimate.
  const margin = reading.readers.some(({ client }) => client.hasGaps) ? 2 : 1;
  const isLarge = written > 0 && growth >= margin * Math.max(written * allowedSeconds, MIN_GROWTH);
  if (!isLarge || !keepsRising(lags.map(([, lag]) => lag))) return undefined;
  return { reading, first, last, written, read: Math.max(written - growth / seconds, 0) };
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
