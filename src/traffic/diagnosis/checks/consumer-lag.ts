import { counted } from "../../../core/error/index.ts";
import { command } from "../advice/commands.ts";
import { groupsOf, type IncidentCheck } from "../finding.ts";
import type { PartitionReader } from "../model/consumers.ts";
import type { Point, Series } from "../model/series.ts";
import { offsetPicture } from "../picture.ts";
import { amount, duration, listed } from "../words.ts";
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
    const sum = (of: (lag: Lag) => number): string => amount(lags.reduce((total, lag) => total + of(lag), 0));
    return {
      subjects: [partition.topic, group, ...names],
      affects: [group, ...names],
      summary: `${group ? `Group ${group}` : client.name} falls behind on ${partition.topic}`,
      details: [
        `The lag grew from ${sum((lag) => lag.first[1])} to ${sum((lag) => lag.last[1])} records in ${duration(last[0] - first[0])}, on ${counted(lags.length, "partition")}.`,
        `${sum((lag) => lag.written)} records arrive per second, and ${listed(names)} handled ${sum((lag) => lag.read)}.`,
      ],
      fix: "Handle records faster, or add consumers. Each consumer needs its own partition. If you add partitions, keys move to other partitions, and their records can get out of order.",
      commands: [group && command("describeGroup", { ...client, group })],
      evidence: [last[2], first[2]],
      fields: ["committedOffset", "fetchOffset"],
      picture: offsetPicture(reader),
    };
  },
};

/** A burst makes the lag jump and then shrink. So its lowest value must rise in each third of the points, up to the end. */
function growingLag(reader: PartitionReader, position: Series): Lag | undefined {
  const { end, longestHeldSeconds } = reader.partition;
  const lags = position.points.map(
    ([time, offset, exchange]): Point => [time, Math.max(end.at(time) - offset, 0), exchange],
  );
  if (lags.length < 3) return undefined;
  const [first, last] = [lags[0]!, lags.at(-1)!];
  const [early = 0, middle = 0, late = 0] = [0, 1, 2].map((i) =>
    lags
      .slice(Math.round((i * lags.length) / 3), Math.round(((i + 1) * lags.length) / 3))
      .reduce((least, [, lag]) => Math.min(least, lag), Number.POSITIVE_INFINITY),
  );
  const [seconds, growth] = [last[0] - first[0], last[1] - first[1]];
  const written = (end.at(last[0]) - end.at(first[0])) / seconds;
  const isRising = late > Math.max(early, middle) && last[1] >= late && lags.every(([, lag]) => 0.9 * lag <= last[1]);
  const allowed = written * Math.max(MIN_GROWTH_SECONDS, 2 * longestHeldSeconds, (2 * reader.maxWaitMs) / 1000);
  if (!isRising || written <= 0 || growth < Math.max(allowed, MIN_GROWTH) || late - early < growth / 10)
    return undefined;
  return { reader, first, last, written, read: Math.max(written - growth / seconds, 0) };
}
