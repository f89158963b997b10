import { groupsByKey, groupsOf, sumOf } from "../../../core/collections/index.ts";
import {
  type DescribedGroup,
  type Ledger,
  lagIn,
  type MemberLag,
  movesOf,
  type PartitionLag,
  type Point,
  rateOf,
  sumAt,
  type TopicFlow,
} from "../../ledger/index.ts";
import { allLagsIn, memberLagsIn } from "../checks/cluster/common.ts";
import { isSlow } from "../checks/cluster/slow-members.ts";
import { TRAIL_SECONDS } from "../checks/cluster/standstills.ts";
import type { Picture } from "../picture.ts";

const MAX_LINES = 8;

/** Lists the lag of each group in each topic. The topics with the highest lag come first. */
export function lagFlowsOf(ledger: Ledger): TopicFlow[] {
  const { probe } = ledger;
  const isWatched = probe.watchedSeconds > 0;
  const slow = new Set(
    memberLagsIn(ledger)
      .filter(isSlow)
      .flatMap(({ lags }) => lags),
  );
  const former = new Set(allLagsIn(ledger).flatMap(({ isFormer, lags }) => (isFormer ? lags : [])));
  const byTopic = groupsByKey(rowsIn(allLagsIn(ledger)), (lags) => lags[0]!.partition.topic);
  const unread = probe.isNarrow ? probe.topics.filter((topic) => !byTopic.has(topic)) : [];
  const read = [...byTopic].flatMap(([topic, rows]) => {
    const empty = emptyFlowOf(topic, isWatched, ledger);
    return rows.map((lags) => {
      const isFallingBehind = lags.some((lag) => slow.has(lag));
      const flow = flowOf(empty, lags, isFallingBehind, ledger);
      // A group doesn't fall behind in a topic that it no longer reads.
      return former.has(lags[0]!) ? { ...flow, trend: null } : flow;
    });
  });
  return [...read, ...unread.map((topic) => emptyFlowOf(topic, isWatched, ledger))];
}

/** The groups that are in use, and whose lag in a topic is rising. */
export function findRisingGroups(ledger: Ledger): DescribedGroup[] {
  return rowsIn(memberLagsIn(ledger))
    .filter((lags) => lags[0]!.group.members.length > 0 || movesOf(lags).length > 0)
    .flatMap((lags) => (trendOf(lags, false) === "rising" ? lags[0]!.group : []));
}

/** Draws the highest lags over time. Undefined without a group, or with a single sample. */
export function lagsPictureOf(ledger: Ledger): Picture | undefined {
  const rows = rowsIn(allLagsIn(ledger)).filter((lags) => lags[0]!.samples.length > 1);
  const lines = rows.slice(0, MAX_LINES).map((lags) => ({
    label: `${lags[0]!.group.id}: ${lags[0]!.partition.topic}`,
    points: lags[0]!.samples.map(({ time, exchange }): Point => [time, sumAt(lags, time, lagIn), exchange]),
    fields: ["committedOffset"],
  }));
  return lines.length > 0 ? { title: "Lag", unit: "record", lines } : undefined;
}

/** The partitions of each group in each topic, by falling lag. */
function rowsIn(readers: readonly MemberLag[]): PartitionLag[][] {
  const all = readers.flatMap(({ lags }) => lags);
  return groupsOf(all, ({ group, partition }) => `${partition.topic} ${group.id}`)
    .map((lags) => ({
      lags,
      lag: sumOf(lags, ({ last }) => lagIn(last)),
      id: lags[0].group.id,
      topic: lags[0].partition.topic,
    }))
    .sort((a, b) => b.lag - a.lag || compare(a.topic, b.topic) || compare(a.id, b.id))
    .map(({ lags }) => lags);
}

function emptyFlowOf(topic: string, isWatched: boolean, ledger: Ledger): TopicFlow {
  const ends = (ledger.cluster.topics.get(topic)?.leaders ?? []).map(
    (_, index) => ledger.partitions.find(topic, index)?.end.points ?? [],
  );
  const isKnown = isWatched && ends.length > 0 && ends.every((points) => points.length > 1);
  const growthOf = (points: Point[]): number => points.at(-1)![1] - points[0]![1];
  const perSecond = (points: Point[]): number => growthOf(points) / (points.at(-1)![0] - points[0]![0]);
  return {
    topic,
    group: null,
    clientId: null,
    written: isKnown ? sumOf(ends, growthOf) : null,
    lost: null,
    read: null,
    lag: null,
    delayMs: null,
    perSecond: { written: isKnown ? rounded(sumOf(ends, perSecond)) : null, read: null },
    trend: null,
  };
}

function flowOf(
  empty: TopicFlow,
  lags: readonly PartitionLag[],
  isFallingBehind: boolean,
  { cluster, partitions }: Ledger,
): TopicFlow {
  const { group } = lags[0]!;
  const committed = lags.filter(({ hasCommit }) => hasCommit);
  const lag = sumOf(committed, ({ last }) => lagIn(last));
  const known = new Set(committed.map(({ partition }) => partition.index));
  // In a partition without a commit, the lag depends on where a consumer starts. In an empty one, it doesn't.
  const isExact = (cluster.topics.get(empty.topic)?.leaders ?? []).every((_, index) => {
    const partition = partitions.find(empty.topic, index);
    return known.has(index) || (partition?.start !== undefined && partition.start === partition.end.last);
  });
  const perSecond = committed.length > 0 ? rateOf(lags, "offset") : undefined;
  return {
    ...empty,
    group: group.id,
    read: perSecond === undefined ? null : sumOf(lags, ({ first, last }) => Math.max(last.offset - first.offset, 0)),
    lag: isExact ? lag : null,
    ...(!isExact && committed.length > 0 && { seen: { lag } }),
    perSecond: { written: empty.perSecond!.written, read: perSecond === undefined ? null : rounded(perSecond) },
    trend: perSecond === undefined ? null : trendOf(lags, isFallingBehind),
  };
}

/** Between two commits, the lag of a healthy group swings by what arrives in that time. */
function trendOf(lags: readonly PartitionLag[], isFallingBehind: boolean): NonNullable<TopicFlow["trend"]> {
  const growth = sumOf(lags, ({ first, last }) => lagIn(last) - lagIn(first));
  const swing = TRAIL_SECONDS * rateOf(lags, "end")!;
  if (growth > 0 && (isFallingBehind || movesOf(lags).length === 0 || growth > swing + lags.length)) return "rising";
  return growth < -swing ? "falling" : "steady";
}

function rounded(perSecond: number): number {
  return Math.round(perSecond * 10) / 10;
}

function compare(a: string, b: string): number {
  return Number(a > b) - Number(a < b);
}
