/** The clients of the load that write and commit. Each function returns one turn of a client, which throws `UseProblem`. @module */

import { errorCodes } from "../../../core/messages/index.ts";
import { encodeBatch, type NewBatch } from "../../../core/records/index.ts";
import type { PartitionAddress } from "../durability/client.ts";
import { findErrorCodeOf, isRefusal } from "../durability/patience.ts";
import { UseProblem } from "../imitation/problem.ts";
import type { ProducerIdentity } from "../imitation/produce.ts";
import type { Body } from "../model/check.ts";
import { type FailoverClient, LOAD_PROFILE } from "./client.ts";
import { namePartition } from "./differences.ts";
import type { ClientHistory, ToldTransaction } from "./history.ts";
import { type ClientScene, noteLeaderIncident } from "./incidents.ts";
import type { FailoverSymptom } from "./symptoms.ts";

/** With one record, a count of batches would pass for a count of records. */
export const BATCH_RECORDS = 2;
const WRONG_REFUSALS = new Map<number | undefined, FailoverSymptom>([
  [errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER, "out-of-order"],
  [errorCodes.UNKNOWN_PRODUCER_ID, "forgotten"],
]);

/** What one client of the load works with. */
export interface ActorScene extends ClientScene {
  /** Counts up at each fault, and before each accounting. */
  getStep(): number;
}

interface LoadBatch {
  /** The names of its records. */
  names: string[];
  bytes: Uint8Array;
}

interface IdempotentProducer extends ProducerIdentity {
  baseSequence: number;
  /** The last acknowledged batch, and the one after it. */
  last?: LoadBatch;
  pending?: LoadBatch;
}

/** Makes a batch with new records. */
export function makeBatch(history: ClientHistory, producer: Omit<NewBatch, "records"> = {}): LoadBatch {
  const names = Array.from({ length: BATCH_RECORDS }, () => history.makeName("r"));
  const records = names.map((name) => ({ key: name, value: name, timestamp: Date.now() }));
  return { names, bytes: encodeBatch({ ...LOAD_PROFILE.batch, ...producer, records }) };
}

/** Sends a batch once, and notes its acknowledgement. */
export async function sendBatch(
  { context, history, client }: ActorScene,
  partition: PartitionAddress,
  { names, bytes }: LoadBatch,
  transactionalId: string | null = null,
): Promise<void> {
  const baseOffset = await client.produce(partition, bytes, transactionalId).catch((error) => {
    if (findErrorCodeOf(error) !== errorCodes.DUPLICATE_SEQUENCE_NUMBER) throw error;
    return -1;
  });
  const telling = context.tell(client.lastLeader!);
  for (const [index, name] of names.entries())
    history.noteRecord("acknowledged", { name, partition, offset: baseOffset < 0 ? -1 : baseOffset + index }, telling);
}

/** Sends a producer's oldest unacknowledged batch once. The leader must know that producer, and accept the sequence number. */
export async function sendNextBatch(
  scene: ActorScene,
  partition: PartitionAddress,
  batch: LoadBatch,
  transactionalId: string | null = null,
): Promise<void> {
  await sendBatch(scene, partition, batch, transactionalId).catch(async (error) => {
    const symptom = WRONG_REFUSALS.get(findErrorCodeOf(error));
    if (!symptom) throw error;
    const text = `returned ${error.details.symptom.error} for a batch of ${namePartition(partition)}`;
    const found = "that was its producer's oldest unacknowledged batch";
    const isBlamed = await noteLeaderIncident(scene, partition, { symptom, text, found });
    throw isBlamed ? error : new UseProblem("stops", error.message, { ...error.details, retry: "later" });
  });
}

/** For `catch`, if a node may refuse the request. */
export function ignoreRefusal(error: unknown): undefined {
  if (!isRefusal(error)) throw error;
}

/**
 * Writes with a producer ID, and sends a batch until it is acknowledged.
 * After each failure and step, it first sends its last acknowledged batch again, as if the response were lost.
 * A leader may refuse that repeat.
 */
export function writeWithRetries(scene: ActorScene, partition: PartitionAddress): () => Promise<void> {
  let producer: IdempotentProducer | undefined;
  let repeatedStep = scene.getStep();
  async function write(): Promise<void> {
    const request = { transactionalId: null, transactionTimeoutMs: LOAD_PROFILE.transactionTimeoutsMs.idempotent };
    producer ??= { ...readIdentity(await scene.client.callAny("InitProducerId", request)), baseSequence: 0 };
    const step = scene.getStep();
    if (producer.last && step !== repeatedStep) await sendBatch(scene, partition, producer.last).catch(ignoreRefusal);
    repeatedStep = step;
    const { producerId, producerEpoch, baseSequence } = producer;
    producer.pending ??= makeBatch(scene.history, { producerId, producerEpoch, baseSequence });
    await sendNextBatch(scene, partition, producer.pending);
    producer = { producerId, producerEpoch, baseSequence: baseSequence + BATCH_RECORDS, last: producer.pending };
  }
  return () =>
    write().catch((error) => {
      repeatedStep = -1;
      // An application gives up the records, and makes a new producer.
      if (isRefusal(error)) producer = undefined;
      throw error;
    });
}

/** @throws UseProblem if the response to InitProducerId has no usable ID */
export function readIdentity({ body, lacks }: Awaited<ReturnType<FailoverClient["callAny"]>>): ProducerIdentity {
  const { producerId, producerEpoch } = body;
  if (producerId < 0n || producerEpoch < 0) throw lacks("producerId", "a producer ID", "later");
  return { producerId, producerEpoch };
}

/** Returns a function that sends a new commit. `producer` has the IDs that TxnOffsetCommit needs. */
export function prepareCommit(
  { context, history, client }: ActorScene,
  groupId: string,
  partition: PartitionAddress,
  inTransaction?: { transaction: ToldTransaction; producer: Body },
): () => Promise<void> {
  const commit = history.addCommit(groupId, partition, inTransaction?.transaction);
  const partitions = [{ partitionIndex: partition.index, committedOffset: commit.offset, committedMetadata: "" }];
  const request = { ...inTransaction?.producer, groupId, topics: [{ name: partition.topic, partitions }] };
  return async () => {
    await client.callCoordinator("group", groupId, inTransaction ? "TxnOffsetCommit" : "OffsetCommit", request);
    commit.acknowledged = context.tell((await client.findCoordinator("group", groupId)).endpoint);
  };
}
