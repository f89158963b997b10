// The APIs that the stored broker has, and the scripted cluster lacks.
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { fitToVersion } from "../../../../src/conformance/cluster/bodies.ts";
import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { type DecodedFrame, encodeFrame } from "../../../../src/core/protocol/index.ts";
import type { StoredCluster } from "./stored-cluster.ts";

export interface AddedApi {
  maxVersion: number;
  handle(cluster: StoredCluster, request: Body, version: number): Body;
}

const ADDED_APIS: Record<string, AddedApi> = {
  CreatePartitions: { maxVersion: 3, handle: createPartitions },
  DeleteTopics: { maxVersion: 5, handle: deleteTopics },
  DeleteRecords: { maxVersion: 2, handle: deleteRecords },
  AddOffsetsToTxn: { maxVersion: 3, handle: addOffsets },
  TxnOffsetCommit: { maxVersion: 3, handle: commitInTransaction },
};

/** Adds these APIs to the ApiVersions response, and their pending commits to the OffsetFetch response. */
export function offerAddedApis(cluster: StoredCluster, moreApis: Record<string, AddedApi> = {}): void {
  const offers = Object.entries({ ...ADDED_APIS, ...moreApis }).map(([name, { maxVersion }]) => ({
    apiKey: defaultCatalog().api(name).apiKey,
    minVersion: 0,
    maxVersion,
  }));
  cluster.script.after(
    "ApiVersions",
    "each",
    (response: Body) => response.errorCode || response.apiKeys.push(...offers),
  );
  cluster.script.after("OffsetFetch", "each", (response: Body, { decoded }) => {
    if (decoded!.body.requireStable)
      for (const group of response.groups ?? [response]) hideUnstableOffsets(cluster, group);
  });
}

/** Returns the response, or undefined if the request isn't a valid one of these APIs. */
export function respondToAddedApi(
  cluster: StoredCluster,
  request: DecodedFrame,
  moreApis: Record<string, AddedApi> = {},
): Uint8Array | undefined {
  const { api, version } = request;
  const added = ADDED_APIS[api.name] ?? moreApis[api.name];
  if (!added || version > added.maxVersion || request.error) return undefined;
  const { struct } = defaultCatalog().bodyLayout(api, "response", version);
  const body = fitToVersion(struct, added.handle(cluster, request.body, version), false);
  const header = { correlationId: request.header.correlationId! };
  return encodeFrame(defaultCatalog(), { api, direction: "response", version, header, body });
}

function createPartitions(cluster: StoredCluster, { topics, validateOnly }: Body): Body {
  const results = topics.map(({ name, count }: Body) => {
    const topic = cluster.topics.get(name);
    if (!topic) return { name, errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION };
    if (count <= topic.partitions.length) return { name, errorCode: errorCodes.INVALID_PARTITIONS };
    if (!validateOnly) cluster.change({ kind: "topic-growth", name, partitionCount: count });
    return { name };
  });
  return { results };
}

function deleteTopics(cluster: StoredCluster, { topicNames }: Body): Body {
  const responses = topicNames.map((name: string) => {
    if (!cluster.topics.has(name)) return { name, errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION };
    cluster.change({ kind: "topic-deletion", name });
    return { name };
  });
  return { responses };
}

function deleteRecords(cluster: StoredCluster, request: Body): Body {
  return mapPartitions(request, (name, { partitionIndex, offset }) => {
    const { partition, errorCode } = cluster.findPartition({ name }, partitionIndex);
    if (!partition || offset < -1n || offset > partition.endOffset)
      return { lowWatermark: -1n, errorCode: errorCode || errorCodes.OFFSET_OUT_OF_RANGE };
    const startOffset = offset === -1n ? partition.endOffset : offset;
    if (startOffset > partition.startOffset)
      cluster.change({ kind: "log-start", partition: partition.name, startOffset });
    return { lowWatermark: partition.startOffset };
  });
}

function addOffsets(cluster: StoredCluster, request: Body, version: number): Body {
  const errorCode = checkProducer(
    cluster,
    request,
    errorCodes[version >= 2 ? "PRODUCER_FENCED" : "INVALID_PRODUCER_EPOCH"],
  );
  if (errorCode) return { errorCode };
  cluster.producers.get(request.transactionalId)!.partitions.add(cluster.offsetsLog);
  cluster.noteProducer(request.transactionalId);
  return {};
}

function commitInTransaction(cluster: StoredCluster, request: Body): Body {
  const { transactionalId, producerId, groupId } = request;
  const isAdded = cluster.producers.get(transactionalId)?.partitions.has(cluster.offsetsLog);
  const refusal =
    checkProducer(cluster, request, errorCodes.INVALID_PRODUCER_EPOCH) || (isAdded ? 0 : errorCodes.INVALID_TXN_STATE);
  return mapPartitions(
    request,
    (name, { partitionIndex, committedMetadata, committedOffset, committedLeaderEpoch }) => {
      const { partition, errorCode } = cluster.findPartition({ name }, partitionIndex);
      const commit = { committedOffset, committedLeaderEpoch, metadata: committedMetadata ?? "" };
      if (partition && !refusal)
        cluster.change({ kind: "commit", partition: partition.name, groupId, commit, producerId });
      return { errorCode: errorCode || refusal };
    },
  );
}

function hideUnstableOffsets({ pendingCommits }: StoredCluster, { groupId, topics = [] }: Body): void {
  const unstable = [...pendingCommits]
    .filter((pending) => pending.groupId === groupId)
    .map(({ partition }) => partition);
  for (const topic of topics)
    topic.partitions = topic.partitions.map(({ partitionIndex, ...commit }: Body) =>
      unstable.includes(`${topic.name}-${partitionIndex}`)
        ? { partitionIndex, committedOffset: -1n, errorCode: errorCodes.UNSTABLE_OFFSET_COMMIT }
        : { partitionIndex, ...commit },
    );
}

function checkProducer(cluster: StoredCluster, request: Body, fencedCode: number): number {
  const producer = cluster.producers.get(request.transactionalId);
  if (!producer || producer.producerId !== request.producerId) return errorCodes.INVALID_PRODUCER_ID_MAPPING;
  return producer.producerEpoch === request.producerEpoch ? 0 : fencedCode;
}

function mapPartitions({ topics }: Body, handle: (topic: string, partition: Body) => Body): Body {
  return {
    topics: topics.map(({ name, partitions }: Body) => ({
      name,
      partitions: partitions.map((partition: Body) => ({ ...partition, ...handle(name, partition) })),
    })),
  };
}
