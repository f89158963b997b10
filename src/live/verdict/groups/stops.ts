// Tells a group that a fault has stopped from one that only wanted a part of its input.
import { highest, sumOf } from "../../../core/collections/index.ts";
import { positionOf } from "../../../traffic/ledger/index.ts";
import type { GroupCommits, GroupWatch, Setback } from "./group-watch.ts";
import type { GroupWork, Input } from "./group-work.ts";

/** A group that has input left. */
export interface Stop {
  /** How many offsets it hasn't reached. */
  left: number;
  topics: string[];
  /** Undefined if nothing went wrong near its last work. */
  at: Setback | "outage" | { input: Input; starts: number } | undefined;
  /** Whether it never got over that. Otherwise it may have stopped on purpose. */
  isCertain: boolean;
}

const MIN_STRIDE_SECONDS = 2;
/** A group that goes back to its commit this often, and never commits more, can't get on. */
const ENOUGH_STARTS = 3;

/** Returns undefined if a group has reached the end of these inputs. */
export function stopOf(work: GroupWork, inputs: readonly Input[], watch: GroupWatch): Stop | undefined {
  const commits = watch.commits.get(work.group);
  const unfinished = inputs.filter((input) => leftIn(input, commits) > 0);
  if (unfinished.length === 0) return undefined;
  const rest = {
    left: sumOf(unfinished, (input) => leftIn(input, commits)),
    topics: unfinished.map(({ named }) => named.topic),
  };
  const loop = unfinished.map((input) => ({ input, starts: startsAtCommit(input) })).find(isLoop);
  if (loop) return { ...rest, at: loop, isCertain: true };

  const progress = lastProgressOf(work, commits);
  const stride = Math.max(2 * (commits?.pace.longestPause ?? 0), MIN_STRIDE_SECONDS);
  // A group that was idle for long before a fault had already stopped.
  const wasWorkingAt = (time: number): boolean => time <= Math.max(progress, work.lastOutput) + stride;
  const hasUnsaved = inputs.some(
    ({ named, commit }) => (commits?.attempted.get(named) ?? 0) > (commit?.latest?.offset ?? 0),
  );
  const setbacks = [...watch.setbacks.values()].filter((setback) => isOwn(setback, work));
  const fatal = setbacks.filter(
    ({ work: kind, time, isRecovered }) =>
      !isRecovered && time >= progress && (kind === "commit" ? hasUnsaved : wasWorkingAt(time)),
  );
  if (fatal.length > 0) return { ...rest, at: highest(fatal, ({ time }) => time), isCertain: true };

  const outage = watch.outage && wasWorkingAt(watch.outage.since) ? watch.outage.since : 0;
  const isService = work.outputs.length > 0;
  if (outage > Math.max(progress, commits?.lastSuccess ?? 0)) return { ...rest, at: "outage", isCertain: isService };
  const last = setbacks.find(({ time }) => time >= work.lastOutput && wasWorkingAt(time));
  const at = last ?? (outage >= work.lastOutput ? "outage" : undefined);
  return { ...rest, at: isService ? at : undefined, isCertain: false };
}

/** A commit that failed still shows how far the work has got. Without any commit, only the fetches do. */
function leftIn(input: Input, commits: GroupCommits | undefined): number {
  const { named, partition, commit, passes, readers } = input;
  const position = positionOf(input);
  if (position === undefined || named.isFormer) return 0;
  const logEnd = partition.end.last ?? position;
  const lastFetched = readers.reduce((end, { dataEnd = 0 }) => Math.max(end, dataEnd), 0);
  // The last offset can be the marker of a transaction, and an open transaction holds a consumer back.
  const readable = readers[0]!.isReadCommitted ? (partition.held?.offset ?? logEnd) : logEnd;
  const end = readable > position + 1 ? readable : lastFetched;
  const saved = Math.max(commits?.attempted.get(named) ?? 0, commit?.latest?.offset ?? 0, passes[0]?.start ?? position);
  const usesCommits = Boolean(commits?.attempted.size) || startsAtCommit(input) >= ENOUGH_STARTS;
  return Math.max(end - (usesCommits ? saved : position), 0);
}

function lastProgressOf({ inputs }: GroupWork, commits: GroupCommits | undefined): number {
  if (commits?.pace.steps) return commits.pace.last;
  const passes = inputs.flatMap((input) => input.passes);
  if (commits?.attempted.size)
    return passes.reduce((first, { time }) => Math.min(first, time), Number.POSITIVE_INFINITY);
  return passes.reduce((last, { run }) => Math.max(last, run.last), 0);
}

function startsAtCommit({ commit, passes, isMixed }: Input): number {
  if (isMixed) return 0;
  return passes.filter(({ run, isSeek }) => !isSeek && run.start === commit?.latest?.offset).length;
}

function isLoop({ starts }: { starts: number }): boolean {
  return starts >= ENOUGH_STARTS;
}

function isOwn({ work: kind, client, exchange }: Setback, { group, inputs, outputs, topics }: GroupWork): boolean {
  if (kind === "commit" || kind === "membership") return exchange.groups.includes(group);
  if (exchange.apiName === "EndTxn") return inputs.some(({ commit }) => commit?.clients.has(client));
  if (kind === "write") return exchange.topics.some((topic) => outputs.includes(topic));
  const { topic } = exchange.errors[0] ?? {};
  const isReader = inputs.some(({ readers }) => readers.some((reader) => reader.client === client));
  return isReader && (topic === undefined || topics.includes(topic));
}
