import { setTimeout as sleep } from "node:timers/promises";
import type { ApiName } from "../../../core/messages/index.ts";
import type { PartitionAddress } from "../durability/client.ts";
import { isRefusal } from "../durability/patience.ts";
import type { CallResult } from "../imitation/imitated-client.ts";
import { UseProblem } from "../imitation/problem.ts";
import type { ProducerIdentity } from "../imitation/produce.ts";
import type { Body } from "../model/check.ts";
import { describeAddedPartition } from "../model/request-frame.ts";
import {
  type ActorScene,
  BATCH_RECORDS,
  ignoreRefusal,
  makeBatch,
  prepareCommit,
  readIdentity,
  sendBatch,
  sendNextBatch,
} from "./actors.ts";
import { LOAD_PROFILE } from "./client.ts";
import type { Telling, ToldTransaction } from "./history.ts";

const RETRY_MS = 50;
/** Every third transaction aborts. */
const ABORT_INTERVAL = 3;

/** One epoch of a transactional ID. */
interface EpochProducer {
  ids: ProducerIdentity & { transactionalId: string };
  sequences: Map<PartitionAddress, number>;
}

/** What a transactional ID works on. */
export interface TransactorPlan {
  /** It is also the name of its group. */
  transactionalId: string;
  partitions: readonly PartitionAddress[];
  /** Returns the partition for the next offset. Undefined if the cluster can't commit offsets in a transaction. */
  findCommitPartition: (() => PartitionAddress) | undefined;
  signal: AbortSignal;
  /** Gets the problems that it tries to wait out. */
  onRetry(problem: UseProblem): void;
}

/**
 * Runs the transactions of one ID, and lets a producer that it has replaced try to go on.
 * It doesn't repeat an EndTxn that got a response, because `kwire test broker` checks that.
 */
export class Transactor {
  readonly #scene: ActorScene;
  readonly #plan: TransactorPlan;
  #producer: EpochProducer | undefined;
  #replaced: { producer: EpochProducer; transaction: ToldTransaction; triedStep?: number } | undefined;
  #hasMissedResponse = false;
  #count = 0;

  constructor(scene: ActorScene, plan: TransactorPlan) {
    this.#scene = scene;
    this.#plan = plan;
  }

  /** Runs one transaction. It throws the `UseProblem` that has made it give up. */
  readonly takeTurn = async (): Promise<void> => {
    await (this.#replaced ? this.#tryReplaced() : this.#replaceFirstProducer());
    const producer = this.#producer ?? (await this.#start());
    this.#producer = undefined;
    this.#hasMissedResponse = false;
    await this.#runTransaction(producer);
    // A request without a response can still arrive. Only a new epoch keeps it out of the next transaction (KIP-890).
    if (!this.#hasMissedResponse) this.#producer = producer;
  };

  async #start(): Promise<EpochProducer> {
    const { transactionalId } = this.#plan;
    const transactionTimeoutMs = LOAD_PROFILE.transactionTimeoutsMs.transactional;
    const result = await this.#call("InitProducerId", { transactionalId, transactionTimeoutMs });
    return { ids: { transactionalId, ...readIdentity(result) }, sequences: new Map() };
  }

  /** Starts a second producer while the first is inside a transaction. */
  async #replaceFirstProducer(): Promise<void> {
    const producer = await this.#start();
    const transaction: ToldTransaction = { name: this.#scene.history.makeName("t"), state: "aborted", isOpen: false };
    await this.#addAndWrite(producer, transaction, this.#plan.partitions[0]!);
    this.#producer = await this.#start();
    this.#replaced = { producer, transaction };
  }

  /** Once in each step, the replaced producer writes and commits. It comes before a new epoch, which would fence it again. */
  async #tryReplaced(): Promise<void> {
    const replaced = this.#replaced!;
    const step = this.#scene.getStep();
    if (replaced.triedStep === step) return;
    await this.#write(replaced.producer, replaced.transaction, this.#plan.partitions[0]!).catch(ignoreRefusal);
    const telling = await this.#end(replaced.producer, true).catch(ignoreRefusal);
    const { unfenced } = this.#scene.history;
    if (telling && !unfenced.has(this.#plan.transactionalId)) unfenced.set(this.#plan.transactionalId, telling);
    replaced.triedStep = step;
  }

  async #runTransaction(producer: EpochProducer): Promise<void> {
    const transaction: ToldTransaction = { name: this.#scene.history.makeName("t"), state: "aborted", isOpen: true };
    const commits = ++this.#count % ABORT_INTERVAL !== 0;
    try {
      for (const partition of this.#plan.partitions) await this.#addAndWrite(producer, transaction, partition);
      await this.#sendOffset(producer, transaction);
      if (commits) transaction.state = "unknown";
    } finally {
      transaction.isOpen = false;
    }
    const committed = await this.#end(producer, commits);
    if (commits) Object.assign(transaction, { state: "committed", committed });
  }

  async #addAndWrite(
    producer: EpochProducer,
    transaction: ToldTransaction,
    partition: PartitionAddress,
  ): Promise<void> {
    await this.#call("AddPartitionsToTxn", describeAddedPartition(producer.ids, partition.topic, partition.index));
    await this.#write(producer, transaction, partition);
  }

  async #write(producer: EpochProducer, transaction: ToldTransaction, partition: PartitionAddress): Promise<void> {
    const { transactionalId, ...identity } = producer.ids;
    const baseSequence = producer.sequences.get(partition) ?? 0;
    const batch = makeBatch(this.#scene.history, { ...identity, baseSequence, transactional: true });
    for (const name of batch.names) this.#scene.history.transactions.set(name, transaction);
    const send = producer === this.#replaced?.producer ? sendBatch : sendNextBatch;
    await this.#persist(() => send(this.#scene, partition, batch, transactionalId));
    producer.sequences.set(partition, baseSequence + BATCH_RECORDS);
  }

  async #sendOffset({ ids }: EpochProducer, transaction: ToldTransaction): Promise<void> {
    const { transactionalId: groupId, findCommitPartition } = this.#plan;
    if (!findCommitPartition) return;
    await this.#call("AddOffsetsToTxn", { ...ids, groupId });
    const commit = prepareCommit(this.#scene, groupId, findCommitPartition(), { transaction, producer: ids });
    // Kafka 3.9 hides a repeated offset if its first request times out later. By default, real clients wait longer than that.
    await this.#persist(commit, { repeatsAfterSilence: false });
  }

  async #end({ ids }: EpochProducer, committed: boolean): Promise<Telling> {
    const { context, client } = this.#scene;
    await this.#call("EndTxn", { ...ids, committed });
    return context.tell((await client.findCoordinator("transaction", ids.transactionalId)).endpoint);
  }

  #call(api: ApiName, request: Body): Promise<CallResult> {
    const { transactionalId } = this.#plan;
    return this.#persist(() => this.#scene.client.callCoordinator("transaction", transactionalId, api, request));
  }

  /** Repeats a request as a client does, so that a transaction stays open across a failover. */
  async #persist<Result>(send: () => Promise<Result>, { repeatsAfterSilence = true } = {}): Promise<Result> {
    for (; ; await sleep(RETRY_MS)) {
      try {
        return await send();
      } catch (error) {
        const isFinal: boolean = isRefusal(error) || this.#plan.signal.aborted;
        if (isFinal || !(error instanceof UseProblem)) throw error;
        if (!repeatsAfterSilence && error.details.symptom?.kind === "silent") throw error;
        this.#hasMissedResponse ||= error.details.symptom?.kind !== "error";
        this.#plan.onRetry(error);
        this.#scene.client.forgetRoutes();
      }
    }
  }
}
