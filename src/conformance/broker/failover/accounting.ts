/** Reads everything back, until no difference is left or the same ones have lasted. @module */

import { groupsByKey } from "../../../core/collections/index.ts";
import type { PartitionAddress } from "../durability/client.ts";
import { UseProblem } from "../imitation/problem.ts";
import { fetchNames } from "./actors.ts";
import { FailoverClient } from "./client.ts";
import type { FailoverContext } from "./context.ts";
import {
  type ClusterContent,
  type HistoryDifference,
  listDifferences,
  namePartition,
  type ReadLog,
} from "./differences.ts";
import type { ClientHistory } from "./history.ts";
import type { LoadPlan } from "./load-plan.ts";

/** How long a difference must last, in multiples of `--timeout`. A node that was away may be out of date for a moment. */
const LASTING_TIMEOUTS = 2;
/** On a busy machine, time alone doesn't show that the cluster had a chance to catch up. */
const LEAST_READINGS = 3;
const READING_PAUSE_MS = 500;
/** The load writes far fewer to a partition. */
const MAX_RECORDS = 100_000;

/** What an accounting has to work with. */
export interface AccountingScope {
  history: ClientHistory;
  plan: LoadPlan;
  /** The names of the partitions and groups that can't be read. It gets those that fail up to the limit. */
  unreadable: Set<string>;
  /** Whether a difference needn't be waited for. */
  isSettled(difference: HistoryDifference): boolean;
}

/** Identifies a difference across readings. */
function identifyDifference({ symptom, subject }: HistoryDifference): string {
  return `${symptom} ${subject}`;
}

/** Returns the differences that every reading has shown. */
export async function account(context: FailoverContext, scope: AccountingScope): Promise<HistoryDifference[]> {
  const { limitMs, target } = context.settings;
  const failures: HistoryDifference[] = [];
  let lastingKeys: Set<string> | undefined;
  let startTime: number | undefined;
  for (let readingCount = 1; ; readingCount++) {
    const readingTime = Date.now();
    const content = await readContent(context, scope, failures);
    startTime ??= Date.now();
    const isLasting = (difference: HistoryDifference): boolean =>
      lastingKeys?.has(identifyDifference(difference)) ?? true;
    const differences = listDifferences(scope.history, content).filter(isLasting);
    lastingKeys = new Set(differences.map(identifyDifference));
    const unsettled = differences.filter((difference) => !scope.isSettled(difference));
    // A transaction that stays open is no loss, so it gets the time of a failover.
    const isHeldBack = unsettled.some(({ symptom }) => symptom === "reads-stop");
    const lastingMs = Math.max(LASTING_TIMEOUTS * target.timeoutMs, isHeldBack ? limitMs : 0);
    const hasLasted = readingCount >= LEAST_READINGS && readingTime >= startTime + lastingMs;
    if (unsettled.length === 0 || hasLasted) return [...differences, ...failures];
    await context.wait(READING_PAUSE_MS);
  }
}

/** Each reading has new clients, so that none goes to a former leader. */
async function readContent(
  context: FailoverContext,
  { history, plan, unreadable }: AccountingScope,
  failures: HistoryDifference[],
): Promise<ClusterContent> {
  const content: ClusterContent = { logs: new Map(), committedOffsets: new Map() };
  const readUnlessBroken = async (
    symptom: "reads-stop" | "commits-stop",
    subject: string,
    read: (client: FailoverClient) => Promise<unknown>,
  ): Promise<void> => {
    if (unreadable.has(subject)) return;
    const client = new FailoverClient(context.makeStage(context.signal));
    try {
      await context.persist(client, () => read(client));
    } catch (error) {
      if (!(error instanceof UseProblem)) throw error;
      unreadable.add(subject);
      failures.push({ symptom, subject, found: `${subject} can't be read back: ${error.message}` });
    } finally {
      client.close();
    }
  };
  const logReadings = [...plan.partitions, ...plan.transactionPartitions].map((partition) =>
    readUnlessBroken("reads-stop", namePartition(partition), async (client) =>
      content.logs.set(partition, await readLog(client, partition, plan.transactionPartitions.includes(partition))),
    ),
  );
  const groupReadings = Array.from(
    groupsByKey(history.commitSeries, ({ groupId }) => groupId),
    ([groupId, allSeries]) =>
      readUnlessBroken("commits-stop", groupId, async (client) => {
        for (const series of allSeries)
          content.committedOffsets.set(series, (await client.fetchCommit(groupId, series.partition)).offset);
      }),
  );
  await Promise.all([...logReadings, ...groupReadings]);
  return content;
}

/** A high watermark can be wrong, so only one that matches the records ends the reading. */
async function readLog(client: FailoverClient, partition: PartitionAddress, isCommitted: boolean): Promise<ReadLog> {
  const log: ReadLog = { offsets: new Map(), endOffset: 0, isHeldBack: false };
  for (let count = 0; count < MAX_RECORDS; count++) {
    const { records, nextOffset, entry } = await fetchNames(client, partition, log.endOffset, isCommitted);
    for (const { name, offset } of records)
      log.offsets.set(name, [...(log.offsets.get(name) ?? []).slice(0, 1), offset]);
    count += records.length;
    const hasAdvanced = nextOffset > log.endOffset;
    log.endOffset = nextOffset;
    log.isHeldBack = isCommitted && entry.lastStableOffset >= 0 && entry.lastStableOffset < entry.highWatermark;
    if (!hasAdvanced || nextOffset === Number(entry.highWatermark)) break;
  }
  return log;
}
