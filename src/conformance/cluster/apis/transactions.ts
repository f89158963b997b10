import { errorCodes } from "../../../core/messages/index.ts";
import type { NodeCall } from "../call.ts";
import type { ProducerState, ScriptedCluster } from "../cluster.ts";
import type { Handlers } from "../handlers.ts";
import type { ScriptedLog } from "../partition-log.ts";

/** A producer as its request names it. */
interface Claim {
  producerId?: bigint | undefined;
  producerEpoch?: number | undefined;
}

const NO_PRODUCER = { producerId: -1n, producerEpoch: -1 };

/** Producer IDs and both transaction protocols. Markers are written at once. */
export const TRANSACTION_HANDLERS: Handlers<"InitProducerId" | "AddPartitionsToTxn" | "EndTxn"> = {
  InitProducerId(cluster, { transactionalId, ...claim }, call) {
    const known = cluster.producers.get(transactionalId ?? "");
    const hasClaim = known && (claim.producerId ?? -1n) >= 0n;
    const isRetry = hasClaim && claim.producerEpoch === known.previousEpoch;
    const errorCode = transactionalId
      ? cluster.checkCoordinator(call) || (hasClaim && !isRetry ? checkProducer(known, claim, call.version >= 4) : 0)
      : cluster.script.takeError(call);
    if (errorCode) return { errorCode, ...NO_PRODUCER };
    const producer: ProducerState = known ?? {
      producerId: cluster.nextProducerId++,
      producerEpoch: -1,
      partitions: new Set(),
      lastEnd: undefined,
    };
    if (transactionalId) cluster.producers.set(transactionalId, producer);
    if (!isRetry) startNewEpoch(producer);
    if (hasClaim) producer.previousEpoch = claim.producerEpoch;
    call.addLine(undefined, "", 0, `producer ${producer.producerId}/${producer.producerEpoch}`);
    return { ...producer };
  },

  AddPartitionsToTxn(cluster, request, call) {
    const producer = cluster.producers.get(request.v3AndBelowTransactionalId!);
    const claim = { producerId: request.v3AndBelowProducerId, producerEpoch: request.v3AndBelowProducerEpoch };
    const refusal = cluster.checkCoordinator(call) || checkProducer(producer, claim, call.version >= 2);
    const resultsByTopicV3AndBelow = request.v3AndBelowTopics!.map(({ name, partitions }) => ({
      name,
      resultsByPartition: partitions.map((partitionIndex) => {
        const { partition, errorCode } = cluster.findPartition({ name }, partitionIndex);
        if (partition && !refusal) producer!.partitions.add(partition);
        call.addLine(partition?.name, "", errorCode || refusal);
        return { partitionIndex, partitionErrorCode: errorCode || refusal };
      }),
    }));
    return { resultsByTopicV3AndBelow };
  },

  EndTxn(cluster, { transactionalId, committed, ...claim }, call) {
    const producer = cluster.producers.get(transactionalId);
    const errorCode = cluster.checkCoordinator(call) || endTransaction(producer, claim, committed, call.version);
    call.addLine(undefined, `${committed ? "commit" : "abort"} in epoch ${claim.producerEpoch}`, errorCode);
    return errorCode ? { errorCode, ...NO_PRODUCER } : { ...producer };
  },
};

/** Aborts a producer's open transaction, and fences its epoch. */
export function startNewEpoch(producer: ProducerState): void {
  producer.producerEpoch++;
  producer.lastEnd = undefined;
  producer.previousEpoch = undefined;
  writeMarkers(producer, false);
}

/** Returns the error for a transactional batch. From Produce v12, the batch itself adds its partition. @source KIP-890 */
export function joinTransaction(
  cluster: ScriptedCluster,
  transactionalId: string | null | undefined,
  claim: Claim,
  partition: ScriptedLog,
  { version }: NodeCall,
): number {
  if (!transactionalId) return errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
  const producer = cluster.producers.get(transactionalId);
  const errorCode = checkProducer(producer, claim, false);
  if (errorCode) return errorCode;
  if (version >= 12) producer!.partitions.add(partition);
  if (producer!.partitions.has(partition)) return 0;
  return version >= 11 ? errorCodes.TRANSACTION_ABORTABLE : errorCodes.INVALID_TXN_STATE;
}

/** @param knowsFenced whether the request's version has PRODUCER_FENCED */
function checkProducer(producer: ProducerState | undefined, claim: Claim, knowsFenced: boolean): number {
  if (!producer || producer.producerId !== claim.producerId) return errorCodes.INVALID_PRODUCER_ID_MAPPING;
  if (producer.producerEpoch === claim.producerEpoch) return 0;
  return knowsFenced ? errorCodes.PRODUCER_FENCED : errorCodes.INVALID_PRODUCER_EPOCH;
}

/** @source Kafka 4.3.1, `TransactionCoordinator.endTransaction` */
function endTransaction(
  producer: ProducerState | undefined,
  claim: Claim,
  committed: boolean,
  version: number,
): number {
  if (!producer) return errorCodes.INVALID_PRODUCER_ID_MAPPING;
  const { lastEnd, partitions, producerEpoch } = producer;
  const isRetry = partitions.size === 0 && lastEnd && lastEnd.producerEpoch === claim.producerEpoch;
  if (isRetry) return lastEnd.committed === committed ? 0 : errorCodes.INVALID_TXN_STATE;
  const errorCode = checkProducer(producer, claim, version >= 2);
  if (errorCode) return errorCode;
  const raisesEpoch = version >= 5;
  if (partitions.size === 0 && (committed || !raisesEpoch)) return errorCodes.INVALID_TXN_STATE;
  producer.lastEnd = { producerEpoch, committed };
  if (raisesEpoch) producer.producerEpoch++;
  writeMarkers(producer, committed);
  return 0;
}

function writeMarkers({ producerId, producerEpoch, partitions }: ProducerState, isCommit: boolean): void {
  for (const partition of partitions) partition.appendMarker(producerId, producerEpoch, isCommit);
  partitions.clear();
}
