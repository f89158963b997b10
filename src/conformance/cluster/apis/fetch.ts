import { setTimeout as sleep } from "node:timers/promises";
import { groupsOf } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import type { AnyResponse } from "../bodies.ts";
import type { NodeCall } from "../call.ts";
import type { ScriptedCluster } from "../cluster.ts";
import type { SessionPartition } from "../fetch-sessions.ts";
import type { Handlers } from "../handlers.ts";
import type { ScriptedBatch, ScriptedLog } from "../partition-log.ts";
import { holdUntil } from "./wait.ts";

type PartitionData = NonNullable<NonNullable<AnyResponse<"Fetch">["responses"]>[number]["partitions"]>[number];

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
    const hasNews = (fetched: SessionPartition): boolean => {
      const { partition, errorCode } = locate(cluster, fetched, call);
      return errorCode !== 0 || listUnread(partition!, fetched, isCommitted).length > 0;
    };
    await holdUntil(call, Math.min(request.maxWaitMs, MAX_WAIT_MS), () => partitions.some(hasNews));
    const results = partitions
      .map((fetched) => ({ fetched, data: readPartition(cluster, fetched, isCommitted, call) }))
      .filter(({ fetched, data }) => rememberState(fetched, data));
    const byTopic = groupsOf(results, ({ fetched: { reference } }) => reference.topic ?? reference.topicId);
    return {
      sessionId,
      responses: byTopic.map((group) => ({ ...group[0].fetched.reference, partitions: group.map(({ data }) => data) })),
      nodeEndpoints: cluster.listEndpoints(results.map(({ data }) => data)),
    };
  },
};

function locate(
  cluster: ScriptedCluster,
  fetched: SessionPartition,
  { nodeId }: NodeCall,
): ReturnType<ScriptedCluster["findPartition"]> {
  const { partition, errorCode } = cluster.findPartition(fetched.reference, fetched.partition);
  if (!partition) return { partition, errorCode };
  const { fetchOffset, lastFetchedEpoch = -1 } = fetched;
  // With a known epoch, an offset after the end gets a DivergingEpoch instead.
  const isAhead = lastFetchedEpoch < 0 ? fetchOffset > partition.endOffset : lastFetchedEpoch > partition.leaderEpoch;
  const isInRange = fetchOffset >= partition.startOffset && !isAhead;
  const rangeError = isInRange ? 0 : errorCodes.OFFSET_OUT_OF_RANGE;
  return { partition, errorCode: partition.checkLeader(nodeId, fetched.currentLeaderEpoch) || rangeError };
}

function listUnread(partition: ScriptedLog, { fetchOffset }: SessionPartition, isCommitted: boolean): ScriptedBatch[] {
  const end = isCommitted ? partition.stableOffset : partition.endOffset;
  return partition.batches.filter(({ lastOffset }) => lastOffset >= fetchOffset && lastOffset < end);
}

function readPartition(
  cluster: ScriptedCluster,
  fetched: SessionPartition,
  isCommitted: boolean,
  call: NodeCall,
): PartitionData {
  const { fetchOffset, lastFetchedEpoch = -1 } = fetched;
  const { partition, errorCode: refusal } = locate(cluster, fetched, call);
  const errorCode = refusal || cluster.script.takeError(call, partition!.name);
  const empty = { partitionIndex: fetched.partition, abortedTransactions: null, records: new Uint8Array() };
  if (errorCode || !partition) {
    call.addLine(partition?.name, `from ${fetchOffset}`, errorCode);
    return {
      ...empty,
      errorCode,
      highWatermark: -1n,
      currentLeader: partition && cluster.nameLeader(partition, errorCode),
    };
  }
  const offsets = {
    highWatermark: partition.endOffset,
    lastStableOffset: partition.stableOffset,
    logStartOffset: partition.startOffset,
  };
  const { endOffset } = partition.findEpochEnd(lastFetchedEpoch);
  if (endOffset >= 0n && endOffset < fetchOffset)
    return { ...empty, ...offsets, divergingEpoch: { epoch: lastFetchedEpoch, endOffset } };
  const { batches, records } = limitBatches(
    cluster,
    listUnread(partition, fetched, isCommitted),
    fetched.partitionMaxBytes,
  );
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
    call.addLine(
      partition.name,
      `from ${fetchOffset}`,
      0,
      `${batches.length > 1 ? "batches" : "batch"} ${batches.map(describeBatch).join(", ")}${abortedText}`,
    );
  } else partition.idleFetchCount++;
  return { ...empty, ...offsets, abortedTransactions: isCommitted ? aborted : null, records };
}

/** The first batch is always whole, and the last one may not be. */
function limitBatches(
  { options }: ScriptedCluster,
  unread: ScriptedBatch[],
  maxBytes: number,
): { batches: ScriptedBatch[]; records: Uint8Array } {
  let size = 0;
  const batches = unread.slice(0, options.fetchLimit?.batches).filter(({ bytes }, i) => {
    size += bytes.length;
    return i === 0 || size <= maxBytes;
  });
  const tail = unread[batches.length]?.bytes.subarray(0, options.fetchLimit?.extraBytes ?? 0) ?? new Uint8Array();
  return { batches, records: Buffer.concat([...batches.map(({ bytes }) => bytes), tail]) };
}

/** Returns whether the response needs the partition. A session leaves out those without news. */
function rememberState(
  fetched: SessionPartition,
  { errorCode, highWatermark, records, divergingEpoch }: PartitionData,
): boolean {
  const hasChanged = fetched.knownState !== String(highWatermark);
  fetched.knownState = String(highWatermark);
  return hasChanged || Boolean(errorCode || records?.length || divergingEpoch);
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
