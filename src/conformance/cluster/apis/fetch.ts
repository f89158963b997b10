import { setTimeout as sleep } from "node:timers/promises";
import { groupsOf, sumOf } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import type { AnyResponse } from "../bodies.ts";
import type { NodeCall } from "../call.ts";
import type { ScriptedCluster } from "../cluster.ts";
import type { SessionPartition } from "../fetch-sessions.ts";
import type { Handlers } from "../handlers.ts";
import type { ScriptedBatch, ScriptedLog } from "../partition-log.ts";
import { checkReplica, findReadReplica } from "../read-replicas.ts";
import { holdUntil } from "./wait.ts";

type PartitionData = NonNullable<NonNullable<AnyResponse<"Fetch">["responses"]>[number]["partitions"]>[number];

/** The limit for the records of one response, and how many bytes it already has. */
interface ResponseSpace {
  maxBytes: number;
  usedBytes: number;
}

/** A longer wait would only delay the requests after it. */
const MAX_WAIT_MS = 500;
/** Slows a client that fetches in a loop. */
const LATENCY_MS = 20;

/** Reads batches. */
export const FETCH_HANDLERS: Handlers<"Fetch"> = {
  async Fetch(cluster, request, call) {
    const { errorCode, sessionId, partitions } = cluster.fetchSessions.update(request, call.nodeId);
    await sleep(LATENCY_MS);
    if (errorCode) return { errorCode };
    const isCommitted = request.isolationLevel === 1;
    const countReadyBytes = (fetched: SessionPartition): number => {
      const { partition, errorCode, readReplica } = locate(cluster, fetched, call);
      if (errorCode || readReplica !== undefined) return Infinity;
      return sumOf(listUnread(partition!, fetched, isCommitted, call.nodeId), ({ bytes }) => bytes.length);
    };
    const minBytes = Math.max(1, request.minBytes);
    await holdUntil(
      call,
      Math.min(request.maxWaitMs, MAX_WAIT_MS),
      () => sumOf(partitions, countReadyBytes) >= minBytes,
    );
    const space = { maxBytes: request.maxBytes ?? Infinity, usedBytes: 0 };
    const results = partitions
      .map((fetched) => ({ fetched, data: readPartition(cluster, fetched, isCommitted, space, call) }))
      .filter(({ fetched, data }) => rememberState(fetched, data));
    const byTopic = groupsOf(results, ({ fetched: { reference } }) => reference.topic ?? reference.topicId);
    return {
      sessionId,
      responses: byTopic.map((group) => ({ ...group[0].fetched.reference, partitions: group.map(({ data }) => data) })),
      nodeEndpoints: cluster.listEndpoints(results.map(({ data }) => data)),
    };
  },
};

/** Finds a partition, and says why the node doesn't read it: an error, or a follower that the consumer should ask. */
function locate(
  cluster: ScriptedCluster,
  fetched: SessionPartition,
  { nodeId, validationError, decoded }: NodeCall,
): ReturnType<ScriptedCluster["findPartition"]> & { readReplica?: number } {
  const { partition, errorCode } = cluster.findPartition(fetched.reference, fetched.partition);
  if (!partition) return { partition, errorCode };
  const { fetchOffset, currentLeaderEpoch, lastFetchedEpoch = -1 } = fetched;
  const rackId = String(decoded!.body.rackId ?? "");
  const refusal =
    validationError ||
    (rackId ? checkReplica(partition, nodeId, currentLeaderEpoch) : partition.checkLeader(nodeId, currentLeaderEpoch));
  if (refusal) return { partition, errorCode: refusal };
  const readReplica =
    nodeId === partition.leader ? findReadReplica(cluster, partition, rackId, fetchOffset) : undefined;
  if (readReplica !== undefined) return { partition, errorCode: 0, readReplica };
  // With a known epoch, an offset after the end gets a DivergingEpoch instead.
  const isAhead =
    lastFetchedEpoch < 0
      ? fetchOffset > partition.getOffsetsAt(nodeId).endOffset
      : lastFetchedEpoch > partition.leaderEpoch;
  const isInRange = fetchOffset >= partition.startOffset && !isAhead;
  return { partition, errorCode: isInRange ? 0 : errorCodes.OFFSET_OUT_OF_RANGE };
}

function lowerOf(first: bigint, second: bigint): bigint {
  return first < second ? first : second;
}

function listUnread(
  partition: ScriptedLog,
  { fetchOffset }: SessionPartition,
  isCommitted: boolean,
  nodeId: number,
): ScriptedBatch[] {
  const { highWatermark } = partition.getOffsetsAt(nodeId);
  const end = isCommitted ? lowerOf(partition.stableOffset, highWatermark) : highWatermark;
  return partition.batches.filter(({ lastOffset }) => lastOffset >= fetchOffset && lastOffset < end);
}

