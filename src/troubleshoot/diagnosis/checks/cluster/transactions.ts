import { sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, duration, named, quoted } from "../../../../core/text/index.ts";
import { adjust, command } from "../../../advice/index.ts";
import type { Ledger, Partition } from "../../../ledger/index.ts";
import type { Cause, Check } from "../../check.ts";
import { endLine, partitionPicture } from "../../picture.ts";
import { lagPicture, theMember, toolTarget } from "./common.ts";
import { seesAll } from "./rights.ts";
import { RARE_COMMIT_SECONDS, type Standstill } from "./standstills.ts";

/** The same limit as in a capture. */
const MIN_HELD_SECONDS = 10;
/** The default of `transaction.max.timeout.ms`. */
const MAX_TIMEOUT_SECONDS = 900;
/** In these states, a coordinator will write no marker. */
const ENDED_STATES = ["Empty", "CompleteCommit", "CompleteAbort", "Dead"];

/** A group waits at the last stable offset. */
export const blockingTransaction: Cause<Standstill> = {
  id: "open-transaction",
  fits({ partition: { held }, last, records, group }) {
    // A group can commit the offset of a marker, one before the stable offset.
    const next = records?.next ?? last.offset + 1;
    const hasReader = group.members.length > 0 || group.isNamed;
    return hasReader && held !== undefined && last.offset <= held.offset && next >= held.offset;
  },
  keyOf: ({ group }) => group,
  describe(standstills, ledger) {
    const lasting = standstills.filter(({ partition }) => openSecondsOf(partition, ledger) >= MIN_HELD_SECONDS);
    const first = lasting.find(({ partition }) => isOverdue(partition, ledger)) ?? lasting[0];
    if (!first) return undefined;
    const { group, partition, owner, last } = first;
    const transaction = ledger.probe.transactions.holding(partition);
    const known = transaction && ledger.probe.transactions.byProducer.get(transaction.producerId);
    const target = { ...toolTarget(ledger), topic: partition.topic, partition: partition.index };
    const timeout = adjust("lower", undefined, "transaction.timeout.ms", known?.details?.timeoutMs);
    const names = lasting.map((one) => one.partition.name);
    return {
      isNote: !isOverdue(partition, ledger),
      subjects: [group.id, partition.topic, known?.id, owner?.clientId],
      affects: [group.id, ...names],
      summary: `An open transaction blocks ${named("group", group.id)} on ${named("partition", names)}`,
      details: [
        `The group waits at the last stable offset ${amount(partition.held!.offset)} of ${named("partition", partition.name)}. The end is at ${amount(last.end)}.`,
        owner &&
          `${capital(theMember(owner))} is assigned the partition. With read_committed, the consumer can't read past the last stable offset.`,
        ownerText(partition, ledger),
        transaction?.isWriting &&
          "The producer is still writing in this transaction, so it may commit rarely on purpose.",
      ],
      fix: `Make the producer commit or abort the transaction. ${capital(timeout)} so that the broker aborts an open transaction sooner.`,
      commands: known ? [] : [!transaction && command("listProducers", target), command("listTransactions", target)],
      evidence: [partition.held!.evidence[1], known?.exchange ?? transaction?.exchange ?? last.exchange],
      fields: ["offset", "transactionalId"],
      picture: lagPicture(first),
    };
  },
};

