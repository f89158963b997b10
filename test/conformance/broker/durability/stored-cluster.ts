import { RELEASES, ScriptedCluster, startNewEpoch } from "../../../../src/conformance/cluster/index.ts";
import { ScriptedLog } from "../../../../src/conformance/cluster/partition-log.ts";
import type { Change, TimedProducer } from "./journal.ts";

/** A scripted cluster, by default of one node, which notes each change of its data, and can replay it. */
export class StoredCluster extends ScriptedCluster {
  declare readonly producers: Map<string, TimedProducer>;
  /** The changes that aren't in the journal yet. */
  readonly unsaved: Change[] = [];
  /** A transaction with offsets has this partition, whose marker commits or drops them. */
  readonly offsetsLog: ScriptedLog = new ScriptedLog("__consumer_offsets", 0, 1, 0n);
  /** The commits of open transactions. */
  readonly pendingCommits: Set<Extract<Change, { kind: "commit" }>> = new Set();

  constructor(nodeIds: readonly [number, number, number] = [1, 1, 1]) {
    super({ ...RELEASES["3.9"], nodeIds, createsTopics: true, hasCreateTopics: true });
    this.nodes.length = new Set(nodeIds).size;
    this.logs.push(this.offsetsLog);
    this.offsetsLog.appendMarker = (producerId, _epoch, isCommit) =>
      this.change({ kind: "commits-end", producerId, isCommit });
    // It accepts any setting, and ignores it.
    this.script.before("CreateTopics", "each", ({ topics }) => {
      for (const topic of topics) topic.configs = [];
    });
    this.script.after("OffsetCommit", "each", (_response, { commits, decoded }) => {
      const groupId = String(decoded!.body.groupId);
      for (const { partition } of commits) {
        const commit = this.getGroup(groupId).offsets.get(this.getPartition(partition))!;
        this.change({ kind: "commit", partition, groupId, commit });
      }
    });
    this.script.after("InitProducerId", "each", ({ errorCode }, { decoded }) => {
      const producer = this.producers.get(decoded!.body.transactionalId as string);
      if (producer && !errorCode) producer.timeoutMs = Number(decoded!.body.transactionTimeoutMs);
      this.unsaved.push({ kind: "next-producer-id", producerId: this.nextProducerId });
    });
    for (const api of ["InitProducerId", "AddPartitionsToTxn", "EndTxn"] as const)
      this.script.after(api, "each", (_response, { decoded }) =>
        this.noteProducer((decoded!.body.transactionalId ?? decoded!.body.v3AndBelowTransactionalId) as string),
      );
  }

  override createTopic(name: string, startOffsets: readonly bigint[]): ReturnType<ScriptedCluster["createTopic"]> {
    const topic = super.createTopic(name, startOffsets);
    this.unsaved.push({ kind: "topic", name, topicId: topic.topicId, partitionCount: startOffsets.length });
    this.#noteBatchesOf(topic.partitions);
    return topic;
  }

  /** Notes the present state of a transactional producer, and starts or ends its timeout. */
  noteProducer(transactionalId: string): void {
    const producer = this.producers.get(transactionalId);
    if (!producer) return;
    if (producer.partitions.size === 0) producer.expiresAt = undefined;
    else producer.expiresAt ??= Date.now() + producer.timeoutMs!;
    const { partitions, ...state } = producer;
    this.unsaved.push({
      kind: "producer",
      transactionalId,
      state,
      partitions: [...partitions].map(({ name }) => name),
    });
  }

  abortExpiredTransactions(): void {
    for (const [transactionalId, producer] of this.producers) {
      if (Date.now() < (producer.expiresAt ?? Infinity)) continue;
      startNewEpoch(producer);
      this.noteProducer(transactionalId);
    }
  }

  /** Makes a change that the scripted cluster has no code for. */
  change(change: Change): void {
    this.apply(change);
    this.unsaved.push(change);
  }

  /** Replays a change, unless a bug has lost its partition. */
  apply(change: Change): void {
    if ("partition" in change && !this.getPartition(change.partition)) return;
    switch (change.kind) {
      case "topic":
        this.createTopic(change.name, Array(change.partitionCount).fill(0n)).topicId = change.topicId;
        break;
      case "topic-growth":
        if (this.topics.has(change.name)) this.#noteBatchesOf(this.growTopic(change.name, change.partitionCount));
        break;
      case "topic-deletion":
        for (const log of this.topics.get(change.name)?.partitions ?? [])
          for (const { partitions } of this.producers.values()) partitions.delete(log);
        this.topics.delete(change.name);
        break;
      case "batch":
        this.getPartition(change.partition).store(change.bytes);
        break;
      case "log-start": {
        const log = this.getPartition(change.partition);
        const { startOffset } = change;
        Object.assign(log, { startOffset, batches: log.batches.filter(({ lastOffset }) => lastOffset >= startOffset) });
        break;
      }
      case "commit":
        this.pendingCommits.add(change);
        if (change.producerId === undefined) this.#completeCommit(change);
        break;
      case "commits-end":
        for (const pending of this.pendingCommits) {
          if (pending.producerId !== change.producerId) continue;
          if (change.isCommit) this.#completeCommit(pending);
          this.pendingCommits.delete(pending);
        }
        break;
      case "next-producer-id":
        this.nextProducerId = change.producerId;
        break;
      case "producer": {
        const partitions = new Set(change.partitions.flatMap((name) => this.getPartition(name) ?? []));
        this.producers.set(change.transactionalId, { ...change.state, partitions });
      }
    }
  }

  #noteBatchesOf(newLogs: readonly ScriptedLog[]): void {
    for (const log of newLogs) {
      log.leaderEpoch = 0;
      log.store = (bytes) => {
        ScriptedLog.prototype.store.call(log, bytes);
        this.unsaved.push({ kind: "batch", partition: log.name, bytes });
      };
    }
  }

  /** Makes a pending commit the group's offset. Older ones can't replace it any more. */
  #completeCommit(completed: Extract<Change, { kind: "commit" }>): void {
    const { groupId, partition, commit } = completed;
    this.getGroup(groupId).offsets.set(this.getPartition(partition), commit);
    for (const pending of this.pendingCommits) {
      if (pending.groupId === groupId && pending.partition === partition) this.pendingCommits.delete(pending);
      if (pending === completed) break;
    }
  }
}