function readPartition(
  cluster: ScriptedCluster,
  fetched: SessionPartition,
  isCommitted: boolean,
  space: ResponseSpace,
  call: NodeCall,
): PartitionData {
  const { fetchOffset, lastFetchedEpoch = -1 } = fetched;
  const { partition, errorCode: refusal, readReplica } = locate(cluster, fetched, call);
  const errorCode = refusal || cluster.script.takeError(call, partition!.name);
  const empty = { partitionIndex: fetched.partition, abortedTransactions: null, records: new Uint8Array() };
  if (errorCode || !partition) {
    call.addLine(partition?.name, `from ${fetchOffset}`, errorCode, "", { offsets: [fetchOffset] });
    return {
      ...empty,
      errorCode,
      highWatermark: -1n,
      // Kafka leaves the field out before v16, because those versions can't add the leader's address.
      currentLeader: partition && call.version >= 16 ? cluster.nameLeader(partition, errorCode) : undefined,
    };
  }
  const replica = partition.getOffsetsAt(call.nodeId);
  const offsets = {
    highWatermark: replica.highWatermark,
    lastStableOffset: lowerOf(partition.stableOffset, replica.highWatermark),
    logStartOffset: partition.startOffset,
  };
  if (readReplica !== undefined) {
    call.addLine(partition.name, `from ${fetchOffset}`, 0, `read from node ${readReplica}`, { offsets: [fetchOffset] });
    return { ...empty, ...offsets, preferredReadReplica: readReplica };
  }
  const endOffset = lowerOf(partition.findEpochEnd(lastFetchedEpoch).endOffset, replica.endOffset);
  if (endOffset >= 0n && endOffset < fetchOffset)
    return { ...empty, ...offsets, divergingEpoch: { epoch: lastFetchedEpoch, endOffset } };
  const unread = listUnread(partition, fetched, isCommitted, call.nodeId);
  const { fetchLimit } = cluster.options;
  const batches = takeBatches(unread.slice(0, fetchLimit?.batches), fetched.partitionMaxBytes, space);
  partition.firstFetchSize ??= fetched.partitionMaxBytes;
  const extraBytes = fetched.partitionMaxBytes > partition.firstFetchSize ? 0 : (fetchLimit?.extraBytes ?? 0);
  const tail = unread[batches.length]?.bytes.subarray(0, batches.length > 0 ? extraBytes : 0) ?? new Uint8Array();
  const records = Buffer.concat([...batches.map(({ bytes }) => bytes), tail]);
  const lastOffset = batches.at(-1)?.lastOffset ?? -1n;
  const aborted = partition.aborted.filter(
    (range) => range.lastOffset >= fetchOffset && range.firstOffset <= lastOffset,
  );
  const abortedText =
    isCommitted && aborted.length > 0
      ? `; aborted from ${aborted.map(({ firstOffset }) => firstOffset).join(", ")}`
      : "";
  if (batches.length > 0) {
    if (fetchOffset <= (partition.lastSentOffsets.get(call.connection) ?? -1n))
      partition.refetchedOffset ??= fetchOffset;
    partition.lastSentOffsets.set(call.connection, lastOffset);
    call.givenOffsets.push({ kind: "records", partition: partition.name, offset: fetchOffset, lastOffset });
    call.addLine(
      partition.name,
      `from ${fetchOffset}`,
      0,
      `${batches.length > 1 ? "batches" : "batch"} ${batches.map(describeBatch).join(", ")}${abortedText}`,
      { offsets: [fetchOffset], batches },
    );
  } else if (unread.length === 0) partition.idleFetchCount++;
  return { ...empty, ...offsets, abortedTransactions: isCommitted ? aborted : null, records };
}

/** Takes the batches that fit. The first one of a response always does. */
function takeBatches(unread: ScriptedBatch[], partitionMaxBytes: number, space: ResponseSpace): ScriptedBatch[] {
  const end = Math.min(space.maxBytes, space.usedBytes + partitionMaxBytes);
  const batches: ScriptedBatch[] = [];
  for (const batch of unread) {
    if (space.usedBytes > 0 && space.usedBytes + batch.bytes.length > end) break;
    space.usedBytes += batch.bytes.length;
    batches.push(batch);
  }
  return batches;
}

/** Returns whether the response needs the partition. A session leaves out those without news. */
function rememberState(
  fetched: SessionPartition,
  { errorCode, highWatermark, records, divergingEpoch, preferredReadReplica }: PartitionData,
): boolean {
  const hasChanged = fetched.knownState !== String(highWatermark);
  fetched.knownState = String(highWatermark);
  return hasChanged || preferredReadReplica !== undefined || Boolean(errorCode || records?.length || divergingEpoch);
}

function describeBatch({ baseOffset, lastOffset, records, control, magic, timestampType }: ScriptedBatch): string {
  const traits = [
    records.length === 0 && "empty",
    control && "control",
    magic < 2 && `magic ${magic}`,
    timestampType === "LogAppendTime" && "append time",
  ].filter(Boolean);
  const offsets = baseOffset === lastOffset ? `${baseOffset}` : `${baseOffset}-${lastOffset}`;
  return traits.length > 0 ? `${offsets} (${traits.join(" ")})` : offsets;
}
