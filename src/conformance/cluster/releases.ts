import type { ClusterTraits } from "./cluster.ts";

/**
 * Before 4.0, every API began at v0. The cluster lacks the versions that need message sets (Produce and Fetch),
 * a log's segments (ListOffsets v0) or ZooKeeper (OffsetCommit and OffsetFetch v0).
 */
const BEFORE_4_0 = { transactionVersion: 0, minVersions: { OffsetCommit: 1, OffsetForLeaderEpoch: 0 } } as const;

/** The releases of Kafka that a case can ask for. The numbers are fixed, so that a newer catalogue doesn't change a check. */
export const RELEASES: Readonly<Record<string, ClusterTraits>> = {
  "4.4": { namesLeaders: true, transactionVersion: 2 },
  "3.9": {
    ...BEFORE_4_0,
    namesLeaders: true,
    maxVersions: {
      Produce: 11,
      Fetch: 17,
      ListOffsets: 9,
      Metadata: 12,
      OffsetCommit: 9,
      OffsetFetch: 9,
      ApiVersions: 4,
      EndTxn: 4,
      // It was a preview, and off by default.
      ConsumerGroupHeartbeat: -1,
    },
  },
  "2.8": {
    ...BEFORE_4_0,
    maxVersions: {
      Produce: 9,
      Fetch: 12,
      ListOffsets: 6,
      Metadata: 11,
      OffsetCommit: 8,
      OffsetFetch: 7,
      FindCoordinator: 3,
      JoinGroup: 7,
      LeaveGroup: 4,
      ApiVersions: 3,
      InitProducerId: 4,
      EndTxn: 3,
      ConsumerGroupHeartbeat: -1,
    },
  },
  "2.3": {
    ...BEFORE_4_0,
    maxVersions: {
      Produce: 7,
      Fetch: 11,
      ListOffsets: 5,
      Metadata: 8,
      OffsetCommit: 7,
      OffsetFetch: 5,
      FindCoordinator: 2,
      JoinGroup: 5,
      Heartbeat: 3,
      LeaveGroup: 2,
      SyncGroup: 3,
      ApiVersions: 2,
      InitProducerId: 1,
      OffsetForLeaderEpoch: 3,
      AddPartitionsToTxn: 1,
      EndTxn: 1,
      SaslAuthenticate: 1,
      ConsumerGroupHeartbeat: -1,
    },
  },
};

/** Whether a cluster is newer than one of the releases. Each has a newer Metadata version than the one before. */
export function isLaterThan(release: string, { maxVersions }: ClusterTraits): boolean {
  return (maxVersions?.Metadata ?? Infinity) > RELEASES[release]!.maxVersions!.Metadata!;
}
