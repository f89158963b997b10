import { command } from "../advice/commands.ts";
import { setting } from "../advice/setting-text.ts";
import { groupsOf, type IncidentCheck } from "../finding.ts";
import type { PartitionReader } from "../model/consumers.ts";
import type { TransactionStart } from "../model/producers.ts";
import { offsetPicture } from "../picture.ts";
import { amount, duration, listed, who } from "../words.ts";

interface OpenTransactionFacts {
  readers: [PartitionReader, ...PartitionReader[]];
  start: TransactionStart | undefined;
}

/** A transaction counts as stuck after this many long polls. */
const MIN_POLLS = 2;
/** It also has to last this many times as long as any other one. */
const MIN_FACTOR = 3;
const MIN_SECONDS = 10;

/** A transaction doesn't end, so read_committed consumers can't go on. */
export const openTransaction: IncidentCheck<OpenTransactionFacts> = {
  id: "open-transaction",
  *find({ consumers, producers }) {
    const open = [...producers.transactionStarts.values()].filter(
      ({ number, transaction }) => number === transaction.ended,
    );
    const starts = new Map(open.map((start) => [`${start.partition.name} ${start.offset}`, start]));
    const startOf = ({ partition }: PartitionReader): TransactionStart | undefined =>
      starts.get(`${partition.name} ${partition.held!.offset}`);
    for (const readers of groupsOf(consumers.readers.filter(isBlocked), ({ partition }) => partition.topic))
      yield { readers, start: readers.map(startOf).find(Boolean) };
  },
  describe({ readers, readers: [reader], start }) {
    const { name, topic, hasName, index, held, end } = reader.partition;
    const target = { ...reader.client, topic: hasName ? topic : undefined, partition: index };
    const waiting = readers.map(({ client }) => client.name);
    const search = start
      ? ""
      : " The first command shows its producer ID, and the second the transactional ID for that.";
    return {
      subjects: start ? [topic, start.transaction.id, start.client.name] : [topic, ...waiting],
      affects: waiting,
      summary: `An open transaction${start ? ` of ${start.transaction.id}` : ""} blocks the consumers of ${topic}`,
      details: [
        `The last stable offset of ${name} stayed at ${amount(held!.offset)} for ${duration(secondsHeld(reader))}, while the end is at ${amount(end.last!)}.`,
        start
          ? `${who(start.client)} began the transaction and sent no EndTxn.`
          : "The capture doesn't have its start.",
        `With read_committed, ${listed(waiting)} can't read past it. The producer may hang, or commit rarely on purpose.`,
      ],
      fix: `Commit or abort the transaction.${search} Lower ${setting(start?.client, "transaction.timeout.ms", start?.transaction.timeoutMs)} so that the broker aborts it sooner.`,
      commands: start ? [] : [command("listProducers", target), command("listTransactions", target)],
      evidence: [held!.evidence[1], start?.exchange ?? held!.evidence[0]],
      fields: ["lastStableOffset", "transactionalId"],
      picture: offsetPicture(reader),
    };
  },
};

function isBlocked(reader: PartitionReader): boolean {
  const { isReadCommitted, maxWaitMs, partition, offset } = reader;
  if (!isReadCommitted || !partition.held) return false;
  const hasEarlierRecords = offset !== undefined && offset < partition.held.offset;
  const limit = Math.max(MIN_SECONDS, (MIN_POLLS * maxWaitMs) / 1000, MIN_FACTOR * partition.longestHeldSeconds);
  return !hasEarlierRecords && secondsHeld(reader) >= limit;
}

function secondsHeld({ partition: { held } }: PartitionReader): number {
  return held!.last - held!.since;
}
