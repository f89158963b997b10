import { type BrokerAccess, ClusterClient } from "../../live/cluster/index.ts";
import { wantExpectedRanges, wantExpectedTopics } from "./expectations/expected-ranges.ts";
import { listShareQuestions } from "./groups/share-progress.ts";
import { findBypasses } from "./log/bypasses.ts";
import { LogComparison } from "./log/log-comparison.ts";
import { LogCopy } from "./log/log-copy.ts";
import { readCommits } from "./log/read-commits.ts";
import { readEnds, type TopicEnds } from "./log/read-ends.ts";
import { readLog } from "./log/read-log.ts";
import { readShareOffsets } from "./log/read-share-offsets.ts";
import { listOutputs } from "./plan/expectation.ts";
import type { TestRun } from "./remarks.ts";
import { topicsOfGroup } from "./test-names.ts";

/** How the verdict reaches the brokers without passing the tap. */
export interface LogAccess extends BrokerAccess {
  /** Whether the tester has named a login, or a file that may have one. */
  readonly hasLogin: boolean;
}

const NO_LOGIN = "the brokers need a login. Give the tap one with --config FILE, or give startTap the option sasl";

/** Reads where the expected outputs end. Undefined if that fails: only a warning depends on it. */
export async function readOutputEnds(run: TestRun, access: LogAccess): Promise<TopicEnds | undefined> {
  const names = run.criteria.expectations.flatMap(listOutputs).filter((pattern) => !pattern.includes("*"));
  if (names.length === 0) return undefined;
  using brokers = new ClusterClient(access, run.ledger.cluster.nodes.values());
  return await readEnds([...new Set(names)], brokers).catch(() => undefined);
}

/** Asks the brokers how far the share groups of a test have got. */
export async function readShares(run: TestRun, access: LogAccess): Promise<LogCopy> {
  const copy = new LogCopy();
  using brokers = new ClusterClient(access, run.ledger.cluster.nodes.values());
  const questions = listShareQuestions(run);
  if (questions.length === 0 || !(await brokers.metadata([]).catch(() => undefined))) return copy;
  for (const question of questions) copy.shares.set(question.group, await readShareOffsets(question, brokers));
  return copy;
}

/**
 * Reads what a test has written, and what its expectations need. If that fails, the result says why.
 * @param members the groups that need a lag, besides those of the expectations
 */
export async function lastRead(
  run: TestRun,
  members: readonly string[],
  access: LogAccess,
  clientsLogIn: boolean,
): Promise<LogComparison> {
  const copy = new LogCopy();
  const comparison = new LogComparison(run.history.batches, copy);
  const groups = wantExpectedTopics(copy, members, run);
  const questions = listShareQuestions(run);
  for (const topic of questions.flatMap(({ topics }) => topics)) copy.topicOf(topic);
  if (copy.topics.size === 0) return comparison;
  if (clientsLogIn && !access.hasLogin) {
    copy.problem = NO_LOGIN;
    return comparison;
  }
  using brokers = new ClusterClient(access, run.ledger.cluster.nodes.values());
  await readLog(copy, brokers, async () => {
    for (const group of groups) copy.commits.set(group, await readCommits(group, brokers));
    const inputs = new Set(groups.flatMap((group) => topicsOfGroup(group, run)));
    if (inputs.size > 0) copy.ends = await readEnds([...inputs], brokers).catch(() => copy.ends);
    for (const question of questions) copy.shares.set(question.group, await readShareOffsets(question, brokers));
    await wantDeadLetters(copy, run, brokers);
    wantExpectedRanges(copy, run);
  });
  const startEnds = await run.startEnds;
  if (startEnds) comparison.bypasses = await findBypasses(run, startEnds, copy, brokers).catch(() => []);
  return comparison;
}

/** Adds what came into the share groups' dead-letter topics during the test. Without a group's settings, that can be any output. */
async function wantDeadLetters(copy: LogCopy, run: TestRun, brokers: ClusterClient): Promise<void> {
  for (const offsets of copy.shares.values()) {
    if (typeof offsets === "string" || offsets.deadLetterTopic === "") continue;
    const startEnds = await run.startEnds;
    for (const topic of offsets.deadLetterTopic ? [offsets.deadLetterTopic] : (startEnds?.keys() ?? [])) {
      const since = BigInt(Math.floor(1000 * run.start));
      const byTime = await readEnds([topic], brokers, since).catch(() => undefined);
      // The broker's clock may differ, so the offsets from the start are better.
      const starts = startEnds?.get(topic);
      for (const [index, offset] of byTime?.get(topic) ?? []) {
        const start = starts ? (starts.get(index) ?? 0) : offset;
        if (Number.isFinite(start)) copy.want(topic, index, start).needsOrigins = true;
      }
    }
  }
}
