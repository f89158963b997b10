import { amount, capital, duration, named } from "../../../../core/text/index.ts";
import { adjust, command } from "../../../advice/index.ts";
import type { Ledger, Partition, PartitionReader, PartitionReading, TransactionStart } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { lookup } from "../../lookups.ts";
import { offsetPicture } from "../../picture.ts";
import { theClients, who } from "../../words.ts";

/** A transaction counts as stuck after this many long polls. */
const MIN_POLLS = 2;
/** It also has to last this many times as long as any other one. */
const MIN_FACTOR = 3;
const MIN_SECONDS = 10;

const startsIn = lookup(
  ({ producers }) => producers.transactions.starts.values(),
  ({ partition }) => partition,
);

/** A transaction doesn't end, so read_committed consumers can't go on. */
export const openTransaction: Check<{ reading: PartitionReading; reader: PartitionReader }> = {
  id: "open-transaction",
  find: ({ readings }) =>
    readings.flatMap((reading) => reading.readers.filter(isBlocked).map((reader) => ({ reading, reader }))),
  keyOf: ({ reading }) => reading.named.topic,
  describe(blocked, ledger) {
    const [{ reading, reader }] = blocked;
    const { name, topic, hasName, index } = reading.named;
    const { held, end } = reading.partition;
    const start = startOf(
      blocked.map((own) => own.reading.partition),
      ledger,
    );
    const target = { ...reader.client, topic: hasName ? topic : undefined, partition: index };
    const clients = blocked.map((own) => own.reader.client);
    const waiting = clients.map((client) => client.name);
    const search = start
      ? ""
      : " The first command shows the transaction's producer ID, and the second shows that producer's transactional ID.";
    return {
      subjects: start ? [topic, start.producer.id, start.client.name] : [topic, ...waiting],
      affects: waiting,
      during: [held!.since, held!.last],
      summary: `An open transaction blocks the consumers of ${named("topic", topic)}`,
      details: [
        `The last stable offset of ${named("partition", name)} stayed at ${amount(held!.offset)} for ${duration(held!.last - held!.since)}, while the end is at ${amount(end.last!)}.`,
        start
          ? `${who(start.client)} began the transaction with ${named("transactional ID", start.producer.id)}, and no EndTxn in the capture has ended it.`
          : "The capture doesn't have the start of the transaction.",
        `With read_committed, ${theClients(clients)} can't read past the last stable offset. The producer may hang, have stopped, or commit rarely on purpose.`,
      ],
      fix: `Commit or abort the transaction.${search} ${capital(adjust("lower", start?.client, "transaction.timeout.ms", start?.producer.timeoutMs))} so that the broker aborts an open transaction sooner.`,
      commands: start ? [] : [command("listProducers", target), command("listTransactions", target)],
      evidence: [held!.evidence[1], start?.exchange ?? held!.evidence[0]],
      fields: ["lastStableOffset", "transactionalId"],
      picture: offsetPicture(reading),
    };
  },
};

/** Finds the transaction that holds one of the partitions back. */
function startOf(partitions: readonly Partition[], ledger: Ledger): TransactionStart | undefined {
  return [...new Set(partitions)]
    .flatMap((partition) => startsIn(partition, ledger))
    .find(
      ({ producer, transaction, partition, offset }) =>
        transaction === producer.latest &&
        transaction.state === "open" &&
        transaction.openRequests.aborted === 0 &&
        partition.held?.offset === offset,
    );
}

function isBlocked({ isReadCommitted, maxWaitMs, partition, offset }: PartitionReader): boolean {
  const { held, longestHeldSeconds } = partition;
  if (!isReadCommitted || !held) return false;
  const hasEarlierRecords = offset !== undefined && offset < held.offset;
  const limit = Math.max(MIN_SECONDS, (MIN_POLLS * maxWaitMs) / 1000, MIN_FACTOR * longestHeldSeconds);
  return !hasEarlierRecords && held.last - held.since >= limit;
}
