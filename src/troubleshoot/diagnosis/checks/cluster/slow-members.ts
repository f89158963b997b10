import { sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, duration, named, rate } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import {
  type DescribedGroup,
  type LagSample,
  type Ledger,
  lagIn,
  type MemberLag,
  type Partition,
  type PartitionLag,
  rateOf,
  sumAt,
} from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { partitionsOfTopic } from "../../lookups.ts";
import { lagPicture, memberLagsIn, theGroup, theMember, thePartitions, toolTarget } from "./common.ts";
import { describeFetchQuotas } from "./quotas.ts";
import { isOverdue, TRAIL_SECONDS } from "./standstills.ts";

const MIN_SECONDS = 4;
const MIN_GROWTH = 10;
/** A sample shows a commit up to one interval late. The lag must grow by what arrives in this many intervals. */
const MIN_INTERVALS = 1.3;
/** Each third of the commits must add this share of the growth, or it was one burst. */
const MIN_STEP = 0.1;
const MAX_NAMED = 3;
const HOT_SHARE = 0.75;

/** Members commit, but their lag keeps growing. */
export const slowMembers: Check<MemberLag> = {
  id: "consumer-lag",
  find: (ledger) => memberLagsIn(ledger).filter(isSlow),
  keyOf: ({ group }) => group,
  describe(readers, ledger) {
    const [{ group }] = readers;
    const lags = readers.flatMap((reader) => reader.lags).sort((a, b) => lagIn(b.last) - lagIn(a.last));
    const { first, last } = lags[0]!;
    const topics = lags.map(({ partition }) => partition.topic);
    const skew = skewText(lags[0]!, ledger);
    const least = lags.every(({ hasCommit }) => hasCommit) ? "" : "at least ";
    const owners = readers.flatMap(({ member, lags: own }) =>
      member ? `${capital(theMember(member))} is assigned ${thePartitions(own)}.` : [],
    );
    const quotas = describeFetchQuotas(group, ledger);
    const fix = skew
      ? "Spread the records evenly, for example with another key. Or handle them faster."
      : group.type === "share" || readers.some((reader) => reader.lags.length > 1)
        ? "Handle records faster, or add consumers."
        : "Handle records faster, or spread them over more partitions. More consumers won't help, because each partition goes to one member.";
    return {
      subjects: [group.id, ...topics, ...readers.map(({ member }) => member?.clientId)],
      affects: [group.id],
      summary: `${theGroup(group)} falls behind on ${named("topic", topics)}`,
      details: [
        ...owners.slice(0, MAX_NAMED),
        owners.length > MAX_NAMED && `${amountOf(owners.length - MAX_NAMED, "more member")} can't keep up either.`,
        group.type === "share" && group.members.length > 0 && membersText(group),
        `The lag grew from ${least}${amount(sumOf(lags, (lag) => lagIn(lag.first)))} to ${least}${amount(sumOf(lags, (lag) => lagIn(lag.last)))} records in ${duration(last.time - first.time)}, on ${amountOf(lags.length, "partition")}.`,
        `Producers wrote ${rate(rateOf(lags, "end")!)} records per second there, and the group committed ${rate(rateOf(lags, "offset")!)}.`,
        skew,
        quotas,
      ],
      fix: quotas ? `If the members are throttled, raise their quota. Otherwise: ${fix}` : fix,
      commands: [isConsumerGroup(group) && command("describeGroup", { ...toolTarget(ledger), group: group.id })],
      evidence: [last.exchange, first.exchange],
      fields: ["committedOffset", "startOffset"],
      picture: lagPicture(lags[0]!),
    };
  },
};

/** Whether any member falls behind. */
export function hasSlowMembers(ledger: Ledger): boolean {
  return memberLagsIn(ledger).some(isSlow);
}

/** Whether a member falls behind during the whole watch, or since it last kept up. */
export function isSlow({ group, member, lags, moves }: MemberLag): boolean {
  // Partitions that no member has don't make a member slow.
  const own =
    member || group.members.length === 0 || group.type === "share" ? lags : lags.filter((lag) => lag.moves.length > 0);
  if (fallsBehind(own, moves)) return true;
  const values = moves.map((time) => sumAt(own, time, readableLagIn));
  const lowest = values.reduce((least, value) => Math.min(least, value), Number.POSITIVE_INFINITY);
  const allowed = lowest + TRAIL_SECONDS * (rateOf(own, "end") ?? 0);
  const late = moves.slice(values.findLastIndex((value) => value <= allowed));
  // A partition that stands still may be paused.
  const moving = own.filter((lag) => !isOverdue(lag, lag.moves) && lag.moves.some((time) => time > late[0]!));
  return late.length > 2 && moving.length > 0 && fallsBehind(moving, late);
}

/** Between two commits, every lag rises. So only the samples that show a new commit count. */
function fallsBehind(own: readonly PartitionLag[], moves: readonly number[]): boolean {
  const [start = 0, end = 0] = [moves[0], moves.at(-1)];
  if (end - start < MIN_SECONDS) return false;
  const { samples, first, last } = own[0]!;
  const interval = (last.time - first.time) / Math.max(samples.length - 1, 1);
  const perSecond = (sumAt(own, end, readableEndIn) - sumAt(own, start, readableEndIn)) / (end - start);
  const values = moves.map((time) => sumAt(own, time, readableLagIn));
  const growth = values.at(-1)! - values[0]!;
  const backlog = values.length > 2 ? values.at(-1)! : values[0]!;
  const isLarge = growth >= Math.max(MIN_GROWTH, MIN_INTERVALS * interval * perSecond);
  const isRising = sumOf(own, (lag) => lagIn(lag.last) - lagIn(lag.first)) > 0;
  return isLarge && isRising && backlog >= TRAIL_SECONDS * perSecond && risesThroughout(values, growth);
}

/** Whether Kafka's tool for consumer groups knows a group. */
export function isConsumerGroup({ type }: DescribedGroup): boolean {
  return type === "classic" || type === "consumer";
}

function risesThroughout(values: readonly number[], growth: number): boolean {
  if (values.length < 3) return true;
  const startOf = (third: number): number => Math.round((third * values.length) / 3);
  const lowestIn = (third: number): number =>
    values.slice(startOf(third), startOf(third + 1)).reduce((lowest, value) => Math.min(lowest, value));
  return [1, 2].every((third) => lowestIn(third) - lowestIn(third - 1) >= MIN_STEP * growth);
}

/** Says so if a partition gets most of its topic's new records. */
function skewText({ partition }: PartitionLag, ledger: Ledger): string | undefined {
  const growthOf = ({ end }: Partition): number => (end.last ?? 0) - (end.points[0]?.[1] ?? 0);
  const all = partitionsOfTopic(partition.topic, ledger);
  const share = growthOf(partition) / sumOf(all, growthOf);
  return all.length > 1 && share >= HOT_SHARE
    ? `${capital(named("partition", partition.name))} got ${Math.round(100 * share)} % of the new records of the topic's ${all.length} partitions.`
    : undefined;
}

function membersText({ members }: DescribedGroup): string {
  return `The group has ${amountOf(members.length, "member")}, ${members.length > 1 ? "such as " : ""}${theMember(members[0]!)}.`;
}

function readableEndIn({ readableEnd }: LagSample): number {
  return readableEnd;
}

function readableLagIn({ offset, readableEnd }: LagSample): number {
  return Math.max(readableEnd - offset, 0);
}
