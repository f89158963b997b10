import { setTimeout as sleep } from "node:timers/promises";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import type { ScriptedLog } from "../../../../src/conformance/cluster/index.ts";
import { groupsOf, sumOf } from "../../../../src/core/collections/index.ts";
import { errorCodes, newTopicId } from "../../../../src/core/messages/index.ts";
import {
  assignOffsets,
  encodeBatch,
  type NewRecord,
  type RecordBatch,
  readBatches,
} from "../../../../src/core/records/index.ts";
import type { Entry } from "./journal.ts";
import type { StoredCluster } from "./stored-cluster.ts";

/** A bug that only shows after a restart, or with concurrent requests. */
export interface StorageBug {
  /** Changes the journal at a start. The result replaces it. */
  load?(entries: Entry[], wasKilled: boolean): Entry[];
  /** Changes the state at a start, and wherever that start is replayed. `kills` says of each stop whether it was a kill. */
  recover?(cluster: StoredCluster, kills: boolean[]): void;
  /** Changes how requests are handled. */
  plant?(cluster: StoredCluster): void;
}

const FLUSH_DELAY_MS = 1000;
/** The names that CreateTopics has got. Each run has its own names. */
const CREATED_TOPICS = new Set<string>();

/** The bugs by name. The first eleven imitate bugs of public brokers. */
export const STORAGE_BUGS: Readonly<Record<string, StorageBug>> = {
  "kill-aborts-without-marker": {
    recover(cluster, kills) {
      if (!kills.at(-1)) return;
      for (const producer of cluster.producers.values()) if (producer.partitions.size > 0) producer.producerEpoch++;
      for (const log of endTransactions(cluster, false)) log.batches.pop();
    },
  },
  "aborts-without-fencing": { recover: (cluster) => endTransactions(cluster, false) },
  "forgets-transactional-ids": { recover: forgetTransactions },
  "abort-key-lacks-topic": {
    recover({ logs }) {
      const aborts = logs.flatMap((log) => log.aborted.map((range) => ({ log, range })));
      for (const sameKey of groupsOf(aborts, ({ log, range }) => `${range.producerId} ${log.index}`))
        for (const { log, range } of sameKey)
          if (log !== sameKey[0].log) log.aborted.splice(log.aborted.indexOf(range), 1);
    },
  },
  "term-then-kill-forgets-transactions": {
    recover: (cluster, kills) => kills.at(-2) === false && kills.at(-1) && forgetTransactions(cluster),
  },
  "loses-writes-during-term": {
    load(entries) {
      const end = entries.findIndex(({ kind }) => kind === "stopping");
      return end < 0 ? entries : entries.slice(0, end);
    },
  },
  "kill-loses-recent-writes": {
    load(entries, wasKilled) {
      const lastStart = entries.findLastIndex(({ kind }) => kind === "start");
      return entries.filter(
        ({ time }, i) => !wasKilled || i <= lastStart || time < entries.at(-1)!.time - FLUSH_DELAY_MS,
      );
    },
  },
  "emptied-log-restarts-at-zero": editLogs(
    (log) => log.batches.length === 0 && Object.assign(log, { startOffset: 0n }),
  ),
  "kill-forgets-sequences": editLogs((log, wasKilled) => wasKilled && forgetSequences(log)),
  "concurrent-creations-fail": failOverlaps("CreateTopics"),
  "concurrent-commits-fail": failOverlaps("OffsetCommit"),

  "sequences-outlive-topic": {
    plant({ topics, script }) {
      const firstLogs = new Map<string, ScriptedLog>();
      script.before("Produce", "each", () => {
        for (const [
          name,
          {
            partitions: [log],
          },
        ] of topics) {
          const firstLog = firstLogs.get(name) ?? log!;
          firstLogs.set(name, firstLog);
          if (firstLog !== log) log!.findOriginal = (batch) => firstLog.findOriginal(batch);
        }
      });
    },
  },
  "keeps-nothing": { load: () => [] },
  "deleted-topic-returns": dropEntries("topic-deletion"),
  "new-topic-id": editEntries("topic", () => ({ topicId: newTopicId() })),
  "forgets-partition-count": editEntries("topic", () => ({ partitionCount: 1 })),
  "forgets-empty-topics": {
    recover({ topics }) {
      for (const [name, { partitions }] of topics)
        if (partitions.every(({ endOffset }) => endOffset === 0n)) topics.delete(name);
    },
  },
  "forgets-automatic-topics": {
    plant: ({ script }) =>
      script.after("CreateTopics", "each", ({ topics = [] }) => {
        for (const { name } of topics) CREATED_TOPICS.add(name!);
      }),
    recover({ topics }) {
      for (const name of topics.keys()) if (!CREATED_TOPICS.has(name)) topics.delete(name);
    },
  },
  "forgets-added-partitions": dropEntries("topic-growth"),
  "new-topic-gets-old-log": {
    plant({ logs, script }) {
      const oldLog = logs.findLast(({ batches }) => batches.length > 0);
      if (oldLog) script.after("CreateTopics", 1, () => logs.at(-1)!.store(oldLog.batches[0]!.bytes));
    },
  },

  "forgets-log-start": dropEntries("log-start"),
  "loads-last-megabyte": editLogs(({ batches }) => {
    let size = sumOf(batches, ({ bytes }) => bytes.length);
    while (size > 1 << 20) size -= batches.shift()!.bytes.length;
  }),
  "kill-loses-last-batch": editLogs((log, wasKilled) => wasKilled && log.batches.pop()),
  "loses-values": editRecords({ value: null }),
  "loses-headers": editRecords({ headers: [] }),
  "loses-timestamps": editRecords({ timestamp: 0 }),
  "loses-time-index": editLogs(({ batches }) => {
    for (const batch of batches) batch.records = [];
  }),
  "next-offset-counts-batches": editLogs(({ batches }) => {
    if (batches.length > 0) batches.at(-1)!.nextOffset = batches[0]!.baseOffset + BigInt(batches.length);
  }),
  "latest-offset-is-too-high": {
    plant({ topics, script }) {
      const oldNames = new Set(topics.keys());
      script.after("ListOffsets", "each", ({ topics: [{ name, partitions }] }: Body) => {
        if (oldNames.has(name) && partitions[0].offset > 0n) partitions[0].offset++;
      });
    },
  },

  "commit-key-lacks-group": {
    load: (entries) =>
      groupsOf(entries, (entry) => (entry.kind === "commit" ? entry.partition : entry)).map(
        (sameKey) => sameKey.at(-1)!,
      ),
  },
  "loses-commits": dropEntries("commit"),
  "first-commit-wins": {
    load: (entries) =>
      groupsOf(entries, (entry) => (entry.kind === "commit" ? `${entry.groupId} ${entry.partition}` : entry)).map(
        ([first]) => first,
      ),
  },
  "loses-commit-metadata": editEntries("commit", ({ commit }) => ({ commit: { ...commit, metadata: "" } })),

  "forgets-sequences": editLogs(forgetSequences),
  "retry-gets-last-offset": editLogs((log) => {
    const findOriginal = log.findOriginal.bind(log);
    log.findOriginal = (batch) => {
      const original = findOriginal(batch);
      return original && { ...original, baseOffset: original.lastOffset };
    };
  }),
  "log-forgets-epochs": {
    plant({ topics, script }) {
      const oldNames = new Set(topics.keys());
      script.after(
        "Produce",
        "each",
        ({
          responses: [
            {
              name,
              partitionResponses: [result],
            },
          ],
        }: Body) => {
          if (oldNames.has(name) && result.errorCode === errorCodes.INVALID_PRODUCER_EPOCH) result.errorCode = 0;
        },
      );
    },
  },
  "producer-ids-start-again": dropEntries("next-producer-id"),
  "epochs-start-again": editEntries("producer", ({ state }) => ({ state: { ...state, producerEpoch: -1 } })),
  "forgets-aborts": editLogs(({ aborted }) => aborted.splice(0)),
  "aborted-offsets-become-committed": editEntries("commits-end", () => ({ isCommit: true })),
  "loses-pending-offsets": { recover: ({ pendingCommits }) => pendingCommits.clear() },
  "open-transaction-never-ends": editEntries("producer", () => ({ partitions: [] })),
};

