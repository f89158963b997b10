// Relations between the records and offsets of a whole run.
import { inBatch, inMarker, inPartition, inV10, inVersion, set, testBugs } from "./edited-cluster.ts";

const ABORT = "transaction-abort/fetch-after-end";
const ALL = "records/fetch-all";

// biome-ignore format: a bug is a line
testBugs([
  ["null records", 1, "Fetch", inPartition(set({ records: null })), "records/fetch-empty", /records: expected empty records, got null/],
  ["null records with an error", 1, "Fetch", inPartition(set({ records: null })), "records/fetch-after-end", /records: .* got null/],
  ["an empty marker", 1, "Fetch", inMarker((batch) => set({ value: new Uint8Array(0) })(batch.records[0])), ABORT, /value: expected 6 bytes, got 0/],
  ["another producer's marker", 1, "Fetch", inMarker(set({ producerId: 77n })), ABORT, /\[1\].producerId: .* got 77.* Produce v11 request/],
  ["another aborted producer", 1, "Fetch", inPartition(set({ abortedTransactions: [{ producerId: 77n, firstOffset: 0n }] })), ABORT, /producerId: .* got 77/],
  ["the record before a time", 1, "ListOffsets", inPartition(set({ offset: 2n })), "records/offset-between-times", /offset: expected 3, got 2/],
  ["an offset from a future epoch", 2, "ListOffsets", inPartition(set({ leaderEpoch: 77 })), "records/latest-offset", /leaderEpoch: expected at most/],
  ["a batch from a future epoch", 2, "Fetch", inBatch(set({ partitionLeaderEpoch: 77 })), ALL, /partitionLeaderEpoch: /],
  ["a wrong current leader", 2, "Fetch", inPartition(set({ currentLeader: { leaderId: 77, leaderEpoch: 0 } })), ALL, /currentLeader.leaderId: /],
  ["an append time that no record has", 2, "Produce", inPartition(set({ logAppendTimeMs: 5n })), ALL, /expected 5, .*logAppendTimeMs$/],
  ["a changed sequence", 2, "Fetch", inBatch(set({ baseSequence: 7 })), "idempotence/stored-once", /baseSequence: expected 0, got 7/],
  ["a wrong maximum timestamp", 2, "Fetch", inBatch((batch) => batch.maxTimestamp++), ALL, /maxTimestamp: /],
  ["a wrong last offset", 2, "Fetch", inBatch((batch) => batch.lastOffset++), ALL, /lastOffsetDelta: /],
  ["a marker outside its transaction", 2, "Fetch", inMarker(set({ transactional: false })), ABORT, /attributes: /],
  ["a session that nobody asked for", 2, "Fetch", set({ sessionId: 7 }), ALL, /^sessionId: expected 0, got 7/],
  ["an offset that is given twice", 2, "Produce", inVersion(5, inPartition(set({ baseOffset: 0n }))), "bytes/Produce", /baseOffset: expected at least 2/],
  ["a wrong value in one version", 2, "Fetch", inV10({ highWatermark: 7n }), "bytes/Fetch", /highWatermark: expected 0, got 7.* Fetch v4 /],
  ["another partition", 2, "Produce", inV10({ index: 7 }), "bytes/Produce/v10", /index: expected 0, got 7/],
]);
