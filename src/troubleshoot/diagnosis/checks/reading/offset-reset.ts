import { type Some, sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, named } from "../../../../core/text/index.ts";
import { adjustServer, change, command, setting } from "../../../advice/index.ts";
import type { Ledger } from "../../../ledger/index.ts";
import type { Cause, Description } from "../../check.ts";
import { offsetPicture } from "../../picture.ts";
import { offsets, theClient, who } from "../../words.ts";
import { isBeyondRetention, timestampFix, timestampText } from "../writes/wrong-timestamps.ts";
import { isOfFormerTopic } from "./former-topics.ts";
import type { OffsetJump } from "./skipped-records.ts";

type Explanation = Pick<Description, "details" | "fix"> & Partial<Description>;

/** A consumer's offset isn't in the log, so it skips or repeats records. */
export const offsetReset: Cause<OffsetJump> = {
  id: "offset-reset",
  fits: ({ reason }) => reason === "out-of-range" || reason === "new-topic",
  keyOf: ({ reading, reader }) => `${reading.named.topic} ${reader.client.name}`,
  describe(jumps, ledger) {
    const [{ reading, reader, from, to, reason, evidence = [] }] = jumps;
    const { client } = reader;
    const moved = sumOf(jumps, (jump) => Math.abs((jump.to ?? jump.from) - jump.from));
    const effect =
      to === undefined ? "can't read" : `${to > from ? "skipped" : "went back"} ${amountOf(moved, "offset")} of`;
    const { details, ...cause } = explanationOf(jumps, ledger);
    const sequel = reason === "new-topic" || to === undefined ? "" : `, and went on at ${amount(to)}`;
    return {
      subjects: [reading.named.topic, reading.group, client.name],
      summary: `${capital(theClient(client))} ${effect} ${named("topic", reading.named.topic)} because its offset was out of range`,
      details: [
        `${who(client)} asked for offset ${amount(from)} of partition ${reading.named.index}${sequel}.`,
        ...details,
      ],
      evidence,
      fields: ["errorCode", "fetchOffset"],
      picture: offsetPicture(reading),
      ...cause,
    };
  },
};

function explanationOf(jumps: Some<OffsetJump>, ledger: Ledger): Explanation {
  const [{ reading, reader, from, to }] = jumps;
  const { start, watermark } = reading.partition;
  if (isOfFormerTopic(reader, from, ledger)) return newTopic(jumps);
  // After a rebalance, a member goes on at its group's offset.
  const { reported, offsets: commits } = reading.commit ?? {};
  const mayBeCommit = reported?.offset === from || commits?.points.some(([, offset]) => offset === from);
  if (reader.reset?.isSeek && !mayBeCommit)
    return {
      details: [`The client had been reading at another offset, so the application chose ${amount(from)}.`],
      fix: `Look for a call of seek() in ${theClient(reader.client)}. That call needs an offset between the start and the end of this partition.`,
    };
  if (from < (start ?? 0) || from < (to ?? 0)) return deleted(jumps, ledger);
  const isBeyondEnd = from > (watermark?.offset ?? from) || from > (to ?? from);
  return {
    details: [
      isBeyondEnd
        ? "That offset is beyond the end. The topic may have been created again, its log truncated, or the offset is from another cluster."
        : "The capture doesn't show whether that offset is before the start of the log, or beyond its end.",
      isBeyondEnd &&
        start !== undefined &&
        start < (to ?? 0) &&
        `If the topic is new, or the offset is from another cluster, the client never reads ${offsets(start, to!)}.`,
    ],
    fix: `${isBeyondEnd ? 'Search the brokers\' logs for "Truncating" and "Created log for partition" with the name of the partition.' : "Compare the offset with the start and the end of the partition."} Choose ${setting(reader.client, "auto.offset.reset")} on purpose.`,
  };
}

/** The records of the new topic before the offset where the client went on are never read. */
function newTopic(jumps: Some<OffsetJump>): Explanation {
  const [{ reading, reader, to }] = jumps;
  const { client } = reader;
  const { group, named: partition } = reading;
  const startOf = (jump: OffsetJump): number => jump.reading.partition.start ?? 0;
  const skipped = sumOf(jumps, (jump) => Math.max((jump.to ?? 0) - startOf(jump), 0));
  const topic = `${named("topic", partition.topic)}, which was created again`;
  const effect =
    to === undefined ? "can't read" : skipped > 0 ? `skipped ${amountOf(skipped, "offset")} of` : "restarted";
  const isReset = jumps[0].reason === "out-of-range";
  const target = { ...client, group, topic: partition.hasName ? partition.topic : undefined };
  const canGoBack = skipped > 0 && group !== undefined;
  return {
    isNote: to !== undefined && skipped === 0,
    summary: `${capital(theClient(client))} ${effect} ${topic}`,
    details: [
      "That offset is from the old topic: the topic has a new ID.",
      startOf(jumps[0]) < (to ?? 0) && `The client never reads ${offsets(startOf(jumps[0]), to!)} of the new topic.`,
    ],
    fix: [
      canGoBack && "To read those records, stop the group and move it back with this command, for each partition.",
      "Stop the consumers before you delete a topic.",
      isReset && (skipped > 0 || to === undefined) && `${capital(change(client, "auto.offset.reset"))}.`,
    ]
      .filter(Boolean)
      .join(" "),
    commands: [
      canGoBack && command("moveOffset", { ...target, partition: partition.index, offset: startOf(jumps[0]) }),
    ],
  };
}

/** Retention by time, retention by size and DeleteRecords all move the start of the log. */
function deleted([{ reading, reader, from, to }]: Some<OffsetJump>, ledger: Ledger): Explanation {
  const { client } = reader;
  const { start } = reading.partition;
  const topic = reading.named.hasName ? reading.named.topic : undefined;
  const old = ledger.producers.timestamps.all
    .of(reading.partition)
    .find((odd) => odd.stored > 0 && isBeyondRetention(odd));
  const skipsMore = start !== undefined && start > from && start < (to ?? 0);
  const restart = skipsMore
    ? ` To go on with the oldest record that is left, ${change(client, "auto.offset.reset")}.`
    : "";
  return {
    details: [
      `That offset is before the start of the log, so its record was deleted.${skipsMore ? ` The client also skipped ${offsets(start, to!)}, which are still there.` : ""}`,
      old
        ? `${capital(theClient(old.client))} writes old timestamps, and retention is based on timestamps. ${timestampText(old)}`
        : "The cause can be retention by time or by size, or a DeleteRecords request.",
    ],
    fix: old
      ? `${timestampFix(old)}${restart}`
      : `This command shows the topic's retention. If the retention is shorter than the consumer's pause or lag, ${adjustServer("raise", "retention.ms")} or retention.bytes.${restart}`,
    commands: [!old && command("describeTopicSettings", { ...client, topic })],
  };
}
