import { sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, named } from "../../../../core/text/index.ts";
import { change } from "../../../advice/index.ts";
import type { Ledger, PartitionReader, PartitionReading, Sighting } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { assignmentsOfMember, lookup } from "../../lookups.ts";
import { offsetPicture } from "../../picture.ts";
import { theClient, theReader, who } from "../../words.ts";
import { isOfFormerTopic } from "./former-topics.ts";

/** A reader goes on at another offset than the one that it needs next. */
export interface OffsetJump extends Sighting {
  reading: PartitionReading;
  reader: PartitionReader;
  from: number;
  /** Undefined if it doesn't go on at all. */
  to: number | undefined;
  reason: "out-of-range" | "new-topic" | "no-offset" | "seek";
  /** More exchanges that show it. */
  evidence?: number[];
}

/** A consumer fetches this soon after it has asked for its offset. A later first fetch follows others that the capture lacks. */
const START_SECONDS = 5;

const readingsOfGroupAndTopic = lookup(
  ({ readings }) => readings,
  ({ named, group }) => `${named.topic} ${group}`,
);

/** A group never reads some records. */
export const skippedRecords: Check<OffsetJump> = {
  id: "skipped-records",
  *find(ledger) {
    for (const reading of ledger.readings) {
      for (const reader of reading.readers)
        if (reader.reset) yield { reading, reader, ...reader.reset, reason: "out-of-range" };
        else yield* carriedOffsetOf(reading, reader, ledger);
      // A client without a group chooses its offsets itself.
      if (reading.group === undefined || reading.isMixed) continue;
      for (const jump of [...lateStartOf(reading), ...silentResetOf(reading)]) {
        // The capture may lack an earlier fetch.
        const scope = { client: jump.reader.client, from: jump.time - START_SECONDS, to: jump.time };
        if (!ledger.gaps.has({ ...scope, work: "reads" })) yield jump;
      }
      for (const reader of reading.readers) if (!reader.reset) yield* seeksOf(reading, reader, ledger);
    }
  },
  keyOf: ({ reading, reason }) => `${reason} ${reading.named.topic} ${reading.group}`,
  describe(jumps, ledger) {
    const [{ reading, reader, from, to, reason, time, exchange }] = jumps;
    const { client } = reader;
    const { group, named: partition } = reading;
    const skipped = sumOf(jumps, (jump) => jump.to! - jump.from);
    // A group that has offsets for the topic isn't new. It has lost one, or the partition was added.
    const isRunning = readingsOfGroupAndTopic(`${partition.topic} ${group}`, ledger).some(
      (own) => firstCommitOf(own) < time - 1,
    );
    return {
      isNote: reason === "seek" || !isRunning,
      subjects: [partition.topic, group, client.name],
      during: [time, time],
      summary: `${capital(theReader(group, client))} skipped ${amountOf(skipped, "offset")} of ${named("topic", partition.topic)}`,
      details:
        reason === "seek"
          ? [
              `${who(client)} had read partition ${partition.index} up to offset ${amount(from)}, and went on at ${amount(to!)}.`,
            ]
          : [
              `The group had no offset for partition ${partition.index}, so ${theClient(client)} started at ${amount(to!)}. The log starts at ${amount(from)}.`,
              isRunning
                ? "The group was already running, so it probably needs these records."
                : "That's fine if the group only needs new records.",
            ],
      fix:
        reason === "seek"
          ? "If that isn't intended, look for a call of seek() in the application."
          : `To read all records, ${change(client, "auto.offset.reset")} in ${theClient(client)}. The setting only applies to partitions for which the group has no committed offset.`,
      evidence: [exchange, reason === "no-offset" ? reading.commit!.unset!.exchange : 0],
      fields: ["fetchOffset", "committedOffset"],
      picture: offsetPicture(reading),
    };
  },
};

/** If a new topic already has more records than the old one had, the old offset is in range, and no error shows the loss. */
function* carriedOffsetOf(reading: PartitionReading, reader: PartitionReader, ledger: Ledger): Generator<OffsetJump> {
  const [first] = reader.runs;
  if (!first || first.start <= (reader.partition.start ?? 0) || !isOfFormerTopic(reader, first.start, ledger)) return;
  const { start, time, exchange } = first;
  if (!reading.readers.some(({ runs }) => runs.some((run) => run.start < start)))
    yield { reading, reader, from: start, to: start, reason: "new-topic", time, exchange, evidence: [exchange] };
}

function* lateStartOf(reading: PartitionReading): Generator<OffsetJump> {
  const { readers, commit, partition } = reading;
  const [reader] = readers.filter(({ runs }) => runs.length > 0).sort((a, b) => a.runs[0]!.time - b.runs[0]!.time);
  if (!reader || reader.reset || !commit?.unset || partition.start === undefined) return;
  const { start, time, exchange } = reader.runs[0]!;
  // An application that stores its offsets elsewhere never commits. It seeks to where it was.
  const hasStartedAtEnd = start >= (partition.end.points.findLast(([at]) => at < commit.unset!.time)?.[1] ?? 0);
  const isReadLater = readers.some(({ runs }) => runs.some((run) => run.start < start));
  const isPrompt = commit.unset.time <= time && time - commit.unset.time <= START_SECONDS;
  const isFirstUse = isPrompt && firstCommitOf(reading) >= time && start > partition.start;
  if (isFirstUse && hasStartedAtEnd && !isReadLater && commit.offsets.last !== undefined)
    yield { reading, reader, from: partition.start, to: start, reason: "no-offset", time, exchange };
}

/** Some clients compare their offset with the start of the log, and never ask for one that is out of range. */
function* silentResetOf(reading: PartitionReading): Generator<OffsetJump> {
  const { readers, commit, partition } = reading;
  const reported = commit?.reported;
  if (!reported || reported.offset >= (partition.start ?? 0) || readers.some(({ reset }) => reset)) return;
  const runs = readers.flatMap((reader) => reader.runs.map((run) => ({ reader, run })));
  const next = runs.find(({ run }) => run.time >= reported.time && run.time - reported.time <= START_SECONDS);
  if (!next || runs.some(({ run }) => run.start <= reported.offset && run.end > reported.offset)) return;
  const { start, time, exchange } = next.run;
  const evidence = [exchange, reported.exchange];
  if (start > reported.offset)
    yield {
      reading,
      reader: next.reader,
      from: reported.offset,
      to: start,
      reason: "out-of-range",
      time,
      exchange,
      evidence,
    };
}

function firstCommitOf({ commit }: PartitionReading): number {
  return commit?.offsets.points[0]?.[0] ?? Number.POSITIVE_INFINITY;
}

function* seeksOf(reading: PartitionReading, reader: PartitionReader, ledger: Ledger): Generator<OffsetJump> {
  const { client, runs } = reader;
  for (const [i, { seekFrom, start, time, exchange }] of runs.entries()) {
    // Some clients step over an offset that compaction has removed.
    if (seekFrom === undefined || start <= seekFrom + 1) continue;
    // After a rebalance, another member may have read them.
    const isSameAssignment = assignmentsOfMember(client, reading.group!, ledger).some(
      (assignment) => assignment.time <= runs[i - 1]!.last && assignment.last.time >= time,
    );
    const isReadElsewhere = reading.readers.some((other) =>
      other.runs.some((run) => run.start < start && run.end > seekFrom),
    );
    if (isSameAssignment && !isReadElsewhere)
      yield { reading, reader, from: seekFrom, to: start, reason: "seek", time, exchange };
  }
}
