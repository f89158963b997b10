// Tells a group that a fault has stopped from one that only wanted a part of its input.
import { highest, sumOf } from "../../../core/collections/index.ts";
import { type Ledger, positionOf } from "../../ledger/index.ts";
import type { Evidence } from "../remarks.ts";
import type { GroupCommits, GroupWatch, Setback } from "./group-watch.ts";
import { type GroupInput, type GroupWork, inputCountOf } from "./group-work.ts";
import type { ShareProgress } from "./share-progress.ts";

/** A group that has input left. */
export interface GroupStop {
  /** How many offsets it hasn't reached. */
  left: number;
  topics: string[];
  /** Undefined if nothing went wrong near its last work. */
  at: Setback | "outage" | { input: GroupInput; starts: number } | undefined;
  /** Whether it never got over that. Otherwise it may have stopped on purpose. */
  isCertain: boolean;
}

/** A group is idle after this time without work. A service gets the 5 seconds until its next heartbeat. */
const IDLE_SECONDS = { reader: 2, service: 6 };
/** A group that goes back to its commit this often, and never commits more, can't get on. */
const ENOUGH_STARTS = 3;

/** Returns undefined if a group has reached the end of these inputs. */
export function stopOf(work: GroupWork, inputs: readonly GroupInput[], watch: GroupWatch): GroupStop | undefined {
  const commits = watch.commits.get(work.group);
  const hasCommits = Boolean(commits?.attempted.size);
  const loop = inputs
    .map((input) => ({ input, starts: startsAtCommit(input) }))
    .find((own) => own.starts >= ENOUGH_STARTS && leftIn(own.input, commits, "commit") > 0);
  const hasUnsaved = work.inputs.some(
    ({ named, commit }) => (commits?.attempted.get(named) ?? 0) > (commit?.latest?.offset ?? 0),
  );
  const occasion = loop ? { at: loop, isCertain: true } : lastFaultOf(work, watch, hasUnsaved);
  // A service can die before its first commit, with records that it has only fetched ahead.
  const lacksOutputs = work.outputs.length > 0 && work.outputCount < inputCountOf(work);
  const mark = hasCommits || loop || (occasion.at && lacksOutputs) ? "commit" : "fetch";
  const unfinished = inputs.filter((input) => leftIn(input, commits, mark) > 0);
  if (unfinished.length === 0) return undefined;
  const left = sumOf(unfinished, (input) => leftIn(input, commits, mark));
  return { ...occasion, left, topics: unfinished.map(({ named }) => named.topic) };
}

/** Returns undefined if Kafka has no more records of these topics for a share group. */
export function shareStopOf(
  work: GroupWork,
  topics: readonly string[],
  progress: ShareProgress,
  { consumers, log }: Pick<Evidence, "consumers" | "log">,
): GroupStop | undefined {
  const places = progress.problem ? work.inputs.map(({ named }) => named) : [...progress.positions.values()];
  const unfinished = places
    .filter(({ topic }) => topics.includes(topic))
    .map(({ topic, index }) => ({ topic, left: progress.countOpen(`${topic}-${index}`, log?.copy.find(topic, index)) }))
    .filter(({ left }) => left > 0);
  if (unfinished.length === 0) return undefined;
  const left = sumOf(unfinished, (own) => own.left);
  const unsaved = progress.count(
    ({ fate, state }) => fate === "open" && (state === "refused" || state === "unconfirmed"),
  );
  const { at, isCertain } = lastFaultOf(work, consumers, unsaved > 0);
  // A member can't repeat an acknowledgement that failed, so it may have done all that it could.
  return { at, isCertain: isCertain && left > unsaved, left, topics: unfinished.map(({ topic }) => topic) };
}

/**
 * Finds the fault after which a group has done no more work.
 * @param hasUnsaved whether it has tried to save work, and that isn't confirmed
 */
