import type { Some } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, duration, named, times } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { Ledger, Occurrences, PartitionReader, PartitionReading } from "../../../ledger/index.ts";
import type { Check, Description } from "../../check.ts";
import { failuresOfClient, readingsOfGroup, recordAt } from "../../lookups.ts";
import { offsetPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";
import { commitsTooLow } from "../commits/wrong-commits.ts";
import { explainMissingRecord } from "./missing-record.ts";

interface Rewinder {
  reading: PartitionReading;
  reader: PartitionReader;
}

/** An application may retry a few times. */
const MIN_REPEATS = 4;
/** Consumers with the same client ID read a new record at the same moment. */
const MIN_SECONDS = 3;
/** Two repeats are enough if it has been at the offset for this long. */
const LONG_SECONDS = 10;
/** Partitions that go back within this time go back together. */
const TOGETHER_SECONDS = 2;

/** A consumer gets the same records again and again. */
export const stuckConsumer: Check<Rewinder> = {
  id: "stuck-consumer",
  *find(ledger) {
    for (const reading of ledger.readings)
      for (const reader of reading.readers)
        if (isStuck(reader, reading, ledger.groups) && !repeatsLastRecord(reader, reading, ledger))
          yield { reading, reader };
  },
  keyOf: ({ reading, reader }) => `${reading.named.topic} ${reader.client.name} ${reader.rewoundTo?.kind}`,
  describe(all, ledger) {
    const [{ reading, reader }] = all;
    const { client } = reader;
    const { offset, fetches } = reader.rewind!;
    const withoutRecord = explainMissingRecord(reading, reader, ledger);
    const { details, ...cause } =
      withoutRecord ?? failingCommits(all, ledger) ?? oneRecord(all, ledger) ?? wholeBatches(all) ?? undecided(all);
    return {
      subjects: [reading.named.topic, reading.group, client.name],
      during: [fetches.first, fetches.last],
      summary: `${capital(theClient(client))} ${readsOn(reader) ? "keeps going back to" : "is stuck at"} offset ${amount(offset)} of ${named("partition", reading.named.name)}`,
      details: [
        `${who(client)} fetched this offset again ${times(fetches.count)} in ${duration(fetches.seconds)}, and got ${withoutRecord ? "no record" : "records each time"}.`,
        ...details,
      ],
      evidence: fetches.evidence,
      fields: ["fetchOffset"],
      picture: offsetPicture(reading),
      ...cause,
    };
  },
};

type Explanation = Pick<Description, "details" | "fix" | "commands" | "record" | "situationId">;

/** It tries to commit, so it gets through its records. */
function failingCommits([{ reader }]: Some<Rewinder>, ledger: Ledger): Explanation | undefined {
  const { fetches } = reader.rewind!;
  const failure = failuresOfClient(reader.client, ledger).find(
    ({ api, run, responses }) =>
      api.endsWith("OffsetCommit") && run && 2 * run.count >= fetches.count && responses.last >= fetches.first,
  );
  return (
    failure && {
      details: [`The client's commits fail with ${failure.name}, so its group stays at that offset.`],
      fix: `Fix the failing commits. For the causes of this error, run: kwire explain ${failure.name}`,
      situationId: "repeated-records",
    }
  );
}

/** A cause outside the record would stop its other partitions too. */
function oneRecord(all: Some<Rewinder>, ledger: Ledger): Explanation | undefined {
  const [{ reading, reader }] = all;
  const { fetches } = reader.rewind!;
  const moving = readingsOfGroup(reading.group, ledger).filter(
    (other) =>
      other.named.topic === reading.named.topic &&
      other.readers[0]?.client === reader.client &&
      (other.commit?.pace.steps ?? 0) > 1 &&
      other.commit!.pace.last > fetches.first + fetches.seconds / 2,
  );
  if (moving.length === 0) return undefined;
  const details = [
    `The client makes progress on ${amountOf(moving.length, "other partition")} of the topic, so it fails on one of the records that it fetches again.`,
    othersText(all),
  ];
  return withSkip(all, details, "Look for the error in the consumer's log. Handle or skip the record");
}

/** Nothing points to one partition. A bad record is only one of the causes. */
function wholeBatches(all: Some<Rewinder>): Explanation | undefined {
  const [{ reader }] = all;
  const { client, rewind } = reader;
  const isTogether = (other: Rewinder): boolean =>
    Math.abs(other.reader.rewind!.fetches.last - rewind!.fetches.last) <= TOGETHER_SECONDS;
  const isSink = client.framework === "Connect" && client.role === "consumer" && !restarts(reader);
  if (!isSink && (all.length === 1 || !all.every(isTogether))) return undefined;
  return {
    details: [
      all.length > 1 &&
        all.every(isTogether) &&
        `The client rewinds ${named(
          "partition",
          all.map(({ reading }) => reading.named.name),
        )} together, without a commit that advances their offsets.`,
      isSink
        ? "Connect rewinds if the task's flush fails, or if the connector asks for these offsets."
        : restarts(reader)
          ? "The client reconnects each time. It may be unable to decode the new records, for example without their compression codec. Or it crashes for another reason."
          : "So the client repeats whole batches. A flush or a transaction may fail, a system that it needs may be down, or one record may spoil the batch.",
    ],
    // @source Kafka 3.8.0, `WorkerSinkTask.commitOffsets`
    fix: isSink
      ? 'Search the worker\'s log for "Offset commit failed, rewinding to last committed offsets". The error of the flush follows that line.'
      : "Read the error in the consumer's log: it tells these causes apart. Don't skip records until you know the cause.",
    situationId: "repeated-records",
  };
}

function undecided(all: Some<Rewinder>): Explanation {
  const candidates = restarts(all[0].reader)
    ? "The client reconnects each time. It may crash on one of these records, or stop for another reason before it commits."
    : `The client may fail on one of these records, or on something that all records need, such as ${readsOn(all[0].reader) ? "a flush or " : ""}a database.`;
  const { commit, partition } = all[0].reading;
  const mayCommitTooLow =
    (commit?.comparisons.get(partition)?.shortByOne ?? 0) > 1 &&
    "The client also commits this offset again. If it has handled the record, its commit is one too low.";
  return withSkip(
    all,
    [candidates, mayCommitTooLow, othersText(all)],
    "Read the error in the consumer's log: it tells the two causes apart. If a record is the cause, handle or skip it",
  );
}

function withSkip([{ reading, reader }]: Some<Rewinder>, details: Explanation["details"], fix: string): Explanation {
  // Compaction may have removed the record at the offset that it asks for.
  const { offset } = reader.rewoundTo?.kind === "record" ? reader.rewoundTo : reader.rewind!;
  const { group, named: partition } = reading;
  const topic = partition.hasName ? partition.topic : undefined;
  const skip =
    group === undefined
      ? ""
      : ` To skip offset ${amount(offset)}, stop the group and run this command. The group then never handles that record, so save it first. Don't skip a tombstone or a record with a new schema: change the consumer.`;
  return {
    details,
    fix: `${fix}, for example with a dead-letter topic.${skip}`,
    commands: [
      group !== undefined &&
        command("moveOffset", { ...reader.client, group, topic, partition: partition.index, offset: offset + 1 }),
    ],
    record: recordAt(partition, offset),
  };
}

function othersText([, ...others]: Some<Rewinder>): string | false {
  const names = others.map(({ reading }) => reading.named.name);
  return names.length > 0 && `The client rereads ${named("partition", names)} too.`;
}

/** Whether it gets newer records for a while before it goes back. */
function readsOn({ runs, rewind }: PartitionReader): boolean {
  return runs.some(
    ({ start, steps, time, last }) => start === rewind!.offset && steps > 2 && last - time >= MIN_SECONDS,
  );
}

/** Whether most repeats came on a new connection. */
function restarts({ rewind }: PartitionReader): boolean {
  return 2 * rewind!.onSameConnection < rewind!.fetches.count;
}

/** A commit that is one too low brings the last record back at each restart. That has its own finding. */
function repeatsLastRecord(reader: PartitionReader, reading: PartitionReading, ledger: Ledger): boolean {
  return reader.rewind!.offset + 1 === reader.dataEnd && restarts(reader) && commitsTooLow(reading, ledger);
}

function isStuck(
  { client, rewind, rewoundTo, fetched }: PartitionReader,
  { commit, group }: PartitionReading,
  groups: Ledger["groups"],
): boolean {
  if (!rewind || !rewoundTo || (commit?.offsets.last ?? -1) > rewind.offset) return false;
  const { count, seconds, last } = rewind.fetches;
  const member = groups.members.get(`${client.key} ${group}`);
  // At a rebalance that others cause, a member drops what it has fetched ahead, and fetches it again.
  const since = (events: Occurrences | undefined): number =>
    events ? events.count - events.series.valueBy(rewind.since) : 0;
  const interruptions = Math.max(since(groups.all.get(group ?? "")?.rebalances) - since(member?.departures), 0);
  // A tool that is run again repeats records too, and so does a member that has timed out before it could commit.
  const repeats = member ? count - 2 * member.forced - interruptions : rewind.onSameConnection;
  // A group without an offset that restarts may just never commit.
  const isRetry = member && (rewind.onSameConnection >= 2 || commit?.latest?.offset === rewind.offset);
  const isRecent = (fetched.points.at(-1)?.[0] ?? last) - last <= seconds;
  const isLong = isRetry && repeats >= 2 && last - rewind.since >= LONG_SECONDS;
  return isRecent && (isLong || (repeats >= MIN_REPEATS && seconds >= MIN_SECONDS));
}
