import { createdAt, RESEND_SECONDS } from "../../ledger/index.ts";
import { firstAtLeast } from "../records/column.ts";
import type { ReplayFinder, ReplaySighting } from "../records/repeats.ts";
import type { WatchedTry } from "../records/watched-try.ts";
import type { Pass } from "./group-watch.ts";
import { type GroupInput, type GroupWork, inputCountOf, isInternal } from "./group-work.ts";

/** A group has fetched records again. That alone does no harm, because consumers fetch ahead of their work. */
interface Replay {
  work: GroupWork;
  topic: string;
  /** When it first got them, and when it got them again. */
  firstAt: number;
  againAt: number;
  /** Since when it hasn't saved its work. Infinite unless it went back to its commit. */
  unsavedSince: number;
  /** When it went back. It can work on other partitions before it gets these records again. */
  resumedAt: number;
  isBeforeCommit: boolean;
}

/** Work that may have been done again. */
export type UnsavedSpan = Pick<Replay, "unsavedSince" | "resumedAt">;

/** The times at which groups have read their input again, after a fault or a restart. */
export class Replays implements ReplayFinder {
  /** In the order of `againAt`. */
  readonly #all: Replay[];
  /** For each of them, the lowest `firstAt` from there on. */
  readonly #earliestFrom: number[] = [];
  readonly #balanced: ReadonlySet<GroupWork>;

  constructor(groups: readonly GroupWork[]) {
    this.#balanced = new Set(groups.filter((work) => work.outputCount === inputCountOf(work)));
    this.#all = groups
      .flatMap((work) => work.inputs.flatMap((input) => [...(input.shared ? redeliveriesIn : replaysIn)(input, work)]))
      .sort((a, b) => a.againAt - b.againAt);
    for (const { firstAt } of this.#all.toReversed())
      this.#earliestFrom.push(Math.min(firstAt, this.#earliestFrom.at(-1) ?? firstAt));
    this.#earliestFrom.reverse();
  }

  get hasAny(): boolean {
    return this.#all.length > 0;
  }

  between(last: WatchedTry, next?: WatchedTry): ReplaySighting | undefined {
    const { sentAt, partition } = last.batch;
    const madeAt = createdAt(last);
    let sighting: ReplaySighting | undefined;
    for (const { work, topic, firstAt, againAt, unsavedSince, isBeforeCommit } of this.#around(
      [madeAt, sentAt],
      next,
    )) {
      // After a rebalance, a member can still finish the records that it has already got.
      const grace = next && Number.isFinite(unsavedSince) ? RESEND_SECONDS : 0;
      if (topic === partition.topic || sentAt < firstAt || madeAt > againAt + grace) continue;
      if (next && (next.batch.sentAt < againAt || next.watched.row === last.watched.row)) continue;
      // A service can copy the timestamp of its input, which is older than the first read.
      if (sentAt > againAt + grace && madeAt < firstAt) continue;
      const isOwn = work.outputs.includes(partition.topic) || isInternal(partition.topic, work.group);
      const isUncommitted = isOwn && sentAt >= unsavedSince && madeAt <= againAt;
      const isBalanced = isOwn && this.#balanced.has(work);
      if (sighting && !isOwn) continue;
      sighting = {
        group: work.group,
        isShareGroup: work.inputs[0]!.shared !== undefined,
        isBalanced,
        isUncommitted,
        isBeforeCommit: isBeforeCommit || !!sighting?.isBeforeCommit,
      };
      if (isUncommitted || (isOwn && againAt < madeAt)) break;
    }
    return sighting;
  }

  /** Yields at least the replays that were going on at one of some times. Then those that had just ended, the newest first. */
  *#around(times: readonly number[], next: WatchedTry | undefined): Generator<Replay> {
    const all = this.#all;
    const endTimes = { at: (index: number): number => all[index]!.againAt };
    const starts = times.map((time) => ({ time, start: firstAtLeast(endTimes, all.length, time) }));
    const latest = next?.batch.sentAt ?? Number.POSITIVE_INFINITY;
    for (const { time, start } of starts)
      for (let at = start; this.#earliestFrom[at]! <= time && all[at]!.againAt <= latest; at++) yield all[at]!;
    for (const { time, start } of next ? starts : [])
      for (let at = start - 1; at >= 0 && all[at]!.againAt >= time - RESEND_SECONDS; at--) yield all[at]!;
  }

  /** Lists the times in which a group did work that it hadn't saved when it read a topic again. */
  listUnsavedSpans(group: GroupWork, isWanted: (topic: string) => boolean): UnsavedSpan[] {
    return this.#all.filter(({ work, topic }) => work === group && isWanted(topic));
  }
}

/** A share group hasn't saved the work on a record since it got that record the last time. */
function* redeliveriesIn({ passes, named }: GroupInput, work: GroupWork): Generator<Replay> {
  const seen = new Set<string>();
  for (const { earlier, time } of passes) {
    if (!earlier) continue;
    const { deliveredAt, state } = earlier;
    // A response can have many ranges with the same times.
    const key = `${deliveredAt} ${time} ${state === "done"}`;
    if (seen.has(key)) continue;
    seen.add(key);
    const times = { firstAt: deliveredAt, unsavedSince: deliveredAt, againAt: time, resumedAt: time };
    yield { work, topic: named.topic, ...times, isBeforeCommit: state === "done" };
  }
}

function* replaysIn({ passes, named, isMixed }: GroupInput, work: GroupWork): Generator<Replay> {
  // With one client ID in several groups, a pass is only this group's once the group has asked for its offset.
  const own = isMixed ? passes.filter(({ commits }) => commits.has(work.group)) : passes;
  // The passes that went further than all before them.
  const furthest: Pass[] = [];
  const ends = { at: (index: number): number => furthest[index]!.end };
  for (const pass of own) {
    const overlaps = ({ start, end }: Pass): boolean => start < pass.end && end > pass.start;
    const candidate = furthest[firstAtLeast(ends, furthest.length, pass.start + 1)] ?? pass;
    const first = overlaps(candidate) ? candidate : (own.find(overlaps) ?? pass);
    const { offset = own[0]!.start, savedAt = 0, askedAt = 0 } = pass.commits.get(work.group) ?? {};
    const isFromCommit = pass.run.start <= offset;
    if (pass.end > (furthest.at(-1)?.end ?? 0)) furthest.push(pass);
    if (first === pass || pass.isSeek || (isMixed && pass.run.start !== offset)) continue;
    const unsavedSince = isFromCommit ? Math.max(savedAt, first.time) : Number.POSITIVE_INFINITY;
    yield {
      work,
      topic: named.topic,
      firstAt: first.time,
      againAt: pass.time,
      resumedAt: askedAt > unsavedSince ? askedAt : pass.time,
      unsavedSince,
      isBeforeCommit: pass.run.start < offset,
    };
  }
}
