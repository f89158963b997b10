import { command } from "../advice/commands.ts";
import { groupsOf, type IncidentCheck } from "../finding.ts";
import type { PartitionReader } from "../model/consumers.ts";
import type { Point, Series } from "../model/series.ts";
import { offsetPicture } from "../picture.ts";
import { amount, amountOf, duration, listed } from "../words.ts";
import { openTransaction } from "./open-transaction.ts";
import { rebalanceStorm } from "./rebalance-storm.ts";
import { stuckConsumer } from "./stuck-consumer.ts";
import { throttled } from "./throttled.ts";

/** The lag at two times, and the records per second between them. */
interface Lag {
  reader: PartitionReader;
  first: Point;
  last: Point;
  written: number;
  read: number;
}

/** The lag must grow by what arrives in this time. Commits may trail that much: it's the default of `auto.commit.interval.ms`. */
const MIN_GROWTH_SECONDS = 5;
const MIN_GROWTH = 20;

/** A consumer is slower than the producers. */
export const consumerLag: IncidentCheck<[Lag, ...Lag[]]> = {
  id: "consumer-lag",
  causes: [openTransaction, stuckConsumer, rebalanceStorm, throttled],
  find({ consumers }) {
    // A client that fetches ahead shows its lag only in its commits.
    const lags = consumers.readers.flatMap(
      (reader) =>
        growingLag(reader, reader.committed) ?? (reader.isMixed ? undefined : growingLag(reader, reader.fetched)) ?? [],
    );
    return groupsOf(
      lags.sort((a, b) => b.last[1] - a.last[1]),
      ({ reader: { partition, group, client } }) => `${partition.topic} ${group ?? client.name}`,
    );
  },
  describe(lags) {
    const [{ reader, first, last }] = lags;
    const { partition, client, group = client.group } = reader;
    const names = lags.map((lag) => lag.reader.client.name);
    const sum = (of: (lag: Lag) => number): number => lags.reduce((total, lag) => total + of(lag), 0);
    const before = sum((lag) => lag.first[1]);
    const after = sum((lag) => lag.last[1]);
    const written = sum((lag) => lag.written);
    const read = sum((lag) => lag.read);
    return {
      subjects: [partition.topic, group, ...names],
      affects: [group, ...names],
      summary: `${group ? `Group ${group}` : client.name} falls behind on ${partition.topic}`,
      details: [
        `The lag grew from ${amount(before)} to ${amount(after)} records in ${duration(last[0] - first[0])}, on ${amountOf(lags.length, "partition")}.`,
        `Producers wrote ${amountOf(written, "record")} per second, and ${listed(names)} handled ${amount(read)}.`,
      ],
      fix: "Handle records faster, or add consumers. Each consumer needs its own partition. If you add partitions, keys move to other partitions, and their records can get out of order.",
      commands: [group && command("describeGroup", { ...client, group })],
      evidence: [last[2], first[2]],
      fields: ["committedOffset", "fetchOffset"],
      picture: offsetPicture(reader),
    };
  },
};

function growingLag(reader: PartitionReader, position: Series): Lag | undefined {
  const { end, longestHeldSeconds } = reader.partition;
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
  const allowedSeconds = Math.max(MIN_GROWTH_SECONDS, 2 * longestHeldSeconds, (2 * reader.maxWaitMs) / 1000);
  const isSmall = written <= 0 || growth < Math.max(written * allowedSeconds, MIN_GROWTH);
  if (isSmall || !keepsRising(lags.map(([, lag]) => lag))) return undefined;
  return { reader, first, last, written, read: Math.max(written - growth / seconds, 0) };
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
