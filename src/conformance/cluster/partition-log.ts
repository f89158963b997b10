import { errorCodes } from "../../core/messages/index.ts";
import {
  assignOffsets,
  encodeBatch,
  type RecordBatch,
  type RecordValue,
  readBatches,
} from "../../core/records/index.ts";

/** A complete batch with its bytes. */
export type ScriptedBatch = Required<RecordBatch> & { bytes: Uint8Array };

/** How much of a log a node has, and how much of that it gives to consumers. */
interface ReplicaOffsets {
  endOffset: bigint;
  highWatermark: bigint;
}

/** The errors of a node that has no log to write to. */
export const NO_LOG_ERRORS: readonly number[] = [
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  errorCodes.UNKNOWN_TOPIC_ID,
  errorCodes.KAFKA_STORAGE_ERROR,
];

/** A leader recognizes a retry of this many batches. */
const RETAINED_BATCHES = 5;
/** Above 0, so that a client that always sends 0 stands out. */
const FIRST_LEADER_EPOCH = 5;

/** A partition. All nodes share its log, and the leader's high watermark is always at its end. */
export class ScriptedLog {
  readonly topic: string;
  readonly index: number;
  /** `a-0`. */
  readonly name: string;
  readonly startOffset: bigint;
  /** -1 if there is none. */
  leader: number;
  leaderEpoch: number = FIRST_LEADER_EPOCH;
  /** The leader epoch in the last Metadata response. */
  announcedEpoch = -1;
  batches: ScriptedBatch[] = [];
  /** How often a client has fetched at the present end of the log. */
  idleFetchCount = 0;
  /** The size that a client first asked for. */
  firstFetchSize: number | undefined;
  /** The last offset that each connection has got. */
  readonly lastSentOffsets: Map<{ nodeId: number }, bigint> = new Map();
  /** The first offset that a connection has fetched although it already had that batch. */
  refetchedOffset: bigint | undefined;
  /** In the order in which they ended, as Kafka lists them. */
  readonly aborted: { producerId: bigint; firstOffset: bigint; lastOffset: bigint }[] = [];
  /** The followers that are behind the leader, by node ID. */
  readonly laggingFollowers: Map<number, ReplicaOffsets> = new Map();
  /** The nodes from which a reassignment has removed the partition. */
  readonly formerReplicas: Set<number> = new Set();
  /** The stopped nodes that Metadata still lists as replicas. */
  readonly offlineReplicas: number[] = [];
  /** The first offset of each producer's open transaction. */
  readonly #openTransactions = new Map<bigint, bigint>();
  /** The earliest batch with which each producer has tried to begin a transaction here. */
  readonly #firstTries = new Map<bigint, { producerEpoch: number; baseSequence: number; startsAtZero: boolean }>();

  constructor(topic: string, index: number, leader: number, startOffset: bigint) {
    this.topic = topic;
    this.index = index;
    this.name = `${topic}-${index}`;
    this.leader = leader;
    this.startOffset = startOffset;
  }

  get endOffset(): bigint {
    return this.batches.at(-1)?.nextOffset ?? this.startOffset;
  }

