/** Finds the columns that can't pass, because kwire didn't get to look. @module */

import type { FaultAim } from "./aim.ts";
import type { FailoverContext } from "./context.ts";
import { namePartition } from "./differences.ts";
import type { LoadActor } from "./load.ts";
import type { LoadPlan } from "./load-plan.ts";
import type { WatchedPartition } from "./replicas.ts";
import { type ColumnGaps, FAILOVER_COLUMNS, type FailoverColumn, skipColumn } from "./symptoms.ts";

const NEEDED_APIS = {
  transactions: ["FindCoordinator", "InitProducerId", "AddPartitionsToTxn", "EndTxn"],
  commits: ["FindCoordinator", "OffsetCommit", "OffsetFetch"],
} as const;

/** Returns the columns that the cluster's APIs or the user's settings rule out. */
export function findAbsentColumns(context: FailoverContext): ColumnGaps {
  const gaps: ColumnGaps = {};
  for (const column of ["transactions", "commits"] as const) {
    const api = context.findMissing(NEEDED_APIS[column]);
    if (api) gaps[column] = { result: "absent", reason: `the cluster has no version of ${api} that librdkafka sends` };
  }
  if (context.settings.acks === 1) gaps.transactions = { result: "absent", reason: "transactions need acks=all" };
  return gaps;
}

/** A fault that didn't hit is no pass. */
export function skipMissedColumns(gaps: ColumnGaps, aim: FaultAim): void {
  const skip = (column: FailoverColumn, task: string): void =>
    skipColumn(gaps, column, `kwire found no sign that node ${aim.leader.number} ${task}`);
  if (!aim.leads) skip("records", "led a partition");
  if (!aim.leads) skip("failover", "led a partition");
  if (!aim.coordinatesTransactions) skip("transactions", "coordinated a transaction");
  if (!aim.coordinatesGroup) skip("commits", "coordinated a group");
}

/** Makes a whole row not applicable. Its failures still count. */
export function ruleOutRow(gaps: ColumnGaps, reason: string): void {
  for (const column of Object.keys(FAILOVER_COLUMNS) as FailoverColumn[])
    if (gaps[column]?.result !== "absent") gaps[column] = { result: "absent", reason };
}

/**
 * A column says nothing about a node's copy, unless that node serves it again.
 * @param formerPartitions those that the node led before the fault
 */
export function ruleOutUnreadCopies(
  gaps: ColumnGaps,
  plan: LoadPlan,
  { leader, coordinatesGroup }: Pick<FaultAim, "leader" | "coordinatesGroup">,
  formerPartitions: readonly WatchedPartition[],
): void {
  const [leadsRecords, leadsTransactions] = plan.topics.map((topic) =>
    formerPartitions.some((partition) => partition.topic === topic && partition.leader === leader),
  );
  const explain = (task: string): string => `node ${leader.number} didn't ${task} again, which is legal`;
  if (!leadsRecords) ruleOutRow(gaps, explain("lead its partitions"));
  if (!leadsTransactions)
    gaps.transactions ??= { result: "absent", reason: explain("lead a partition with transactions") };
  if (!coordinatesGroup) gaps.commits ??= { result: "absent", reason: explain("coordinate a group") };
}

/** A column hasn't passed if its lookups have stopped working. */
export function skipUnaskedColumns(gaps: ColumnGaps, stuckLookups: readonly LoadActor[]): void {
  for (const { activity, subject, lastProblem } of stuckLookups)
    skipColumn(gaps, activity === "reads" ? "records" : "commits", `kwire couldn't get ${subject}: ${lastProblem}`);
}

/** What kwire couldn't read back hasn't passed. */
export function skipUnreadColumns(gaps: ColumnGaps, plan: LoadPlan, unreadable: ReadonlySet<string>): void {
  const subjects = {
    records: plan.partitions.map(namePartition),
    transactions: [...plan.transactionPartitions.map(namePartition), ...plan.transactionalIds],
    commits: [...plan.groups, ...plan.lateGroups],
  };
  for (const column of ["records", "transactions", "commits"] as const) {
    const subject = subjects[column].find((name) => unreadable.has(name));
    if (subject) skipColumn(gaps, column, `kwire couldn't read ${subject} back`);
  }
}
