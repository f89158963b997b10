// Counts the records that a group has left, as the brokers tell.
import { sumOf } from "../../../core/collections/index.ts";
import { amountOf, capital, named } from "../../../core/text/index.ts";
import type { ShareProgress } from "../groups/share-progress.ts";
import type { LogCopy } from "../log/log-copy.ts";
import type { Evidence } from "../remarks.ts";
import { topicsOfGroup } from "../test-names.ts";
import { lagStartOf } from "./expected-ranges.ts";

/** A group's lag in some topics. */
export interface Lag {
  /** Undefined if the brokers haven't told. */
  count: number | undefined;
  /** The same as a sentence. */
  text: string;
  topics: string[];
}

/** Where the tap has read the log, it counts records, so the marker of a transaction isn't a lag. */
export function findLag(group: string, evidence: Evidence, isWanted: (topic: string) => boolean): Lag {
  const progress = evidence.shares.get(group);
  const name = named(progress ? "share group" : "group", group);
  const copy = evidence.log?.copy;
  if (!copy) return unknownLag(`Only the final report reads the offsets of ${name}.`);
  const used = progress
    ? Array.from(progress.positions.values(), ({ topic }) => topic)
    : topicsOfGroup(group, evidence);
  const problem = progress ? progress.problem : problemOf(group, used, copy);
  if (problem) return unknownLag(`The offsets of ${name} can't be read: ${problem}.`);
  const topics = [...new Set(used)].filter(isWanted);
  if (topics.length === 0) {
    const fact = progress ? "subscribed to a topic that exists" : "asked for its offsets, and committed none";
    return unknownLag(`${capital(name)} never ${fact}.`);
  }
  const count = progress
    ? countShareLag(progress, topics, copy)
    : sumOf(topics, (topic) => countLag(group, topic, copy, evidence));
  if (!Number.isFinite(count)) return unknownLag(`The end offsets of ${named("topic", topics)} can't be read.`);
  const lag = count === 0 ? "no lag" : `a lag of ${amountOf(count, "record")}`;
  return { count, topics, text: `${capital(name)} has ${lag} in ${named("topic", topics)}.` };
}

function unknownLag(text: string): Lag {
  return { count: undefined, text, topics: [] };
}

function problemOf(group: string, topics: readonly string[], copy: LogCopy): string | undefined {
  if (topics.length === 0) return undefined;
  const commits = copy.commits.get(group) ?? copy.problem ?? "the group started after the tap read the offsets";
  return typeof commits === "string" ? commits : undefined;
}

function countLag(group: string, topic: string, copy: LogCopy, evidence: Evidence): number {
  const commits = copy.commits.get(group) as ReadonlyMap<string, number>;
  const ends = copy.ends.get(topic);
  if (!ends?.size) return Number.POSITIVE_INFINITY;
  return sumOf([...ends], ([index, end]) => {
    const start = lagStartOf(topic, index, commits, evidence) ?? 0;
    const log = copy.find(topic, index);
    if (!log || (log.range.start > start && !log.range.isFromEarliest)) return Math.max(end - start, 0);
    return log.storedFrom(start).reduce((count) => count + 1, 0);
  });
}

/** Kafka's own lag leaves out the records that have reached the delivery limit. This one counts them. */
function countShareLag(progress: ShareProgress, topics: readonly string[], copy: LogCopy): number {
  const positions = [...progress.positions].filter(([, { topic }]) => topics.includes(topic));
  const open = sumOf(positions, ([name, { topic, index }]) => progress.countOpen(name, copy.find(topic, index)));
  return open + progress.count(({ fate, topic }) => fate !== "open" && fate !== "done" && topics.includes(topic));
}