type EntryOf<Kind> = Extract<Entry, { kind: Kind }>;

function dropEntries(kind: Entry["kind"]): StorageBug {
  return { load: (entries) => entries.filter((entry) => entry.kind !== kind) };
}

function editEntries<Kind extends Entry["kind"]>(
  kind: Kind,
  edit: (entry: EntryOf<Kind>) => Partial<EntryOf<Kind>>,
): StorageBug {
  return {
    load: (entries) =>
      entries.map((entry) => (entry.kind === kind ? { ...entry, ...edit(entry as EntryOf<Kind>) } : entry)),
  };
}

function editLogs(edit: (log: ScriptedLog, wasKilled: boolean) => unknown): StorageBug {
  return { recover: ({ logs }, kills) => logs.map((log) => edit(log, kills.at(-1) === true)) };
}

function editRecords(fields: Partial<NewRecord>): StorageBug {
  return editEntries("batch", ({ bytes }) => {
    const batch = readBatches(bytes).batches[0] as Required<RecordBatch>;
    const { producerId, producerEpoch, baseSequence, transactional, control } = batch;
    const records = batch.records.map(({ key, value, timestamp, headers }) => ({
      key,
      value,
      timestamp,
      headers,
      ...fields,
    }));
    const edited = encodeBatch({ producerId, producerEpoch, baseSequence, transactional, control, records });
    return { bytes: assignOffsets(edited, batch.baseOffset, batch.partitionLeaderEpoch).bytes };
  });
}

/** The log no longer knows its producers. The bytes of the batches stay the same. */
function forgetSequences({ batches }: ScriptedLog): void {
  for (const batch of batches) batch.producerId = -1n;
}

/** Ends all open transactions, and returns the log of each marker. */
function endTransactions({ producers }: StoredCluster, isCommit: boolean): ScriptedLog[] {
  return [...producers.values()].flatMap(({ producerId, producerEpoch, partitions }) => {
    const logs = [...partitions];
    for (const log of logs) log.appendMarker(producerId, producerEpoch, isCommit);
    partitions.clear();
    return logs;
  });
}

/** The records of open transactions become visible, without a marker. */
function forgetTransactions(cluster: StoredCluster): void {
  cluster.pendingCommits.clear();
  for (const log of endTransactions(cluster, true)) log.batches.pop();
  cluster.producers.clear();
}

/** Requests share a temporary file. One that finds it in use takes effect, but gets an error. */
function failOverlaps(api: "CreateTopics" | "OffsetCommit"): StorageBug {
  return {
    plant({ script }) {
      let writerCount = 0;
      script.after(api, "each", async ({ topics }: Body) => {
        if (writerCount++ > 0)
          for (const topic of topics)
            for (const result of topic.partitions ?? [topic]) result.errorCode = errorCodes.UNKNOWN_SERVER_ERROR;
        await sleep(2);
        writerCount--;
      });
    },
  };
}
