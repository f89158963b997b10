import { type ApiName, errorCodes } from "../../../core/messages/index.ts";
import { encodeBatch } from "../../../core/records/index.ts";
import type { Body } from "../model/check.ts";
import { describeAddedPartition } from "../model/request-frame.ts";
import { DurabilityFault } from "../results/durability-fault.ts";
import type { DurabilityClient } from "./client.ts";
import type { LogModel, ModelCommit, ModelRecord, ModelTransaction } from "./model.ts";
import { findErrorCodeOf, isRefusal } from "./patience.ts";
import { makeContent } from "./records.ts";
import type { Scene, ScenePartition } from "./scene.ts";
import { type BatchShape, type CommitStep, isTransactional, type ProducerName } from "./steps.ts";

/** Kafka's default limit. No transaction may expire while its check waits for a restart. */
const TRANSACTION_TIMEOUT_MS = 900_000;

interface SentBatch {
  records: ModelRecord[];
  bytes: Uint8Array;
  /** The log's end when it was first sent. */
  endBefore: number;
  nextSequence: number;
}

interface SceneProducer {
  ids: { transactionalId: string | null; producerId: bigint; producerEpoch: number };
  /** How many restarts came before its start. */
  life: number;
  lastBatches: Map<LogModel, SentBatch>;
  transaction?: (ModelTransaction & { logs: Set<LogModel> }) | undefined;
  /** The producer that it has replaced. */
  fenced: SceneProducer | undefined;
}

/** Writes the records and offsets of a check, and notes them in the model. */
export class WritingSteps {
  /** Why the broker has refused a producer from before a restart. Kafka doesn't, but an application hears of it. */
  refusal: string | undefined;
  /** An ID that a producer got after a restart, although another one has it. */
  reusedId: bigint | undefined;
  readonly #scene: Scene;
  readonly #countsOffsets: boolean;
  readonly #producers = new Map<ProducerName, SceneProducer>();
  /** Earlier than any timestamp of the broker, but too recent for retention. */
  readonly #firstTime = Date.now() - 60_000;
  #commitCount = 0;

  constructor(scene: Scene, countsOffsets: boolean) {
    this.#countsOffsets = countsOffsets;
    this.#scene = scene;
  }

  /** Whether a producer has ever started. */
  has(name: ProducerName): boolean {
    return this.#producers.has(name);
  }

  /** Gets a producer ID. With a transactional ID, that aborts the transaction of the producer before. */
  async start(client: DurabilityClient, name: ProducerName): Promise<SceneProducer["ids"]> {
    const scene = this.#scene;
    const transactionalId = isTransactional(name) ? `${scene.name}-${name}` : null;
    const request = {
      transactionalId,
      transactionTimeoutMs: transactionalId ? TRANSACTION_TIMEOUT_MS : scene.profile.transactionTimeoutsMs.idempotent,
    };
    const { body } = await scene.persist(client, () =>
      transactionalId
        ? client.callCoordinator("transaction", transactionalId, "InitProducerId", request)
        : client.callController(scene.findPartition().topic, "InitProducerId", request),
    );
    const { producerId, producerEpoch } = body;
    if (producerId < 0n || producerEpoch < 0)
      throw new DurabilityFault({
        title: "a producer gets no ID",
        found: `InitProducerId returns ID ${producerId} and epoch ${producerEpoch}.`,
        expected: "Kafka returns no negative number.",
      });
    if (!scene.context.producerIds.add(producerId, transactionalId) && scene.life > 0) this.reusedId = producerId;
    const earlier = this.#producers.get(name);
    if (transactionalId && producerId === earlier?.ids.producerId && producerEpoch <= earlier!.ids.producerEpoch)
      throw new DurabilityFault({
        title: "a new producer gets an old epoch of its transactional ID",
        found: `InitProducerId returns ID ${producerId} and epoch ${producerEpoch} for a new producer ${name}.`,
        expected: `Kafka returns an epoch above ${earlier!.ids.producerEpoch}, which fences the earlier producer.`,
      });
    if (earlier?.transaction?.state === "open")
      Object.assign(earlier.transaction, { state: "aborted", endLife: scene.life });
    const ids = { transactionalId, producerId, producerEpoch };
    this.#producers.set(name, { ids, life: scene.life, lastBatches: new Map(), fenced: earlier });
    return ids;
  }

