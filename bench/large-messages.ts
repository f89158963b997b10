import type { StructValue } from "../src/core/layout/index.ts";

/** A message of so many partitions, as a cluster would have it: no more than fifty in a topic. */
export interface LargeMessage {
  name: string;
  version: number;
  make: (partitions: number) => StructValue;
}

function topics<T>(partitions: number, topic: (name: string, list: unknown[]) => T, one: (i: number) => unknown): T[] {
  return Array.from({ length: Math.ceil(partitions / 50) }, (_, t) => {
    const size = Math.min(50, partitions - t * 50);
    return topic(
      `topic-${t}`,
      Array.from({ length: size }, (_, i) => one(i)),
    );
  });
}

/** Messages that are mostly partitions. */
export const largeMessages: readonly LargeMessage[] = [
  {
    name: "MetadataResponse",
    version: 12,
    make: (partitions) =>
      ({
        topics: topics(
          partitions,
          (name, list) => ({ name, partitions: list }),
          (i) => ({ partitionIndex: i, leaderId: 1, leaderEpoch: 7, replicaNodes: [1, 2, 3], isrNodes: [1, 2, 3] }),
        ),
      }) as StructValue,
  },
  {
    name: "OffsetCommitRequest",
    version: 9,
    make: (partitions) =>
      ({
        groupId: "a-group",
        topics: topics(
          partitions,
          (name, list) => ({ name, partitions: list }),
          (i) => ({
            partitionIndex: i,
            committedOffset: 5_000_000_000n + BigInt(i),
            committedMetadata: "some metadata",
          }),
        ),
      }) as StructValue,
  },
  {
    name: "FetchResponse",
    version: 17,
    make: (partitions) =>
      ({
        responses: topics(
          partitions,
          (_name, list) => ({ partitions: list }),
          (i) => ({ partitionIndex: i, highWatermark: 5_000_000_000n, logStartOffset: 0n, records: new Uint8Array(0) }),
        ),
      }) as StructValue,
  },
];