/** A transaction is open in a partition, and no coordinator will end it. @source KIP-664 */
export const hangingTransaction: Check<Partition> = {
  id: "hanging-transaction",
  find: (ledger) => ledger.partitions.all.filter((partition) => hangingProofOf(partition, ledger)),
  keyOf: ({ topic }) => topic,
  describe(partitions, ledger) {
    const [partition] = partitions;
    const { topic, index, held, end } = partition;
    const { producerId, exchange } = ledger.probe.transactions.holding(partition)!;
    const names = partitions.map(({ name }) => name);
    const stable = { label: "Last stable", points: partition.stable?.points ?? [], fields: ["offset"] };
    const hidden = sumOf(partitions, (one) => one.end.last! - one.held!.offset);
    return {
      subjects: [topic],
      affects: names,
      summary: `A transaction hangs in ${named("partition", names)}`,
      details: [
        `Producer ID ${producerId} began the transaction at offset ${amount(held!.offset)} of ${named("partition", partition.name)}. The end is at ${amount(end.last!)}.`,
        hangingProofOf(partition, ledger),
        `Consumers with read_committed can't read the last ${amountOf(hidden, "offset")}.`,
      ],
      fix: "Confirm the hanging transaction with the first command. Then abort it with the second command. You can't undo that: consumers with read_committed will never get the transaction's records. To save them first, read them with read_uncommitted.",
      commands: (["findHanging", "abortTransaction"] as const).map((name) =>
        command(name, { ...toolTarget(ledger), topic, partition: index, offset: held!.offset }),
      ),
      evidence: [exchange, held!.evidence[1]],
      fields: ["currentTxnStartOffset"],
      picture: partitionPicture(partition, [{ ...endLine(partition), fields: ["offset"] }, stable]),
    };
  },
};

/** How long a partition has been held back: by the coordinator's start time, or else by the samples. */
function openSecondsOf(partition: Partition, { probe: { transactions } }: Ledger): number {
  const { since, last } = partition.held!;
  const producerId = transactions.holding(partition)?.producerId;
  const details = producerId === undefined ? undefined : transactions.byProducer.get(producerId)?.details;
  return Math.max(last - since, details?.state === "Ongoing" && details.start > 0 ? last - details.start : 0);
}

/** A producer that still writes may commit once a minute on purpose. One sample doesn't show whether it writes. */
function isOverdue(partition: Partition, ledger: Ledger): boolean {
  const { since, last } = partition.held!;
  const isSilent =
    last - since >= MIN_HELD_SECONDS && ledger.probe.transactions.holding(partition)?.isWriting === false;
  const isLong = openSecondsOf(partition, ledger) >= RARE_COMMIT_SECONDS;
  return isSilent || isLong || hangingProofOf(partition, ledger) !== undefined;
}

function ownerText(partition: Partition, ledger: Ledger): string {
  const { transactions } = ledger.probe;
  const transaction = transactions.holding(partition);
  const known = transaction && transactions.byProducer.get(transaction.producerId);
  const open = `has been open for ${known?.details ? "" : "at least "}${duration(openSecondsOf(partition, ledger))}`;
  if (!transaction)
    return `The transaction ${open}. Its producer is unknown: DescribeProducers needs Kafka 2.8 and Read on the topic.`;
  if (!known)
    return `The transaction of producer ID ${transaction.producerId} ${open}. No coordinator shows its transactional ID to this user.`;
  const timeout = known.details ? ` Its timeout is ${duration(known.details.timeoutMs / 1000)}.` : "";
  return `The transaction of ${named("transactional ID", known.id)} ${open}.${timeout}`;
}

/** Returns the fact that shows that nobody will end a partition's open transaction. */
function hangingProofOf(partition: Partition, ledger: Ledger): string | undefined {
  const { transactions, brokers } = ledger.probe;
  const transaction = transactions.holding(partition);
  if (!transaction) return undefined;
  const known = transactions.byProducer.get(transaction.producerId);
  // A transaction can end between two requests. So the partition must still be held after the coordinator's response.
  if (partition.held!.last <= (known ?? transaction).time) return undefined;
  if (known?.details) {
    const { state, partitions } = known.details;
    const isUnknownThere = ENDED_STATES.includes(state) || (state === "Ongoing" && !partitions.has(partition.name));
    return isUnknownThere
      ? `The coordinator of ${named("transactional ID", known.id)} has no open transaction with this partition. Its state is ${quoted(state)}${state === "CompleteCommit" ? ", so the producer may count these records as committed" : ""}.`
      : undefined;
  }
  const silentSeconds = transaction.time - transaction.lastTimestamp;
  const isAbandoned =
    !known && !transaction.isWriting && transaction.lastTimestamp > 0 && silentSeconds > MAX_TIMEOUT_SECONDS;
  return isAbandoned && seesAll(ledger) && [...brokers.advertised.keys()].every((id) => transactions.listers.has(id))
    ? `No coordinator lists the transaction's producer, and that producer's last record is ${duration(silentSeconds)} old.`
    : undefined;
}
