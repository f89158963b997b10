// From outside, a stuck consumer looks like one that commits rarely. This file collects the facts that tell them apart.

import { groupsOf, highest, sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, duration } from "../../../../core/text/index.ts";
import type { RecordForms } from "../../../../traffic/dissect/index.ts";
import { frameworkIn } from "../../../advice/index.ts";
import {
  cached,
  type DescribedMember,
  type Ledger,
  lagIn,
  type MemberLag,
  movesOf,
  type PartitionLag,
  type Sighting,
  sumAt,
} from "../../../ledger/index.ts";
import { type CommitSteps, measureCommitSteps } from "./commit-steps.ts";
import { memberLagsIn } from "./common.ts";

/** A partition in which records wait, while a group's offset doesn't move. */
export interface Standstill extends PartitionLag {
  reader: MemberLag;
  /** Whether the member has stopped committing its other partitions too. */
  hasReaderStopped: boolean;
  /** Whether it covers most of the watch. If not, kwire saw the consumer work, so it may have paused on purpose. */
  isLasting: boolean;
  /** Those of the whole group. */
  steps: CommitSteps;
  /** How long the offset has been the same. 0 with a single sample. */
  seconds: number;
  /** How far the end has moved in that time. */
  arrived: number;
  /** The lowest offset that may wait. In a share group, it can be before the offset of the samples. */
  earliest: number;
  /** Undefined if the probe couldn't read the records. */
  records: (RecordForms & Sighting) | undefined;
}

/** Just over the default of `auto.commit.interval.ms`. */
export const MIN_STILL_SECONDS = 6;
/** Just over the longest default between two commits: `offset.flush.interval.ms` of Connect. */
export const RARE_COMMIT_SECONDS = 65;
/** A member that keeps up can trail by what arrives in this time. */
export const TRAIL_SECONDS = 5;
/** This share of the watch counts as most of it. */
const MIN_SHARE = 2 / 3;
/** A standstill must be this many times as long as each earlier pause between two commits. */
const MIN_PAUSES = 2;

const keepingUp = new WeakMap<MemberLag, boolean>();

/** All standstills of the chosen groups, those with the highest lag first. */
export const standstillsIn: (ledger: Ledger) => readonly Standstill[] = cached((ledger) =>
  groupsOf(memberLagsIn(ledger), ({ group }) => group)
    .flatMap((readers) => {
      const steps = measureCommitSteps(readers[0].group);
      return readers.flatMap((reader) => reader.lags.flatMap((lag) => standstillOf(lag, reader, steps, ledger) ?? []));
    })
    .sort((a, b) => lagIn(b.last) - lagIn(a.last)),
);

function standstillOf(
  lag: PartitionLag,
  reader: MemberLag,
  steps: CommitSteps,
  { probe }: Ledger,
): Standstill | undefined {
  const { samples, first, last, partition, moves, group } = lag;
  const still = samples.filter(({ time }) => time >= (moves.at(-1) ?? 0));
  const records = probe.records.get(partition, last.offset);
  // Markers of transactions and aborted records count as lag, but nobody reads them.
  // But a share group can finish the log's last records first, and then an earlier one waits.
  const earliest = group.starts.get(partition) ?? last.offset;
  const next =
    earliest < last.offset ? last.offset : (records?.next ?? last.offset + Number(still[0]!.end === last.end));
  const waiting = still.find(({ end }) => end > next);
  if (!waiting || last.offset < (partition.start ?? 0)) return undefined;
  const isLasting = last.time - waiting.time >= MIN_SHARE * (last.time - first.time);
  const isDeserted = group.members.length === 0 && group.rebalances.count > 0;
  if (!isLasting && !isDeserted && !isOverdue(lag, [...moves, waiting.time])) return undefined;
  // A single commit doesn't show how often a member commits.
  const hasBrokenOff = reader.moves.length > 1 && isOverdue(lag, reader.moves);
  const hasReaderStopped = reader.moves.length === 0 || isDeserted || hasBrokenOff;
  const seconds = last.time - still[0]!.time;
  const arrived = last.end - still[0]!.end;
  return { ...lag, reader, hasReaderStopped, isLasting, steps, seconds, arrived, earliest, records };
}

/** A lag that doesn't grow can consist of markers and aborted records. */
export function hasWaitingRecord({ records, arrived, last }: Standstill): boolean {
  return (records !== undefined && records.next < last.end) || arrived > 0;
}

