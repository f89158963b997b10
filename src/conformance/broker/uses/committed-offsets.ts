// Commits and fetches the offset of one partition.
import { findPartition } from "../imitation/fetcher.ts";
import type { CallResult, ImitatedClient } from "../imitation/imitated-client.ts";
import { chooseVersion } from "../imitation/versions.ts";
import type { Body } from "../model/check.ts";
import { needsTopicId } from "../model/request-frame.ts";

const FIRST_METADATA_BY_ID = 12;

/** Returns the `topics` of OffsetCommit or TxnOffsetCommit. */
export function describeCommit(
  client: ImitatedClient,
  partitionIndex: number,
  committedOffset: bigint,
  committedLeaderEpoch = -1,
): Body[] {
  const { name, topicId, profile, memberId } = client;
  const committedMetadata = { empty: "", null: null, "member ID": memberId || null }[profile.committedMetadata];
  return [
    { name, topicId, partitions: [{ partitionIndex, committedOffset, committedLeaderEpoch, committedMetadata }] },
  ];
}

/** Returns a partition's offset in an OffsetFetch response. */
export function readCommittedOffset(client: ImitatedClient, result: CallResult, index: number): bigint {
  const { groups } = result.body;
  const entry = groups ? groups.find(({ groupId }: Body) => groupId === client.name) : result.body;
  return findPartition(client, result, entry?.topics, index).committedOffset;
}

/**
 * Fetches the group's offset of partition 0 until it is the expected one. An admin client asks for all topics.
 * @param occasion follows "after"
 */
export function awaitCommittedOffset(client: ImitatedClient, expected: bigint, occasion: string): Promise<void> {
  const { name, topicId, role } = client;
  const topics = role === "admin" ? null : [{ name, topicId, partitionIndexes: [0] }];
  if (!topics) client.requireVersion("OffsetFetch", 2, "fetch all offsets of a group");
  const request = { groupId: name, topics, groups: [{ groupId: name, topics }], requireStable: role !== "admin" };
  return client.persist(async () => {
    const result = await client.call(await client.findCoordinator("group"), "OffsetFetch", request);
    // This response only has the topics' IDs, so the client looks up their names.
    if (
      !topics &&
      chooseVersion(client.profile, client.stage.links.advertised, "Metadata") >= FIRST_METADATA_BY_ID &&
      needsTopicId("OffsetFetch", result.call.version)
    )
      await client.call(client.bootstrap, "Metadata", {
        topics: [{ name: null, topicId }],
        allowAutoTopicCreation: false,
      });
    // Some libraries read a missing partition as "no commit", which is a wrong result here.
    const lacks: CallResult["lacks"] = (field, what) => result.stops(field, `lacks ${what}`, "later");
    const offset = readCommittedOffset(client, { ...result, lacks }, 0);
    if (offset !== expected)
      throw result.stops(
        "committedOffset",
        `returns offset ${offset} instead of ${expected} after ${occasion}`,
        "later",
      );
  });
}
