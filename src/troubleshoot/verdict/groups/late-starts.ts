import { groupsOf } from "../../../core/collections/index.ts";
import { capital, named } from "../../../core/text/index.ts";
import { change } from "../../advice/index.ts";
import type { PartitionReading } from "../../ledger/index.ts";
import type { TestRun } from "../remarks.ts";
import type { ShareProgress } from "./share-progress.ts";

/** Describes each group that got no record of a topic, because it started at the end. */
export function describeLateStarts(run: TestRun, shares: ReadonlyMap<string, ShareProgress>): string[] {
  return [...describeConsumerGroups(run), ...shares.values().flatMap((progress) => describeShareGroup(progress, run))];
}

function describeShareGroup({ group, positions, activity }: ShareProgress, { consumers, isJudged }: TestRun): string[] {
  const passed = [...positions.values()].filter(({ topic, end }) => isJudged(topic) && end > 0);
  const hasRecords = consumers.firstPasses.keys().some((shared) => shared.group === group);
  if (hasRecords || activity.firstFetchAt === undefined) return [];
  if (passed.length === 0 || passed.some(({ start, end }) => start < end)) return [];
  const name = capital(named("share group", group));
  const topics = named(
    "topic",
    passed.map(({ topic }) => topic),
  );
  return [
    passed.every(({ lag }) => lag === undefined)
      ? `${name} started at the end of ${topics}. To read the records that are already there, set the group's share.auto.offset.reset to earliest on the broker. See kwire show share-group-settings.`
      : `${name} was already done with all records of ${topics}. Write new input, or use a new group.`,
  ];
}

function describeConsumerGroups({ ledger, consumers, isJudged, exchangesBefore }: TestRun): string[] {
  const readings = ledger.readings.filter((reading) => reading.group !== undefined && isJudged(reading.named.topic));
  return groupsOf(readings, (reading) => `${reading.named.topic} ${reading.group}`).flatMap((ofGroup) => {
    const [{ group, named: partition }] = ofGroup;
    if (consumers.fetched === 0 && hasCommittedAll(ofGroup))
      return `${capital(named("group", group!))} had already committed all records of ${named("topic", partition.topic)}. Write new input, or use a new group.`;
    const late = ofGroup.find((reading) => hasStartedLate(reading, exchangesBefore));
    if (!late || ofGroup.some(({ readers }) => readers.some(({ records }) => records > 0))) return [];
    const start = `${capital(named("group", late.group!))} started at the end of ${named("topic", late.named.topic)}`;
    const setting = change(late.readers[0]!.client, "auto.offset.reset");
    return `${start}, because it had no committed offset. To read the records that are already there, ${setting}.`;
  });
}

function hasStartedLate({ readers, commit, partition }: PartitionReading, exchangesBefore: number): boolean {
  const first = readers[0]?.runs[0];
  if (!first || !commit?.unset || first.exchange <= exchangesBefore) return false;
  return first.start > (partition.start ?? 0);
}

function hasCommittedAll(readings: readonly PartitionReading[]): boolean {
  const withRecords = readings.filter(({ partition }) => (partition.end.last ?? 0) > 0);
  const isAtEnd = ({ commit, readers, partition }: PartitionReading): boolean =>
    readers.length > 0 && commit?.reported?.offset === partition.end.last;
  return withRecords.length > 0 && withRecords.every(isAtEnd);
}
