import { groupsByKey } from "../../../core/collections/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { errorCodes, retriable } from "../../../core/messages/index.ts";
import { ZERO_UUID } from "../../../core/wire/index.ts";
import type { ClusterClient } from "../../../live/cluster/index.ts";
import { ConnectError } from "../../../live/net/index.ts";
import { LeaderReader, mayGrow, type ReadBudget } from "./leader-reader.ts";
import type { LogCopy } from "./log-copy.ts";
import type { PartitionLog } from "./partition-log.ts";
import { describeRefusal } from "./refusal.ts";

const LIMITS = { records: 5_000_000, ms: 120_000 };
const PAUSE_MS = 250;
/** 20 seconds. By default, a controller needs 9 to notice a dead leader. */
const MAX_ROUNDS = 80;
/** A request with acks=0 can still be in the broker's queue. So a log must keep its end for this many rounds. */
const QUIET_ROUNDS = 4;
/** If other producers write to it, a log never keeps its end. */
const BUSY_ROUNDS = 20;

/**
 * Reads the ranges of a copy. It waits for new leaders, for followers and for the markers of transactions.
 * @param widen runs once the partitions of each topic are known, and can add ranges and topics
 */
export async function readLog(
  copy: LogCopy,
  brokers: ClusterClient,
  widen: () => Promise<void>,
  limits: { records: number; ms: number } = LIMITS,
): Promise<void> {
  const budget = { records: limits.records, deadline: performance.now() + limits.ms };
  let leaders: Map<string, string>;
  try {
    leaders = await findLeaders(copy, brokers);
  } catch (error) {
    copy.problem = problemIn(error, copy);
    return;
  }
  const topicCount = copy.topics.size;
  await widen();
  if (copy.topics.size > topicCount) leaders = await findLeaders(copy, brokers).catch(() => leaders);
  const quietRounds = new Map<PartitionLog, number>();
  let open = copy.partitions.filter(({ topic }) => !copy.topicOf(topic).problem);
  for (let round = 1; ; round++) {
    const before = new Map(open.map((log) => [log, log.position]));
    const hopeless = await readRound(open, leaders, copy, brokers, budget);
    for (const log of open) {
      const isQuiet = log.isWhole && log.position === before.get(log);
      quietRounds.set(log, isQuiet ? (quietRounds.get(log) ?? 0) + 1 : 0);
    }
    open = open.filter((log) => !hopeless.has(log) && isWorthWaiting(log, quietRounds.get(log)!, round));
    if (open.length === 0 || round === MAX_ROUNDS || performance.now() > budget.deadline) return;
    await brokers.access.pause(PAUSE_MS);
    leaders = await findLeaders(copy, brokers).catch(() => leaders);
    open = open.filter(({ topic }) => !copy.topicOf(topic).problem);
  }
}

function isWorthWaiting(log: PartitionLog, quietRounds: number, round: number): boolean {
  if (log.problem || log.awaitsMarker) return true;
  if (!mayGrow(log) || quietRounds >= QUIET_ROUNDS) return false;
  return log.position! < log.range.confirmedEnd || round < BUSY_ROUNDS;
}

/** Returns the partitions for which another round is useless. */
async function readRound(
  logs: readonly PartitionLog[],
  leaders: ReadonlyMap<string, string>,
  copy: LogCopy,
  brokers: ClusterClient,
  budget: ReadBudget,
): Promise<Set<PartitionLog>> {
  const tasks = [...groupsByKey(logs, ({ name }) => leaders.get(name))].map(async ([address, own]) => {
    if (address === undefined) {
      copy.hasOutage = true;
      for (const log of own) log.problem = `partition ${log.index} has no leader`;
      return [];
    }
    const reader = new LeaderReader(brokers.at(address), budget);
    try {
      await reader.read(own);
      return [...reader.hopeless];
    } catch (error) {
      for (const log of own) log.problem = problemIn(error, copy);
      const isLost = error instanceof ConnectError || (error as KwireError).code === "truncated";
      return isLost ? [] : own;
    }
  });
  return new Set((await Promise.all(tasks)).flat());
}

/** Notes what Metadata says about each topic, and returns the address of each partition's leader. */
async function findLeaders(copy: LogCopy, brokers: ClusterClient): Promise<Map<string, string>> {
  const response = await brokers.metadata([...copy.topics.keys()]);
  const listed = new Map(response.topics.map((topic) => [topic.name, topic]));
  const leaders = new Map<string, string>();
  for (const topic of copy.topics.values()) {
    const entry = listed.get(topic.name);
    const { errorCode = errorCodes.UNKNOWN_TOPIC_OR_PARTITION, topicId = ZERO_UUID, partitions = [] } = entry ?? {};
    topic.hasSameId = topicId === topic.topicId;
    topic.isMissing = errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
    if (topic.isMissing) topic.problem = "the topic doesn't exist";
    else if (errorCode !== 0 && !retriable(errorCode)) topic.problem = describeRefusal(errorCode);
    else if (topic.topicId && topicId !== ZERO_UUID && !topic.hasSameId) topic.problem = "the topic was created again";
    else if (errorCode === 0) topic.partitionCount ??= partitions.length;
    for (const { partitionIndex, leaderId } of partitions)
      if (brokers.nodes.has(leaderId)) leaders.set(`${topic.name}-${partitionIndex}`, brokers.nodes.get(leaderId)!);
  }
  return leaders;
}

function problemIn(error: unknown, copy: LogCopy): string {
  if (!(error instanceof KwireError)) throw error;
  copy.hasOutage ||= error instanceof ConnectError;
  return error.message.replace(/\.$/, "");
}
