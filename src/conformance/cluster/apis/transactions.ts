import { errorCodes } from "../../../core/messages/index.ts";
import type { NodeCall } from "../call.ts";
import type { ProducerState, ScriptedCluster } from "../cluster.ts";
import type { Handlers } from "../handlers.ts";
import type { ScriptedBatch, ScriptedLog } from "../partition-log.ts";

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
    const errorCode = transactionalId
      ? cluster.checkCoordinator(call, "transaction") || (known ? renewEpoch(known, claim, call.version) : 0)
      : call.validationError || cluster.script.takeError(call);
    if (errorCode) return { errorCode, ...NO_PRODUCER };
    const producer: ProducerState = known ?? {
      producerId: cluster.nextProducerId++,
      producerEpoch: 0,
      partitions: new Set(),
      lastEnd: undefined,
    };
    if (transactionalId) cluster.producers.set(transactionalId, producer);
    call.addLine(undefined, "", 0, `producer ${producer.producerId}/${producer.producerEpoch}`);
    return { ...producer };
  },

  AddPartitionsToTxn(cluster, request, call) {
    const producer = cluster.producers.get(request.v3AndBelowTransactionalId!);
    const claim = { producerId: request.v3AndBelowProducerId, producerEpoch: request.v3AndBelowProducerEpoch };
    const hasUnknownPartition = request.v3AndBelowTopics!.some(({ name, partitions }) =>
      partitions.some((index) => cluster.findPartition({ name }, index).errorCode),
    );
    const refusal = hasUnknownPartition
      ? errorCodes.OPERATION_NOT_ATTEMPTED
      : cluster.checkCoordinator(call, "transaction") || checkProducer(producer, claim, call, call.version >= 2);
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
    const errorCode = cluster.checkCoordinator(call, "transaction") || endTransaction(producer, claim, committed, call);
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

/** Gives a known transactional ID its next epoch, or returns an error. @source Kafka 4.3.1, `TransactionCoordinator.prepareInitProducerIdTransit` */
function renewEpoch(producer: ProducerState, { producerId = -1n, producerEpoch }: Claim, version: number): number {
  const fenced = version >= 4 ? errorCodes.PRODUCER_FENCED : errorCodes.INVALID_PRODUCER_EPOCH;
  const hasClaim = producerId !== -1n;
  if (hasClaim && producerId !== producer.producerId) return fenced;
  if (producer.partitions.size > 0) {
    completeTransaction(producer, false, true);
    return errorCodes.CONCURRENT_TRANSACTIONS;
  }
  const isRetry = hasClaim && producerEpoch !== producer.producerEpoch;
  if (isRetry && producerEpoch !== producer.previousEpoch) return fenced;
  if (!isRetry) producer.producerEpoch++;
  producer.previousEpoch = hasClaim ? producerEpoch : undefined;
  producer.lastEnd = undefined;
  return 0;
}

/** Returns the error for a transactional batch. From Produce v12, the batch itself adds its partition. @source KIP-890 */
export function joinTransaction(
  cluster: ScriptedCluster,
  transactionalId: string | null | undefined,
  batch: ScriptedBatch,
  partition: ScriptedLog,
  call: NodeCall,
): number {
  const { version } = call;
  if (transactionalId === "")
    return call.refuseField({
      ruleId: "transactional-id",
      fact: "`transactionalId` is empty, but a batch is transactional",
      errorCode: errorCodes.INVALID_REQUEST,
    });
  if (!transactionalId) return errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
  partition.noteTry(batch, version >= 12);
  const producer = cluster.producers.get(transactionalId);
  const errorCode = checkProducer(producer, batch, call, false);
  if (errorCode) return errorCode;
  if (version >= 12) producer!.partitions.add(partition);
  if (producer!.partitions.has(partition)) return 0;
  return version >= 11 ? errorCodes.TRANSACTION_ABORTABLE : errorCodes.INVALID_TXN_STATE;
}

/** @param knowsFenced whether the request's version has PRODUCER_FENCED */
function checkProducer(
  producer: ProducerState | undefined,
  claim: Claim,
  call: NodeCall,
  knowsFenced: boolean,
): number {
  const fenced = knowsFenced ? errorCodes.PRODUCER_FENCED : errorCodes.INVALID_PRODUCER_EPOCH;
  const errorCode = errorCodes.INVALID_PRODUCER_ID_MAPPING;
  if (!producer) return errorCode;
  if (producer.producerId !== claim.producerId)
    return call.refuseField({
      ruleId: "producer-identity",
      fact: `\`producerId\` is ${claim.producerId} instead of ${producer.producerId}`,
      errorCode,
    });
  if (claim.producerEpoch! < 0 || claim.producerEpoch! > producer.producerEpoch)
    call.refuseField({
      ruleId: "producer-identity",
      fact: `\`producerEpoch\` is ${claim.producerEpoch}, which the coordinator hasn't given out`,
      errorCode: fenced,
    });
  return producer.producerEpoch === claim.producerEpoch ? 0 : fenced;
}

/** @source Kafka 4.3.1, `TransactionCoordinator.endTransaction` */
function endTransaction(producer: ProducerState | undefined, claim: Claim, committed: boolean, call: NodeCall): number {
  if (!producer) return errorCodes.INVALID_PRODUCER_ID_MAPPING;
  const { lastEnd, partitions, producerId, producerEpoch } = producer;
  const raisesEpoch = call.version >= 5;
  const isOfLastEnd = claim.producerId === producerId && claim.producerEpoch === producerEpoch - Number(raisesEpoch);
  if (partitions.size === 0 && lastEnd && isOfLastEnd)
    return lastEnd.committed === committed ? 0 : errorCodes.INVALID_TXN_STATE;
  const errorCode = checkProducer(producer, claim, call, call.version >= 2);
  if (errorCode) return errorCode;
  if (partitions.size === 0 && (committed || !raisesEpoch)) return errorCodes.INVALID_TXN_STATE;
  completeTransaction(producer, committed, raisesEpoch);
  return 0;
}

function completeTransaction(producer: ProducerState, committed: boolean, raisesEpoch: boolean): void {
  producer.lastEnd = { committed };
  if (raisesEpoch) producer.previousEpoch = producer.producerEpoch++;
  writeMarkers(producer, committed);
}

function writeMarkers({ producerId, producerEpoch, partitions }: ProducerState, isCommit: boolean): void {
  for (const partition of partitions) partition.appendMarker(producerId, producerEpoch, isCommit);
  partitions.clear();
}