function lastFaultOf(work: GroupWork, watch: GroupWatch, hasUnsaved: boolean): Pick<GroupStop, "at" | "isCertain"> {
  const commits = watch.commits.get(work.group);
  const isService = work.outputs.length > 0;
  const progress = lastProgressOf(work, commits);
  const stride = Math.max(2 * (commits?.pace.longestPause ?? 0), IDLE_SECONDS[isService ? "service" : "reader"]);
  // A group that was idle for long before a fault may have stopped already.
  const wasWorkingAt = (time: number): boolean => time <= Math.max(progress, work.lastOutput) + stride;
  const setbacks = [...watch.setbacks.values()].filter((setback) => isOwn(setback, work));
  const lasting = setbacks.filter(({ isRecovered }) => !isRecovered);
  const fatal = lasting.filter(
    ({ work: kind, time }) => time >= progress && (kind === "commit" ? hasUnsaved : wasWorkingAt(time)),
  );
  if (fatal.length > 0) return { at: highest(fatal, ({ time }) => time), isCertain: true };

  const outage = watch.outage?.since ?? 0;
  if (outage > Math.max(progress, commits?.lastSuccess ?? 0) && wasWorkingAt(outage))
    return { at: "outage", isCertain: isService };
  // The wire doesn't show whether a service gave up a while after a fault, or was done.
  const latest = lasting[0] ?? highest(setbacks, ({ time }) => time);
  if (isService) return { at: latest ?? (watch.outage && "outage"), isCertain: false };
  // A reader often wants only a part, so only a rebalance near the end of its work counts.
  const isNearEnd = (time: number): boolean =>
    wasWorkingAt(time) &&
    time >= progress - stride &&
    work.inputs.some(({ passes }) => passes.some((pass) => pass.time < time));
  const rebalance = setbacks.find(({ work: kind, time }) => kind === "membership" && isNearEnd(time));
  return { at: commits?.pace.steps ? rebalance : undefined, isCertain: false };
}

/** Lists the groups that have never got a record, each with the fault that it didn't get over. */
export function falseStartsOf(
  working: readonly GroupWork[],
  watch: GroupWatch,
  ledger: Ledger,
): Map<string, GroupStop["at"]> {
  const starts = new Map<string, GroupStop["at"]>();
  for (const [group, { lastSuccess }] of watch.commits) {
    const sinceSuccess = (watch.outage?.since ?? 0) - lastSuccess;
    if (ledger.groups.all.has(group) || watch.shares.groups.has(group))
      starts.set(group, sinceSuccess > 0 && sinceSuccess < IDLE_SECONDS.service ? "outage" : undefined);
  }
  for (const setback of watch.setbacks.values()) {
    if (setback.isRecovered || setback.work === "write" || setback.work === "commit") continue;
    const { client, exchange } = setback;
    const readings =
      setback.work === "fetch"
        ? ledger.readings.filter(({ readers }) => readers.some((own) => own.client === client))
        : [];
    for (const group of [...exchange.groups, ...readings.flatMap((reading) => reading.group ?? [])])
      starts.set(group, setback);
  }
  for (const { group } of working) starts.delete(group);
  return starts;
}

/** A commit that failed still shows how far the work has got. Without any commit, only the fetches do. */
function leftIn(input: GroupInput, commits: GroupCommits | undefined, mark: "commit" | "fetch"): number {
  const { named, partition, commit, passes, readers } = input;
  const position = positionOf(input);
  if (position === undefined || named.isFormer) return 0;
  const logEnd = partition.end.last ?? position;
  const lastFetched = readers.reduce((end, { dataEnd = 0 }) => Math.max(end, dataEnd), 0);
  // The last offset can be the marker of a transaction, and an open transaction holds a consumer back.
  const readable = readers[0]!.isReadCommitted ? (partition.held?.offset ?? logEnd) : logEnd;
  const end = readable > position + 1 ? readable : lastFetched;
  const saved = Math.max(commits?.attempted.get(named) ?? 0, commit?.latest?.offset ?? 0, passes[0]?.start ?? position);
  return Math.max(end - (mark === "commit" ? saved : position), 0);
}

function lastProgressOf({ inputs }: GroupWork, commits: GroupCommits | undefined): number {
  if (commits?.pace.steps) return commits.pace.last;
  const passes = inputs.flatMap((input) => input.passes);
  if (commits?.attempted.size)
    return passes.reduce((first, { time }) => Math.min(first, time), Number.POSITIVE_INFINITY);
  return passes.reduce((last, { run }) => Math.max(last, run.last), 0);
}

function startsAtCommit({ commit, passes, isMixed }: GroupInput): number {
  if (isMixed) return 0;
  return passes.filter(({ run, isSeek }) => !isSeek && run.start === commit?.latest?.offset).length;
}

function isOwn({ work: kind, client, exchange }: Setback, { group, inputs, outputs, topics }: GroupWork): boolean {
  if (exchange.apiName === "ShareFetch" || (kind !== "fetch" && kind !== "write"))
    return exchange.groups.includes(group);
  if (exchange.apiName === "EndTxn") return inputs.some(({ commit }) => commit?.clients.has(client));
  if (kind === "write") return exchange.topics.some((topic) => outputs.includes(topic));
  const { topic } = exchange.errors[0] ?? {};
  const isReader = inputs.some(({ readers }) => readers.some((reader) => reader.client === client));
  return isReader && (topic === undefined || topics.includes(topic));
}