/** Whether the pause since the last of these times is far longer than each earlier pause. */
export function isOverdue({ first, last }: PartitionLag, times: readonly number[]): boolean {
  const pauses = times.map((time, i) => time - (times[i - 1] ?? first.time));
  const longest = highest(pauses, (pause) => pause) ?? 0;
  return last.time - (times.at(-1) ?? first.time) >= Math.max(MIN_STILL_SECONDS, MIN_PAUSES * longest);
}

/** The standstills whose records can tell why. A member that has a backlog on another partition is only busy with that. */
export function standstillsToRead(ledger: Ledger): Standstill[] {
  return standstillsIn(ledger)
    .filter(({ group, seconds }) => seconds >= MIN_STILL_SECONDS && (group.isNamed || group.lastOwners.length > 0))
    .filter(({ hasCommit }) => hasCommit)
    .filter((one) => one.hasReaderStopped || keepsUpElsewhere(one));
}

/** Whether a member commits its other partitions again and again, and has no backlog there that keeps it busy. */
export function keepsUpElsewhere({ reader }: Standstill): boolean {
  if (!keepingUp.has(reader)) {
    const isMoving = (lag: PartitionLag): boolean => {
      const { moves, first, last } = lag;
      const isRecent = last.time - (moves.at(-1) ?? first.time) < MIN_SHARE * (last.time - first.time);
      return isRecent && (lagIn(last) === 0 || !isOverdue(lag, moves));
    };
    keepingUp.set(reader, keepsUp(reader.lags.filter(isMoving)));
  }
  return keepingUp.get(reader)!;
}

/** Whether partitions get new commits, and each of these is near their end. */
export function keepsUp(lags: readonly PartitionLag[]): boolean {
  const moves = movesOf(lags);
  const allowed = sumOf(
    lags,
    ({ first, last }) => 1 + (TRAIL_SECONDS * (last.end - first.end)) / (last.time - first.time),
  );
  return moves.length >= 2 && moves.every((time) => sumAt(lags, time, lagIn) <= allowed);
}

/** Whether a member's framework commits less often than a plain consumer, by default. */
export function commitsRarely(member: DescribedMember | undefined): boolean {
  const { framework } = frameworkIn(member?.clientId ?? "");
  return framework === "Streams" || framework === "Connect";
}

/** How old the first waiting record is, by its timestamp. */
export function ageOf({ records }: Standstill): number | undefined {
  const age = records?.timestamp === undefined ? undefined : records.time - records.timestamp;
  return age !== undefined && age >= 0 ? age : undefined;
}

/** `Nothing was committed`, in the words of the groups' protocol. */
export function nothingDoneText(standstills: readonly Standstill[]): string {
  return `Nothing was ${standstills.every(({ group }) => group.type === "share") ? "acknowledged" : "committed"}`;
}

/** `It committed nothing for 15 s, while 312 records arrived.` */
export function stillText(subject: string, standstills: readonly Standstill[]): string {
  const seconds = standstills.reduce((least, one) => Math.min(least, one.seconds), Number.POSITIVE_INFINITY);
  const arrived = sumOf(standstills, (one) => one.arrived);
  const least = standstills.every(({ hasCommit }) => hasCommit) ? "" : "at least ";
  const mayBeMarkers = standstills.every(
    (one) => one.earliest < one.last.offset && one.records && !hasWaitingRecord(one),
  );
  const lag = `The lag is ${least}${amount(sumOf(standstills, ({ last }) => lagIn(last)))}.${mayBeMarkers ? " It may only count transaction markers or aborted records." : ""}`;
  if (seconds === 0) return lag;
  return `${subject} for ${duration(seconds)}${arrived > 0 ? `, while ${amountOf(arrived, "record")} arrived` : ""}. ${lag}`;
}

/** Says how a record at or after the committed offset differs from those before it. */
export function oddRecordText(standstills: readonly Standstill[]): string | undefined {
  const odd = standstills.find(({ records }) => records?.odd);
  if (!odd) return undefined;
  const { offset, form, usual, usualCount } = odd.records!.odd!;
  const place = `offset ${amount(offset)} of \`${odd.partition.name}\``;
  return `The ${amount(usualCount)} records before ${place} are ${usual}. The record at that offset is ${form}.`;
}

/** Says how to watch long enough to see rare commits: `add --for 70`. */
export function describeLongerWatch({ probe }: Ledger): string {
  const seconds = RARE_COMMIT_SECONDS + 5;
  return probe.controls === "form" ? `set "Seconds to watch" to ${seconds}` : `add --for ${seconds}`;
}
