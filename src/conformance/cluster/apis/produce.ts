import { sumOf } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { checkCompressedDeltas, readBatches } from "../../../core/records/index.ts";
import { counted } from "../../../core/text/index.ts";
import { faultsIn } from "../../../core/trace/index.ts";
import type { AnyRequest } from "../bodies.ts";
import type { NodeCall } from "../call.ts";
import type { ScriptedCluster } from "../cluster.ts";
import type { Handlers } from "../handlers.ts";
import { NO_LOG_ERRORS, type ScriptedBatch, type ScriptedLog } from "../partition-log.ts";
import { joinTransaction } from "./transactions.ts";

const MAX_INFLATED_BYTES = 1 << 20;
/** With these refusals, the log start offset is -1. @source Kafka 4.3.1, `ReplicaManager.appendToLocalLog` */
const ERRORS_WITHOUT_START = [
  ...NO_LOG_ERRORS,
  errorCodes.MESSAGE_TOO_LARGE,
  errorCodes.CORRUPT_MESSAGE,
  errorCodes.CONCURRENT_TRANSACTIONS,
];

/** Stores batches. */
export const PRODUCE_HANDLERS: Handlers<"Produce"> = {
  Produce(cluster, request, call) {
    if (request.topicData.some(({ partitionData }) => partitionData.some(({ records }) => records === null))) {
      call.delivery = "close";
      return {};
    }
    const responses = request.topicData.map((topic) => ({
      ...topic,
      partitionResponses: topic.partitionData.map(({ index, records }) => {
        const { partition, errorCode: missing } = cluster.findPartition(topic, index);
        if (!partition) {
          call.addLine(undefined, `partition ${index}`, missing);
          return { index, errorCode: missing, baseOffset: -1n };
        }
        const { errorCode, baseOffset } = write(cluster, partition, records!, request, call);
        const currentLeader = cluster.nameLeader(partition, errorCode);
        const logStartOffset =
          baseOffset < 0n && ERRORS_WITHOUT_START.includes(errorCode) ? -1n : partition.startOffset;
        return { index, errorCode, baseOffset, logStartOffset, currentLeader };
      }),
    }));
    const results = responses.flatMap(({ partitionResponses }) => partitionResponses);
    if (request.acks === 0) call.delivery = results.some(({ errorCode }) => errorCode) ? "close" : "none";
    return { responses, nodeEndpoints: cluster.listEndpoints(results) };
  },
};

function write(
  cluster: ScriptedCluster,
  partition: ScriptedLog,
  bytes: Uint8Array,
  { acks, transactionalId }: AnyRequest<"Produce">,
  call: NodeCall,
): { errorCode: number; baseOffset: bigint } {
  const batch = Math.abs(acks) > 1 ? errorCodes.INVALID_REQUIRED_ACKS : readOnlyBatch(bytes, call.version);
  if (typeof batch === "number") {
    call.addLine(partition.name, "", batch);
    return { errorCode: batch, baseOffset: -1n };
  }
  const original = partition.findOriginal(batch);
  const leaderError = partition.checkLeader(call.nodeId);
  const refusal =
    leaderError ||
    (batch.transactional
      ? joinTransaction(cluster, transactionalId, batch, partition, call)
      : cluster.script.takeError(call, partition.name)) ||
    (original ? 0 : partition.checkSequence(batch));
  const baseOffset = refusal ? -1n : (original?.baseOffset ?? partition.append(bytes));
  const errorCode = refusal || cluster.script.takeError(call, partition.name, "stored");
  const wasLeaderKnown = leaderError !== 0 && partition.announcedEpoch === partition.leaderEpoch;
  cluster.writes.push({
    partition,
    batch,
    errorCode,
    original,
    isAppended: !refusal && !original,
    call,
    wasLeaderKnown,
  });
  if (leaderError) cluster.misdirectedCount++;
  call.inflatedBytes += sumOf(batch.records, ({ sizeInBytes }) => sizeInBytes);
  const request = `${describeBatch(batch)}${errorCode && !refusal ? ` (stored at ${baseOffset})` : ""}`;
  call.addLine(partition.name, request, errorCode, `offset ${baseOffset}${original ? ", as a retry" : ""}`, {
    offsets: errorCode ? [] : [baseOffset],
  });
  return { errorCode, baseOffset };
}

/** Returns the batch, or an error code. */
function readOnlyBatch(bytes: Uint8Array, version: number): ScriptedBatch | number {
  const { batches, nodes, error } = readBatches(bytes, 0, bytes.length, { maxInflatedBytes: MAX_INFLATED_BYTES });
  for (const node of nodes) checkCompressedDeltas(node);
  const batch = { ...batches[0], bytes } as ScriptedBatch;
  if (batch.valid === false) return errorCodes.CORRUPT_MESSAGE;
  if (batch.compression === "zstd" && version < 7) return errorCodes.UNSUPPORTED_COMPRESSION_TYPE;
  const hasFlaw = nodes.some((node) => faultsIn(node).some(({ finding }) => finding.code === "error"));
  const isWhole = !error && !hasFlaw && batch.sizeInBytes === bytes.length && batch.magic === 2 && !batch.control;
  const hasRightOffsets = isWhole && batch.baseOffset === 0n && batch.nextOffset === BigInt(batch.records.length);
  const hasSequence = batch.producerId < 0n || batch.baseSequence >= 0;
  return hasRightOffsets && hasSequence && batch.records.length > 0 ? batch : errorCodes.INVALID_RECORD;
}

function describeBatch({ records, producerId, producerEpoch, baseSequence }: ScriptedBatch): string {
  const size = counted(records.length, "record");
  return producerId < 0n ? size : `${size}, producer ${producerId}/${producerEpoch}, sequence ${baseSequence}`;
}
