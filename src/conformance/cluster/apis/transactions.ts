import { errorCodes } from "../../../core/messages/index.ts";
import type { NodeCall } from "../call.ts";
import type { ProducerState, ScriptedCluster } from "../cluster.ts";
import type { Handlers } from "../handlers.ts";
import { NO_LOG_ERRORS, type ScriptedBatch, type ScriptedLog } from "../partition-log.ts";

/** A producer as its request names it. */
interface Claim {
  producerId?: bigint | undefined;
  producerEpoch?: number | undefined;
}

const NO_PRODUCER = { producerId: -1n, producerEpoch: -1 };
/** The first versions with PRODUCER_FENCED. Produce has none. */
const FENCED_SINCE: Readonly<Record<string, number>> = { InitProducerId: 4, AddPartitionsToTxn: 2, EndTxn: 2 };

/** Producer IDs and both transaction protocols. Markers are written at once. */
export const TRANSACTION_HANDLERS: Handlers<"InitProducerId" | "AddPartitionsToTxn" | "EndTxn"> = {
  InitProducerId(cluster, { transactionalId, ...claim }, call) {
    const known = cluster.producers.get(transactionalId ?? "");
    const errorCode = transactionalId
      ? cluster.checkCoordinator(call, "transaction") || (known ? renewEpoch(known, claim, call) : 0)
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
    // @source Kafka 4.3.1, `KafkaApis.handleAddPartitionsToTxnRequest`
    if (call.version >= 4) {
      const fact = "only brokers may send v4 and later, which need the ACL ClusterAction";
      const errorCode = errorCodes.CLUSTER_AUTHORIZATION_FAILED;
      return { errorCode: call.refuseField({ ruleId: "add-partition-first", fact, errorCode }) };
    }
    const producer = cluster.producers.get(request.v3AndBelowTransactionalId!);
    const claim = { producerId: request.v3AndBelowProducerId, producerEpoch: request.v3AndBelowProducerEpoch };
    const hasUnknownPartition = request.v3AndBelowTopics!.some(({ name, partitions }) =>
      partitions.some((index) => cluster.findPartition({ name }, index).errorCode),
    );
    const refusal = hasUnknownPartition
      ? errorCodes.OPERATION_NOT_ATTEMPTED
      : cluster.checkCoordinator(call, "transaction") || checkProducer(producer, claim, call);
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
function renewEpoch(producer: ProducerState, { producerId = -1n, producerEpoch }: Claim, call: NodeCall): number {
  const fenced = getFencedCode(call);
  const hasClaim = producerId !== -1n;
  if (hasClaim && producerId !== producer.producerId) return refuseProducerId(producer, producerId, call, fenced);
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

/**
 * Returns the error for a transactional batch, or else the script's error. From Produce v12, the batch itself adds its
 * partition. That happens after the node has found its log, and before it checks the replicas and the size.
 * @source Kafka 4.3.1, `ReplicaManager.handleProduceAppend`
 */
export function joinTransaction(
  cluster: ScriptedCluster,
  transactionalId: string | null | undefined,
  batch: ScriptedBatch,
  partition: ScriptedLog,
  call: NodeCall,
): number {
  if (transactionalId === "")
    return call.refuseField({
      ruleId: "transactional-id",
      fact: "`transactionalId` is empty, but a batch is transactional",
      errorCode: errorCodes.INVALID_REQUEST,
    });
  if (!transactionalId) return errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
  const addsPartition = call.version >= 12;
  const producer = cluster.producers.get(transactionalId);
  const notAdded = call.version >= 11 ? errorCodes.TRANSACTION_ABORTABLE : errorCodes.INVALID_TXN_STATE;
  const refusal =
    checkProducer(producer, batch, call) || (addsPartition || producer!.partitions.has(partition) ? 0 : notAdded);
  const errorCode = refusal || cluster.script.takeError(call, partition.name);
  if (NO_LOG_ERRORS.includes(errorCode)) return errorCode;
  partition.noteTry(batch, addsPartition);
  if (!refusal && errorCode !== errorCodes.CONCURRENT_TRANSACTIONS) producer!.partitions.add(partition);
  return errorCode;
}

function getFencedCode({ api, version }: NodeCall): number {
  return version >= (FENCED_SINCE[api] ?? Infinity) ? errorCodes.PRODUCER_FENCED : errorCodes.INVALID_PRODUCER_EPOCH;
}

/** A transactional ID keeps its producer ID here, so the coordinator has never given it another one. */
function refuseProducerId(
  { producerId }: ProducerState,
  claimedId: bigint | undefined,
  call: NodeCall,
  errorCode: number,
): number {
  const fact = `\`producerId\` is ${claimedId} instead of ${producerId}`;
  return call.refuseField({ ruleId: "producer-identity", fact, errorCode });
}

function checkProducer(producer: ProducerState | undefined, claim: Claim, call: NodeCall): number {
  const fenced = getFencedCode(call);
  const errorCode = errorCodes.INVALID_PRODUCER_ID_MAPPING;
  if (!producer) return errorCode;
  if (producer.producerId !== claim.producerId) return refuseProducerId(producer, claim.producerId, call, errorCode);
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
  const errorCode = checkProducer(producer, claim, call);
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