  /** Returns the records that the broker has acknowledged. */
  async write(
    client: DurabilityClient,
    partition: ScenePartition,
    shape: BatchShape,
    name?: ProducerName,
  ): Promise<ModelRecord[]> {
    // Without a producer ID, a batch is never sent twice. After an error, it may be in the log or not.
    if (!name)
      return this.#scene.persist(client, () => this.#send(client, partition, this.#makeBatch(partition.log, shape)));
    const written = await this.#actAs(client, name, async (producer) => {
      await this.#addPartition(client, producer, partition);
      const batch = this.#makeBatch(partition.log, shape, producer);
      producer.lastBatches.set(partition.log, batch);
      return this.#scene.persist(client, () => this.#send(client, partition, batch, producer));
    });
    return written ?? [];
  }

  /** Sends a producer's last batch again, and returns whether it did. Kafka can forget a producer whose batches are deleted. */
  async retry(client: DurabilityClient, partition: ScenePartition, name: ProducerName): Promise<boolean | undefined> {
    const batch = this.#producers.get(name)?.lastBatches.get(partition.log);
    if (!batch || (batch.records[0]!.offset ?? Infinity) < partition.log.startOffset) return false;
    for (const record of batch.records) record.wasRetried = true;
    return this.#actAs(client, name, async (producer) => {
      await this.#scene
        .persist(client, () => this.#send(client, partition, batch, producer))
        .catch((error) => {
          if (findErrorCodeOf(error) !== errorCodes.DUPLICATE_SEQUENCE_NUMBER) throw error;
          partition.log.judgeWrite(batch.records, -1, batch.endBefore);
        });
      return true;
    });
  }

  /** Returns whether it has ended a transaction. */
  async endTransaction(client: DurabilityClient, name: ProducerName, committed: boolean): Promise<boolean | undefined> {
    const transaction = this.#producers.get(name)?.transaction;
    if (!transaction) return false;
    return this.#actAs(client, name, async (producer) => {
      Object.assign(transaction, { state: committed ? "unknown" : "aborted", endLife: this.#scene.life });
      await this.#callCoordinator(client, producer.ids, "EndTxn", { committed });
      if (committed) transaction.state = "committed";
      producer.transaction = undefined;
      return true;
    });
  }

  /** Lets the producer that was replaced commit, which must fail. */
  commitFenced(client: DurabilityClient, name: ProducerName): Promise<undefined> {
    return this.#actFenced(name, "EndTxn", ({ ids }) =>
      this.#callCoordinator(client, ids, "EndTxn", { committed: true }),
    );
  }

  /** Lets the producer that was replaced write, which must fail. */
  writeFenced(client: DurabilityClient, partition: ScenePartition, name: ProducerName): Promise<undefined> {
    return this.#actFenced(name, "Produce", (fenced) => {
      const { bytes } = this.#makeBatch(partition.log, {}, fenced);
      return this.#scene.persist(client, () => client.produce(partition, bytes, fenced.ids.transactionalId));
    });
  }

  async #actFenced(
    name: ProducerName,
    api: ApiName,
    act: (fenced: SceneProducer) => Promise<unknown>,
  ): Promise<undefined> {
    const fenced = this.#producers.get(name)?.fenced;
    if (!fenced) return;
    try {
      await act(fenced);
    } catch (error) {
      if (isRefusal(error)) return;
      throw error;
    }
    throw new DurabilityFault({
      title: "an earlier producer of a transactional ID isn't fenced",
      found: `${api} succeeds for the earlier producer ${name}, with ID ${fenced.ids.producerId} and epoch ${fenced.ids.producerEpoch}.`,
      expected: "Kafka refuses it, because the new producer has a higher epoch.",
    });
  }

  /** Returns the offset, if the broker has acknowledged it. No two are the same, and every second one is lower than the one before. */
  async commitOffset(
    client: DurabilityClient,
    { topic, index, log }: ScenePartition,
    { by: name, group, hasMetadata }: CommitStep,
  ): Promise<number | undefined> {
    const scene = this.#scene;
    const groupId = group ? `${scene.name}-${group}` : scene.name;
    const metadata = hasMetadata ? "kwire" : "";
    const number = ++this.#commitCount;
    const commit: ModelCommit = {
      groupId,
      life: scene.life,
      offset: number % 2 === 1 ? number + 1 : number - 1,
      metadata,
      transaction: undefined,
      isAcknowledged: false,
    };
    const topics = [
      {
        name: topic,
        partitions: [{ partitionIndex: index, committedOffset: commit.offset, committedMetadata: metadata }],
      },
    ];
    const send = async (api: ApiName, ids: Body): Promise<number> => {
      log.commits.push(commit);
      scene.traces.apis.add(api);
      await scene.persist(client, () => client.callCoordinator("group", groupId, api, { ...ids, groupId, topics }));
      scene.traces.groups.add(groupId);
      commit.isAcknowledged = true;
      return commit.offset;
    };
    if (!name) return send("OffsetCommit", {});
    return this.#actAs(client, name, async (producer) => {
      commit.transaction = this.#begin(producer);
      await this.#callCoordinator(client, producer.ids, "AddOffsetsToTxn", { groupId });
      return send("TxnOffsetCommit", producer.ids);
    });
  }

  /** If the broker refuses a producer from before a restart, it starts a new one, as an application would. */
  async #actAs<Result>(
    client: DurabilityClient,
    name: ProducerName,
    act: (producer: SceneProducer) => Promise<Result>,
  ): Promise<Result | undefined> {
    if (!this.has(name)) await this.start(client, name);
    const producer = this.#producers.get(name)!;
    try {
      return await act(producer);
    } catch (error) {
      if (!isRefusal(error) || producer.life === this.#scene.life || this.#scene.isStopping) throw error;
      this.refusal ??= error.message;
      this.#scene.story.push(
        `Your broker refused producer ${name}: ${error.message}. So kwire started a new producer ${name}.`,
      );
      await this.start(client, name);
      return undefined;
    }
  }

  #begin(producer: SceneProducer): NonNullable<SceneProducer["transaction"]> {
    producer.transaction ??= { state: "open", startLife: this.#scene.life, logs: new Set() };
    return producer.transaction;
  }

  async #addPartition(
    client: DurabilityClient,
    producer: SceneProducer,
    { topic, index, log }: ScenePartition,
  ): Promise<void> {
    const { ids } = producer;
    if (!ids.transactionalId || this.#begin(producer).logs.has(log)) return;
    await this.#callCoordinator(client, ids, "AddPartitionsToTxn", describeAddedPartition(ids, topic, index));
    producer.transaction!.logs.add(log);
  }

  async #callCoordinator(
    client: DurabilityClient,
    ids: SceneProducer["ids"],
    api: ApiName,
    request: Body,
  ): Promise<void> {
    await this.#scene.persist(client, () =>
      client.callCoordinator("transaction", ids.transactionalId!, api, { ...ids, ...request }),
    );
  }

  #makeBatch(log: LogModel, shape: BatchShape, producer?: SceneProducer): SentBatch {
    const scene = this.#scene;
    const records = Array.from({ length: shape.records ?? 1 }, () => {
      const content = makeContent(scene.name, scene.records.size, this.#firstTime, shape);
      const record: ModelRecord = { content, log, transaction: producer?.transaction, life: scene.life };
      scene.records.set(content.key.toString(), record);
      return record;
    });
    const baseSequence = producer?.lastBatches.get(log)?.nextSequence ?? 0;
    const { producerId, producerEpoch, transactionalId } = producer?.ids ?? {};
    const bytes = encodeBatch({
      partitionLeaderEpoch: scene.profile.batch.partitionLeaderEpoch ?? -1,
      compression: shape.isVaried ? "gzip" : "none",
      records: records.map(({ content }) => content),
      ...(producer && {
        producerId: producerId!,
        producerEpoch: producerEpoch!,
        baseSequence,
        transactional: transactionalId !== null,
      }),
    });
    return { records, bytes, endBefore: log.endOffset, nextSequence: baseSequence + records.length };
  }

  async #send(
    client: DurabilityClient,
    partition: ScenePartition,
    { records, bytes, endBefore }: SentBatch,
    producer?: SceneProducer,
  ): Promise<ModelRecord[]> {
    const baseOffset = await client.produce(partition, bytes, producer?.ids.transactionalId ?? null);
    partition.log.judgeWrite(records, this.#countsOffsets ? endBefore : baseOffset, endBefore);
    return records;
  }
}