  get stableOffset(): bigint {
    return [...this.#openTransactions.values()][0] ?? this.endOffset;
  }

  getOffsetsAt(nodeId: number): ReplicaOffsets {
    return this.laggingFollowers.get(nodeId) ?? { endOffset: this.endOffset, highWatermark: this.endOffset };
  }

  moveLeader(nodeId: number): void {
    this.leader = nodeId;
    this.leaderEpoch++;
  }

  /** Returns the error for a request that only the leader serves. @source Kafka 4.3.1, `Partition.getLocalLog` */
  checkLeader(nodeId: number, currentLeaderEpoch?: number): number {
    return this.checkEpoch(currentLeaderEpoch) || (nodeId === this.leader ? 0 : errorCodes.NOT_LEADER_OR_FOLLOWER);
  }

  /** Returns the error for a client that knows another leader epoch. */
  checkEpoch(currentLeaderEpoch = -1): number {
    if (currentLeaderEpoch > this.leaderEpoch) return errorCodes.UNKNOWN_LEADER_EPOCH;
    if (currentLeaderEpoch >= 0 && currentLeaderEpoch < this.leaderEpoch) return errorCodes.FENCED_LEADER_EPOCH;
    return 0;
  }

  /** Finds the stored batch that a producer's batch repeats. As in Kafka, only the numbers count. */
  findOriginal({ producerId, producerEpoch, baseSequence, lastSequence }: ScriptedBatch): ScriptedBatch | undefined {
    const earlier = this.#listBatches(producerId);
    if (earlier.at(-1)?.producerEpoch !== producerEpoch) return undefined;
    return earlier
      .filter((batch) => !batch.control && batch.producerEpoch === producerEpoch)
      .slice(-RETAINED_BATCHES)
      .find((batch) => batch.baseSequence === baseSequence && batch.lastSequence === lastSequence);
  }

  /**
   * Notes a transactional batch before the coordinator is asked, so that no later batch overtakes it after a refusal.
   * @param startsAtZero with transaction version 2. Otherwise an unknown producer may start with any sequence
   * @source Kafka 4.3.1, `UnifiedLog.maybeStartTransactionVerification`
   */
  noteTry({ producerId, producerEpoch, baseSequence }: ScriptedBatch, startsAtZero: boolean): void {
    const knownEpoch = this.#listBatches(producerId).at(-1)?.producerEpoch ?? 0;
    if (producerEpoch < knownEpoch || (producerEpoch === knownEpoch && this.#openTransactions.has(producerId))) return;
    const first = this.#firstTries.get(producerId);
    if (
      !first ||
      producerEpoch > first.producerEpoch ||
      (producerEpoch === first.producerEpoch && baseSequence < first.baseSequence)
    )
      this.#firstTries.set(producerId, { producerEpoch, baseSequence, startsAtZero });
  }

  /** Returns the error for a batch that isn't its producer's next one. @source Kafka 4.3.1, `ProducerAppendInfo.appendDataBatch` */
  checkSequence({ producerId, producerEpoch, baseSequence, transactional }: ScriptedBatch): number {
    const earlier = this.#listBatches(producerId);
    if (producerEpoch < (earlier.at(-1)?.producerEpoch ?? -Infinity)) return errorCodes.INVALID_PRODUCER_EPOCH;
    const firstTry = this.#firstTries.get(producerId);
    if (firstTry && baseSequence > firstTry.baseSequence) return errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER;
    if (earlier.length === 0 && !firstTry?.startsAtZero) return 0;
    const last = earlier.findLast((batch) => !batch.control && batch.producerEpoch === producerEpoch);
    if (baseSequence !== (last ? last.lastSequence + 1 : 0)) return errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER;
    return !transactional && this.#openTransactions.has(producerId) ? errorCodes.INVALID_TXN_STATE : 0;
  }

  /** Gives a batch the next offsets, and returns the first. */
  append(bytes: Uint8Array): bigint {
    const baseOffset = this.endOffset;
    this.store(assignOffsets(bytes, baseOffset, this.leaderEpoch).bytes);
    return baseOffset;
  }

  appendMarker(producerId: bigint, producerEpoch: number, isCommit: boolean): void {
    const marker = { timestamp: Date.now(), key: Uint8Array.of(0, 0, 0, Number(isCommit)), value: new Uint8Array(6) };
    this.append(encodeBatch({ producerId, producerEpoch, transactional: true, control: true, records: [marker] }));
  }

  /** Adds batches that already have their offsets. */
  store(bytes: Uint8Array): void {
    this.idleFetchCount = 0;
    for (const batch of readBatches(bytes).batches as Required<RecordBatch>[]) {
      this.batches.push({ ...batch, bytes: bytes.subarray(batch.position, batch.position + batch.sizeInBytes) });
      if (batch.transactional && batch.records.length > 0) this.#trackTransaction(batch);
    }
  }

  /** Whether a consumer with read_committed gets the records of a batch. */
  isVisible({ control, transactional, producerId, baseOffset }: ScriptedBatch): boolean {
    const isAborted = this.aborted.some(
      (range) => range.producerId === producerId && range.firstOffset <= baseOffset && baseOffset <= range.lastOffset,
    );
    return !control && baseOffset < this.stableOffset && !(transactional && isAborted);
  }

  /** Returns the offset of the record that {@link findVisible} finds, or else the log's end. */
  findNextOffset(from: bigint): bigint {
    return this.findVisible(from)?.offset ?? this.endOffset;
  }

  /** Finds the first record that a consumer with read_committed gets from an offset on. */
  findVisible(from: bigint): RecordValue | undefined {
    return this.batches
      .filter((batch) => this.isVisible(batch))
      .flatMap(({ records }) => records)
      .find(({ offset }) => offset >= from);
  }

  /** Returns where an epoch ended, or -1 for one that hasn't begun. */
  findEpochEnd(leaderEpoch: number): { leaderEpoch: number; endOffset: bigint } {
    if (leaderEpoch < 0 || leaderEpoch > this.leaderEpoch) return { leaderEpoch: -1, endOffset: -1n };
    const next = this.batches.find(({ partitionLeaderEpoch }) => partitionLeaderEpoch > leaderEpoch);
    return { leaderEpoch, endOffset: next?.baseOffset ?? this.endOffset };
  }

  #listBatches(producerId: bigint): ScriptedBatch[] {
    return producerId < 0n ? [] : this.batches.filter((batch) => batch.producerId === producerId);
  }

  #trackTransaction({ producerId, producerEpoch, control, baseOffset, records }: Required<RecordBatch>): void {
    const firstTry = this.#firstTries.get(producerId);
    const isTryOfNextTransaction = control && firstTry?.startsAtZero && firstTry.producerEpoch === producerEpoch;
    if (!isTryOfNextTransaction) this.#firstTries.delete(producerId);
    const firstOffset = this.#openTransactions.get(producerId);
    if (!control) return void this.#openTransactions.set(producerId, firstOffset ?? baseOffset);
    this.#openTransactions.delete(producerId);
    const isAbort = records[0]!.key![3] === 0;
    if (isAbort && firstOffset !== undefined) this.aborted.push({ producerId, firstOffset, lastOffset: baseOffset });
  }
}
