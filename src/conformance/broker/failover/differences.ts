/** Compares what clients were told with what the cluster returns now. It sends nothing. @module */

import type { PartitionAddress } from "../durability/client.ts";
import type {
  ClientHistory,
  CommitSeries,
  HistoryDifference,
  SentCommit,
  ToldRecord,
  ToldTransaction,
} from "./history.ts";

/** A partition, as a consumer has read it from its start. */
export interface ReadLog {
  /** The offsets of each record, by its name. */
  offsets: Map<string, number[]>;
  /** The first offset that the consumer didn't get to. */
  endOffset: number;
  /** Whether an open transaction hides the records from there on. */
  isHeldBack: boolean;
}

/** What the cluster returns now. It lacks what can't be read. */
export interface ClusterContent {
  logs: Map<PartitionAddress, ReadLog>;
  committedOffsets: Map<CommitSeries, number>;
}

/** Lists everything that differs. While the load runs, the newest requests can cause differences that don't last. */
export function listDifferences(history: ClientHistory, content: ClusterContent): HistoryDifference[] {
  const committed = findCommitted(history, content);
  const { records } = history;
  const firstRecords = new Map(records.toReversed().map((record) => [record.name, record]));
  const deliveredNames = new Set(records.filter(({ delivered }) => delivered).map(({ name }) => name));
  const addPlace = (place: string, found: HistoryDifference | HistoryDifference[] = []): HistoryDifference[] =>
    [found].flat().map((difference) => ({ ...difference, place }));
  return [
    ...records.flatMap((record) =>
      addPlace(namePartition(record.partition), compareRecord(record, history, content, committed)),
    ),
    ...[...content.logs].flatMap(([partition, log]) =>
      addPlace(namePartition(partition), [
        ...listSurplus(partition, log, history, firstRecords),
        ...listSkipped(partition, log, history, deliveredNames),
      ]),
    ),
    ...[...content.committedOffsets].flatMap(([series, offset]) =>
      addPlace(series.groupId, compareCommits(series, offset, committed)),
    ),
    ...Array.from(history.unfenced, ([id, telling]): HistoryDifference => {
      const told = { ...telling, text: `accepted a commit of producer ${id}` };
      return { symptom: "unfenced", subject: id, told, found: "a newer producer had taken over", wasWrongAtOnce: true };
    }),
  ];
}

/** A transaction without a response is committed as soon as any part of it shows. */
function findCommitted(history: ClientHistory, { logs, committedOffsets }: ClusterContent): Set<ToldTransaction> {
  const visibleNames = [
    ...history.records.filter(({ delivered }) => delivered).map(({ name }) => name),
    ...[...logs.values()].flatMap(({ offsets }) => [...offsets.keys()]),
  ];
  const shown = new Set(visibleNames.map((name) => history.transactions.get(name)));
  for (const [{ commits }, returned] of committedOffsets)
    shown.add(commits.find(({ offset }) => offset === returned)?.transaction);
  const isCommitted = (transaction: ToldTransaction): boolean =>
    transaction.state === "committed" || (transaction.state === "unknown" && shown.has(transaction));
  return new Set([...history.transactions.values()].filter(isCommitted));
}

function compareRecord(
  record: ToldRecord,
  history: ClientHistory,
  { logs }: ClusterContent,
  committed: ReadonlySet<ToldTransaction>,
): HistoryDifference | undefined {
  const { name, partition, offset, delivered } = record;
  const transaction = history.transactions.get(name);
  if (delivered && isAborted(transaction)) {
    const told = { ...delivered, text: `delivered ${describeRecord(record)} to a consumer with read_committed` };
    const found = "its transaction was never committed";
    return { symptom: "leaked", subject: transaction.name, told, found, wasWrongAtOnce: true };
  }
  const log = logs.get(partition);
  if (!log || (transaction && !committed.has(transaction))) return undefined;
  const offsets = log.offsets.get(name);
  if (offsets && (offset < 0 || offsets.includes(offset))) return undefined;
  const told = describeTelling(record, transaction);
  if (offsets) return { symptom: "moved", subject: name, told, found: `Fetch returns it at offset ${offsets[0]}` };
  const isBeyondEnd = offset >= log.endOffset;
  if (isBeyondEnd && log.isHeldBack) {
    const found = `an open transaction still hides it, from offset ${log.endOffset} on`;
    return { symptom: "hidden", subject: namePartition(partition), told, found, isBeyondEnd, hiddenName: name };
  }
  const found = describeGap(log, offset);
  return { symptom: transaction ? "torn" : "lost", subject: transaction?.name ?? name, told, found, isBeyondEnd };
}

function isAborted(transaction: ToldTransaction | undefined): transaction is ToldTransaction {
  return transaction?.state === "aborted" && !transaction.isOpen;
}

