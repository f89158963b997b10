import type { ScriptedBatch, ScriptedLog } from "../../../../src/conformance/cluster/partition-log.ts";

function findEnd(batches: readonly ScriptedBatch[]): bigint {
  return batches.at(-1)?.nextOffset ?? 0n;
}

/** A partition with a copy on each replica. The scripted log holds the copy of the present leader. */
export class ReplicatedLog {
  readonly log: ScriptedLog;
  /** The preferred leader comes first. */
  readonly replicaIds: number[];
  readonly inSyncIds: Set<number>;
  /** What each node had when it last copied or led. */
  readonly copies: Map<number, ScriptedBatch[]> = new Map();
  readonly creationTime: number = Date.now();
  /** When it last got another leader, and the end of that node's copy then. */
  election = { time: 0, endOffset: 0n };
  /** How far each follower has copied from the present leader. */
  readonly #copiedEnds = new Map<number, bigint>();
  #watermark = 0n;

  constructor(log: ScriptedLog, nodeIds: readonly number[]) {
    this.log = log;
    this.replicaIds = [...new Set([log.leader, ...nodeIds])].filter(
      (nodeId) => nodeIds.includes(nodeId) && !log.formerReplicas.has(nodeId),
    );
    this.inSyncIds = new Set(this.replicaIds);
    log.getOffsetsAt = () => ({ endOffset: log.endOffset, highWatermark: this.highWatermark });
  }

  get highWatermark(): bigint {
    const { leader, endOffset } = this.log;
    const followerIds = [...this.inSyncIds].filter((nodeId) => nodeId !== leader);
    const ends = followerIds.map((nodeId) => Number(this.#copiedEnds.get(nodeId) ?? 0n));
    const copiedEnd = Math.max(Number(this.#watermark), Math.min(Infinity, ...ends));
    this.#watermark = BigInt(Math.min(Number(endOffset), copiedEnd));
    return this.#watermark;
  }

  /** Lets a follower cut off what only it has, and copy the leader's log. It is in sync then. */
  copyTo(nodeId: number, batches: ScriptedBatch[] = [...this.log.batches]): void {
    this.copies.set(nodeId, batches);
    this.#copiedEnds.set(nodeId, this.log.endOffset);
    this.inSyncIds.add(nodeId);
  }

  /** Makes a node's copy the log. As a coordinator does, it writes the markers again that this copy lacks. */
  elect(nodeId: number): void {
    const { log } = this;
    this.#watermark = this.highWatermark;
    const formerBatches = [...log.batches];
    this.copies.set(log.leader, formerBatches);
    const batches = this.copies.get(nodeId) ?? [];
    this.#load(batches);
    log.moveLeader(nodeId);
    this.election = { time: Date.now(), endOffset: log.endOffset };
    this.#watermark = BigInt(Math.min(Number(this.#watermark), Number(log.endOffset)));
    this.#copiedEnds.clear();
    for (const { control, baseOffset, bytes } of formerBatches)
      if (control && baseOffset >= findEnd(batches)) log.append(bytes);
  }

  #load(batches: readonly ScriptedBatch[]): void {
    const { log } = this;
    // Only a marker makes the scripted log forget an open transaction.
    const producerIds = log.batches.filter(({ transactional }) => transactional).map(({ producerId }) => producerId);
    for (const producerId of new Set(producerIds)) log.appendMarker(producerId, 0, true);
    log.batches = [];
    log.aborted.length = 0;
    for (const { bytes } of batches) log.store(bytes);
  }
}
