import type { Some } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, duration, named, times } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { Ledger, PartitionReader, Rewind } from "../../../ledger/index.ts";
import type { Check, Description } from "../../check.ts";
import { failuresOfClient, readingsOfGroup, recordAt } from "../../lookups.ts";
import { offsetPicture } from "../../picture.ts";
import { offsets, SKIP_ADVICE, theReader, who } from "../../words.ts";
import { explainMissingRecord } from "./missing-record.ts";
import { listStuckRewinders, type Rewinder, readsOn, restarts } from "./rewinders.ts";

/** Partitions that go back within this time go back together. */
const TOGETHER_SECONDS = 2;

/** A consumer gets the same records again and again. */
export const stuckConsumer: Check<Rewinder> = {
  id: "stuck-consumer",
  find: listStuckRewinders,
  keyOf: ({ reading, reader, rewind }) => `${reading.named.topic} ${reader.client.name} ${rewind.next?.kind}`,
  describe(all, ledger) {
    const [{ reading, reader, rewind }] = all;
    const { client } = reader;
    const { offset, fetches } = rewind;
    const withoutRecord = explainMissingRecord(reading, reader, rewind, ledger);
    const clients = reading.readers.filter((other) => fetchedAt(other, rewind)).map((other) => other.client);
    const isOneClient = clients.length <= 1;
    const clientIds = [...new Set(clients.map(({ name }) => name))];
    const fetchers = isOneClient ? who(client) : `Its members, with ${named("client ID", clientIds)},`;
    const proven = withoutRecord ?? failingCommits(all, ledger);
    const { details, ...cause } = proven ?? oneRecord(all, ledger) ?? wholeBatches(all) ?? undecided(all);
    const lacksCommits = !reading.commit?.latest && restarts(rewind) && readsOn(all[0]);
    return {
      subjects: [reading.named.topic, reading.group, client.name],
      // Without commits, any restart repeats records. So the repeats don't explain the restarts.
      ...(lacksCommits && { affects: [reading.named.topic] }),
      during: [fetches.first, fetches.last],
      summary: `${capital(theReader(isOneClient ? undefined : reading.group, client))} ${readsOn(all[0]) ? "keeps going back to" : "is stuck at"} offset ${amount(offset)} of ${named("partition", reading.named.name)}`,
      details: [
        `${fetchers} fetched this offset again ${times(fetches.count)} in ${duration(fetches.seconds)}, and got ${withoutRecord ? "no record" : "records each time"}.`,
        ...details,
        !proven &&
          "A program may also reread records on purpose, for example to reload a table. The traffic looks the same.",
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
function failingCommits([{ reader, rewind }]: Some<Rewinder>, ledger: Ledger): Explanation | undefined {
  const { fetches } = rewind;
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
  const [{ reading, reader, rewind }] = all;
  const { fetches } = rewind;
  const moving = readingsOfGroup(reading.group, ledger).filter(
    (other) =>
      other.named.topic === reading.named.topic &&
      other.readers[0]?.client === reader.client &&
      (other.commit?.pace.steps ?? 0) > 1 &&
      other.commit!.pace.last > fetches.first + fetches.seconds / 2,
  );
  if (moving.length === 0) return undefined;
  const details = [
    `The client makes progress on ${amountOf(moving.length, "other partition")} of the topic, so it may fail on one of the records that it fetches again.`,
    othersText(all),
  ];
  return withSkip(all, details, "Look for the error in the consumer's log. Handle or skip the record");
}

/** Nothing points to one partition. A bad record is only one of the causes. */
function wholeBatches(all: Some<Rewinder>): Explanation | undefined {
  const [{ reader, rewind }] = all;
  const { client } = reader;
  const isTogether = (other: Rewinder): boolean =>
    Math.abs(other.rewind.fetches.last - rewind.fetches.last) <= TOGETHER_SECONDS;
  const isSink = client.framework === "Connect" && client.role === "consumer" && !restarts(rewind);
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
        : restarts(rewind)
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
  const candidates = restarts(all[0].rewind)
    ? "The client reconnects each time. It may crash on one of these records, or stop for another reason before it commits."
    : `The client may fail on one of these records, or on something that all records need, such as ${readsOn(all[0]) ? "a flush or " : ""}a database.`;
  const { commit, partition } = all[0].reading;
  const mayCommitTooLow =
    (commit?.comparisons.get(partition)?.shortByOne ?? 0) > 1 &&
    "The client also commits this offset again. If it has handled the record, its commit is one too low.";
  return withSkip(
    all,
    [candidates, mayCommitTooLow, othersText(all)],
    "Read the error in the consumer's log: it shows the cause. If a record is the cause, handle or skip it",
  );
}

/** Traffic shows where a consumer starts again, but not which record fails. So the command has no offset. */
function withSkip(
  [{ reading, reader, rewind }]: Some<Rewinder>,
  details: Explanation["details"],
  fix: string,
): Explanation {
  // Compaction may have removed the record at the offset that it asks for.
  const { offset } = rewind.next?.kind === "record" ? rewind.next : rewind;
  const { group, named: partition } = reading;
  const topic = partition.hasName ? partition.topic : undefined;
  return {
    details: [
      ...details,
      `The repeated fetches got ${offsets(offset, rewind.dataEnd)}. The traffic doesn't show which record fails, if any.`,
    ],
    fix: `${fix}, for example with a dead-letter topic.${group === undefined ? "" : ` ${SKIP_ADVICE}`}`,
    commands: [
      group !== undefined && command("moveOffset", { ...reader.client, group, topic, partition: partition.index }),
    ],
    record: recordAt(partition, offset),
  };
}

function othersText([, ...others]: Some<Rewinder>): string | false {
  const names = others.map(({ reading }) => reading.named.name);
  return names.length > 0 && `The client rereads ${named("partition", names)} too.`;
}

function fetchedAt({ runs, groupRewinds }: PartitionReader, rewind: Rewind): boolean {
  return groupRewinds?.latest === rewind && runs.some(({ start }) => start === rewind.offset);
}
