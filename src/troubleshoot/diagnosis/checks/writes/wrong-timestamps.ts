import { sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, named } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { OddlyStamped } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theClient } from "../../words.ts";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** It's the default of `retention.ms`. */
const RETENTION_MS = 7 * DAY_MS;
/** A number is in another unit if it is this close to the clock in that unit. */
const NEAR_MS = 3650 * DAY_MS;
/** How many of each unit a millisecond has. */
const UNITS = { seconds: 0.001, microseconds: 1000, nanoseconds: 1_000_000 };

/** A producer writes timestamps that are far from the capture's clock. Retention goes by them. */
export const wrongTimestamps: Check<OddlyStamped> = {
  id: "wrong-timestamps",
  find: ({ producers }) =>
    [...producers.timestamps.all.values()].filter(
      // Streams deletes the records of its repartition topics itself, and lets old windows expire in its changelogs.
      (odd) => odd.stored > 0 && !/-(?:repartition|changelog)$/.test(odd.partition.topic),
    ),
  keyOf: ({ client, partition }) => `${partition.topic} ${client.name}`,
  describe(all, { partitions }) {
    const [odd] = all;
    const { client, partition, ageMs, batches } = odd;
    const deleted = isBeyondRetention(odd) ? sumOf(all, deletedOf) : 0;
    if (deleted === 0 && !isWorthANote(odd)) return undefined;
    const topic = named("topic", partition.topic);
    const records = amountOf(
      sumOf(all, ({ stored }) => stored),
      "record",
    );
    const effect =
      ageMs < 0
        ? "Retention by time keeps a segment until its newest record is old enough. Since Kafka 4.0, a topic rejects such records by default."
        : "Retention is based on timestamps, and is 7 days by default. So the broker can delete such records within minutes.";
    return {
      isNote: deleted === 0,
      subjects: [partition.topic, client.name],
      affects: [partition.topic],
      summary: `${capital(theClient(client))} wrote ${records} with timestamps ${ageMs < 0 ? "in the future" : "far in the past"} to ${topic}`,
      details: [
        timestampText(odd),
        deleted > 0 && `The broker deleted at least ${amount(deleted)} of these records before the capture ended.`,
        effect,
      ],
      fix:
        unitOf(odd) || ageMs < 0
          ? timestampFix(odd)
          : `${timestampFix(odd)} To keep such timestamps, raise the topic's retention.ms above their age.`,
      commands: [
        ageMs > 0 &&
          !unitOf(odd) &&
          command("describeTopicSettings", { ...client, topic: partitions.nameOf(partition.topic) }),
      ],
      evidence: batches.evidence,
      fields: ["maxTimestamp", "records"],
      picture: countPicture("Batches with such timestamps", partition.name, batches, "records"),
    };
  },
};

/** Whether the default retention deletes such records at once. For younger ones, size and DeleteRecords are as likely. */
export function isBeyondRetention({ ageMs }: OddlyStamped): boolean {
  return ageMs >= RETENTION_MS;
}

/** Says how far a timestamp is from the capture's clock. */
export function timestampText(odd: OddlyStamped): string {
  const { timestamp, ageMs } = odd;
  const unit = unitOf(odd);
  if (unit) return `One timestamp is ${timestamp}. That looks like ${unit}, but Kafka expects milliseconds.`;
  const ms = Math.abs(ageMs);
  const distance =
    ms >= 2 * DAY_MS ? amountOf(Math.round(ms / DAY_MS), "day") : amountOf(Math.round(ms / HOUR_MS), "hour");
  return `One timestamp is ${distance} ${ageMs < 0 ? "after" : "before"} the capture's clock.`;
}

/** Says how to get timestamps that are near the broker's clock. */
export function timestampFix(odd: OddlyStamped): string {
  const client = theClient(odd.client);
  if (unitOf(odd)) return `Pass timestamps in milliseconds in ${client}, or let its library set them.`;
  return odd.ageMs < 0
    ? `Compare the clocks of ${client}, the broker and the capturing host. If they agree, correct the timestamp that the application passes.`
    : `Let the library of ${client} set the timestamps, and put the time of the event into the record.`;
}

function unitOf({ timestamp, ageMs }: OddlyStamped): string | undefined {
  return Object.entries(UNITS).find(([, scale]) => Math.abs(timestamp / scale - (timestamp + ageMs)) < NEAR_MS)?.[0];
}

/** How many of the records are before the start of the log by now. */
function deletedOf({ run, partition }: OddlyStamped): number {
  return run ? Math.max(Math.min(partition.start ?? 0, run.end) - run.start, 0) : 0;
}

/** A replay, a copy or a stream processor keeps old timestamps on purpose. Without harm, only a wrong one is worth a note. */
function isWorthANote(odd: OddlyStamped): boolean {
  const { client, ageMs, timestamp } = odd;
  if (ageMs < 0 || unitOf(odd)) return true;
  // A number near 0 is a counter, and not a time.
  return ageMs >= RETENTION_MS && timestamp > NEAR_MS && client.framework === undefined;
}