function describeGap({ offsets, endOffset }: ReadLog, offset: number): string {
  if (offset >= endOffset) return `Fetch returns no record from offset ${endOffset} on`;
  const isTaken = [...offsets.values()].some((taken) => taken.includes(offset));
  return isTaken ? "Fetch returns another record at that offset" : "Fetch doesn't return it";
}

function describeTelling(record: ToldRecord, transaction: ToldTransaction | undefined): HistoryDifference["told"] {
  const { acknowledged, delivered } = record;
  const place = describeRecord(record);
  if (transaction?.committed) return { ...transaction.committed, text: `committed a transaction with ${place}` };
  if (!acknowledged) return { ...delivered!, text: `delivered ${place} to a consumer` };
  return { ...acknowledged, text: `acknowledged ${place}${transaction ? ", whose transaction shows elsewhere" : ""}` };
}

function describeRecord({ name, offset, partition }: ToldRecord): string {
  return `record ${name} ${offset < 0 ? "in" : `at offset ${offset} of`} ${namePartition(partition)}`;
}

/** Names a partition as Kafka's logs do. */
export function namePartition({ topic, index }: PartitionAddress): string {
  return `${topic}-${index}`;
}

/** Finds what a log must not have. A batch is only sent twice with idempotence, so every duplicate is a fault. */
function listSurplus(
  partition: PartitionAddress,
  log: ReadLog,
  history: ClientHistory,
  firstRecords: ReadonlyMap<string, ToldRecord>,
): HistoryDifference[] {
  return [...log.offsets].flatMap(([name, offsets]): HistoryDifference[] => {
    const transaction = history.transactions.get(name);
    const record = firstRecords.get(name);
    if (isAborted(transaction)) {
      const place = describeRecord({ name, partition, offset: offsets[0]! });
      const found = `Fetch with read_committed returns ${place}, whose transaction was never committed`;
      return [{ symptom: "leaked", subject: transaction.name, found }];
    }
    if (offsets.length === 1 || !record) return [];
    const found = `Fetch returns it at the offsets ${offsets[0]} and ${offsets[1]}`;
    return [{ symptom: "duplicated", subject: name, told: describeTelling(record, transaction), found }];
  });
}

/** Finds the records that the running consumer has passed without getting them. */
function listSkipped(
  partition: PartitionAddress,
  log: ReadLog,
  history: ClientHistory,
  deliveredNames: ReadonlySet<string>,
): HistoryDifference[] {
  const position = history.positions.get(partition) ?? 0;
  return [...log.offsets].flatMap(([name, [offset]]): HistoryDifference[] => {
    const state = history.transactions.get(name)?.state ?? "committed";
    if (offset! >= position || state !== "committed" || !history.hasMade(name) || deliveredNames.has(name)) return [];
    const found = `a new consumer gets ${describeRecord({ name, partition, offset: offset! })}, which the running one has passed without getting it`;
    return [{ symptom: "skipped", subject: name, found }];
  });
}

/** Whether OffsetFetch has gone back from a commit. One without a response may still arrive after a later one. */
export function isOlderThan(commit: SentCommit, returnedOffset: number, { commits }: CommitSeries): boolean {
  const returned = commits.find(({ offset }) => offset === returnedOffset);
  const mayBeLate = returned && !returned.transaction && !returned.acknowledged;
  return !mayBeLate && (returned?.offset ?? -1) < commit.offset;
}

/** Names a group's partition. */
export function describeSeries({ groupId, partition }: CommitSeries): string {
  return `group ${groupId}, for partition ${partition.index}`;
}

function compareCommits(
  series: CommitSeries,
  returnedOffset: number,
  committed: ReadonlySet<ToldTransaction>,
): HistoryDifference | undefined {
  const isCertain = ({ acknowledged, transaction }: SentCommit): boolean =>
    transaction ? committed.has(transaction) : acknowledged !== undefined;
  const last = series.commits.findLast(isCertain);
  const returned = series.commits.find(({ offset }) => offset === returnedOffset);
  const owner = describeSeries(series);
  if (isAborted(returned?.transaction)) {
    const found = `OffsetFetch returns offset ${returnedOffset} of ${owner}, whose transaction was never committed`;
    return { symptom: "leaked", subject: returned.transaction.name, found };
  }
  if (!last || !isOlderThan(last, returnedOffset, series)) return undefined;
  const { transaction, acknowledged, offset } = last;
  const text = `accepted offset ${offset} of ${owner}${transaction ? ", in a committed transaction" : ""}`;
  return {
    symptom: transaction ? "torn" : "rewound",
    subject: transaction?.name ?? `${offset}`,
    told: acknowledged && { ...acknowledged, text },
    found: `OffsetFetch returns ${returnedOffset < 0 ? "no offset" : `offset ${returnedOffset}`}`,
  };
}
