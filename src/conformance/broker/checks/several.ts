/** Builds requests with several entries, of which the one in the middle is bad. @module */

import type { Body, BrokerCheck, RequestTo, SeriesState } from "../model/check.ts";
import * as to from "./bodies.ts";
import { hasNoError } from "./responses.ts";
import * as shared from "./shared-steps.ts";

/** The same series, but about its second topic. */
export function secondOf(series: SeriesState): SeriesState {
  return { ...series, ...series.secondTopic };
}

/** Returns the second topic, one that doesn't exist, and the first. So they aren't sorted. */
export function listTopicNames(series: SeriesState): string[] {
  return [secondOf(series).name, series.missing, series.name];
}

/** Returns a neighbour that the series uses, one that it doesn't, and its own name. */
export function listNeighbours({ name, neighbours = [] }: SeriesState): string[] {
  return [...neighbours, name];
}

/**
 * Returns the topics of a request, under each API's field names. They have four partitions and two that don't exist.
 * @param describe returns more fields for the partition at a position from 0 to 5. Without it, partitions are numbers.
 */
export function listTopics(series: SeriesState, describe?: (position: number) => Body): Body[] {
  const topics: [SeriesState, number[]][] = [
    [secondOf(series), [0]],
    [to.missingOf(series), [0]],
    [series, [2, to.NO_PARTITION, 0, 1]],
  ];
  return topics.map(([{ name, topicId }, partitionIndexes], firstPosition) => {
    const partitions = partitionIndexes.map((index, offset) =>
      describe ? { index, partition: index, partitionIndex: index, ...describe(firstPosition + offset) } : index,
    );
    return { name, topic: name, topicId, partitions, partitionData: partitions, partitionIndexes };
  });
}

/** Like {@link listTopics}, but only with the partitions that exist. */
export function listValidTopics(series: SeriesState, describe?: (position: number) => Body): Body[] {
  return listTopics(series, describe)
    .filter(({ name }) => name !== series.missing)
    .map((topic) => {
      const exists = (_: unknown, index: number): boolean => topic.partitionIndexes[index] !== to.NO_PARTITION;
      const partitions = topic.partitions.filter(exists);
      return {
        ...topic,
        partitions,
        partitionData: partitions,
        partitionIndexes: topic.partitionIndexes.filter(exists),
      };
    });
}

/** A ListOffsets request for the partitions that exist. */
export function listOffsetsOfAll(series: SeriesState, timestamp: number): RequestTo<"ListOffsets"> {
  return to.listOffsets(series, timestamp, { topics: listValidTopics(series, () => ({ timestamp })) });
}

/** A Produce request with the same batch for each partition that exists. */
export function produceToAll(series: SeriesState, values: readonly string[]): RequestTo<"Produce"> {
  const records = to.batchOf(series, values);
  return to.produce(series, records, { topicData: listValidTopics(series, () => ({ records })) });
}

/** A Fetch request for partition 0 of each of these topics. */
export function fetchFromEach(topics: readonly SeriesState[], maxWaitMs?: number): RequestTo<"Fetch"> {
  const request = { ...to.fetchFrom(topics[0]!, 0), ...(maxWaitMs && { maxWaitMs }) };
  return { ...request, topics: topics.flatMap((topic) => to.fetchFrom(topic, 0).topics!) };
}

/** Waits for the second topic's leader. Otherwise, a write to both topics could be repeated after half of it is stored. */
export const awaitSecondTopic: BrokerCheck<"Fetch"> = {
  name: "second-is-empty",
  rule: "fetch-at-end",
  api: "Fetch",
  body: (series) => to.fetchFrom(secondOf(series), 0),
  stopsSeries: true,
  until: hasNoError,
  text: "A new topic has no records.",
};

// biome-ignore format: a table of checks
/** Gives the first topic three partitions on one leader. */
export const ADD_PARTITIONS: readonly BrokerCheck[] = [
  shared.findLeader,
  { ...shared.growTopic, body: (series) => to.growOnLeader(series, 2), growsTo: 3 },
  { name: "all-empty", rule: "latest-offset", api: "ListOffsets", stopsSeries: true, until: hasNoError,
    body: (series) => listOffsetsOfAll(series, to.LATEST),
    text: "The latest offset of each new partition is 0." },
];
