import type { Api } from "../../core/catalog/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import { apiKeys } from "../../core/messages/index.ts";
import { ACKNOWLEDGE_TYPES } from "../../traffic/dissect/index.ts";
import type { RuledRequest } from "./fault-plan.ts";
import type { Rule } from "./rule.ts";
import { chooserOf, entriesAt, topicOf } from "./split-entries.ts";

/** A released or renewed record isn't done, and a gap is no record. */
const FINAL_TYPES = [ACKNOWLEDGE_TYPES.indexOf("accept"), ACKNOWLEDGE_TYPES.indexOf("reject")];

/** A partition of a ShareFetch or ShareAcknowledge request. */
export interface SharePartition {
  topicId: string;
  partitionIndex: number;
  /** Its entry in the request. */
  entry: StructValue;
}

/** Whether the requests of an API belong to a share session. */
export function usesShareSession({ apiKey }: Pick<Api, "apiKey">): boolean {
  return apiKey === apiKeys.ShareFetch || apiKey === apiKeys.ShareAcknowledge;
}

/** Lists the partitions of a share request that a rule names. */
export function chosenPartitions(rule: Rule, { body, names }: RuledRequest): SharePartition[] {
  const choose = chooserOf(rule);
  const group = body.groupId as string;
  return entriesAt(body, "topics").flatMap((topic) =>
    entriesAt(topic, "partitions")
      .map((entry) => ({ topicId: topic.topicId as string, partitionIndex: entry.partitionIndex as number, entry }))
      .filter(({ partitionIndex }) => choose({ group, topic: topicOf(topic, names), partition: partitionIndex })),
  );
}

/** Whether a partition's acknowledgements accept or reject a record. That is a share consumer's commit. */
export function finishesRecords({ entry }: SharePartition): boolean {
  return entriesAt(entry, "acknowledgementBatches").some(({ acknowledgeTypes }) =>
    (acknowledgeTypes as number[]).some((type) => FINAL_TYPES.includes(type)),
  );
}

/** Returns a copy of a share message's topics, with changed entries for the given partitions. It adds those that are missing. */
export function withPartitions(
  topics: readonly StructValue[],
  places: readonly Omit<SharePartition, "entry">[],
  change: (entry: StructValue) => StructValue = (entry) => entry,
): StructValue[] {
  const byTopic = new Map<unknown, Map<unknown, StructValue>>();
  for (const topic of topics)
    for (const entry of entriesAt(topic, "partitions"))
      byTopic.getOrInsert(topic.topicId, new Map()).set(entry.partitionIndex, entry);
  for (const { topicId, partitionIndex } of places) {
    const partitions = byTopic.getOrInsert(topicId, new Map());
    partitions.set(partitionIndex, change(partitions.get(partitionIndex) ?? { partitionIndex }));
  }
  return Array.from(byTopic, ([id, partitions]) => ({ topicId: id as string, partitions: [...partitions.values()] }));
}
