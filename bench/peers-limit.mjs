// @ts-nocheck: values of every message pass through here.
// The limit of V8, as a column of `peers.ts`: the smallest programs that make the same values as kwire. They know where
// everything is in these very bytes and check nothing, so they aren't codecs.
import { workloads as kwire } from "./peers-codec.mjs";

const { latin1Slice } = Buffer.prototype;
const listOf = (...items) => items;

/** Returns the fastest function that makes a string of `size` ASCII bytes. */
function textOf(size) {
  if (size > 32) return (bytes, at) => latin1Slice.call(bytes, at, at + size);
  const codes = Array.from({ length: size }, (_, i) => `bytes[at + ${i}]`);
  return new Function("bytes", "at", `return String.fromCharCode(${codes})`);
}
const [text5, text8, text15, text18, text22, text24, text55] = [5, 8, 15, 18, 22, 24, 55].map(textOf);
const int64 = (number) => BigInt.asIntN(64, 5_000_000_000n + BigInt(number | 0));

const apiVersions = (bytes) => ({ clientSoftwareName: text8(bytes, 1), clientSoftwareVersion: text5(bytes, 10) });

const heartbeat = (bytes) => ({
  groupId: text15(bytes, 1),
  generationId: bytes[19],
  memberId: text55(bytes, 21),
  groupInstanceId: null,
});

/** A UUID is any text of 22 characters here. */
function vote(bytes) {
  const partition = {
    partitionIndex: bytes[51],
    replicaEpoch: bytes[55],
    replicaId: bytes[59],
    replicaDirectoryId: text22(bytes, 60),
    voterDirectoryId: text22(bytes, 76),
    lastOffsetEpoch: bytes[95],
    lastOffset: int64(bytes[103]),
    preVote: true,
  };
  const topic = { topicName: text18(bytes, 29), partitions: [partition] };
  return { clusterId: text22(bytes, 1), voterId: bytes[26], topics: [topic] };
}

/** Makes the objects of 10 topics with 10 partitions, without reading their numbers. */
function fetched(bytes) {
  const { buffer } = bytes;
  const responses = new Array(10);
  for (let topic = 0; topic < 10; topic++) {
    const partitions = new Array(10);
    for (let i = 0; i < 10; i++)
      partitions[i] = {
        partitionIndex: i,
        errorCode: 0,
        highWatermark: int64(i),
        lastStableOffset: int64(i + 1),
        logStartOffset: int64(i + 2),
        abortedTransactions: null,
        preferredReadReplica: -1,
        records: new Uint8Array(buffer, i, 16_000),
        divergingEpoch: { epoch: -1, endOffset: 0n },
        currentLeader: { leaderId: -1, leaderEpoch: -1 },
        snapshotId: { endOffset: 0n, epoch: -1 },
      };
    responses[topic] = { topicId: text22(bytes, topic), partitions };
  }
  return { responses };
}

function Partition(i) {
  this.errorCode = 0;
  this.partitionIndex = i;
  this.leaderId = i;
  this.leaderEpoch = i;
  this.replicaNodes = listOf(i, i, i);
  this.isrNodes = listOf(i, i, i);
  this.offlineReplicas = listOf();
}

/** Makes the objects of 100 topics with 50 partitions, without reading their numbers. */
function metadata(bytes) {
  const topics = new Array(100);
  for (let topic = 0; topic < 100; topic++) {
    const partitions = new Array(50);
    for (let i = 0; i < 50; i++) partitions[i] = new Partition(i);
    topics[topic] = { name: text24(bytes, topic), topicId: text22(bytes, topic), partitions };
  }
  return { topics };
}

/** Writes only the numbers of the partitions, into new memory. */
function writeMetadata({ topics }) {
  const bytes = Buffer.allocUnsafeSlow(215_316);
  const view = new DataView(bytes.buffer);
  let at = 0;
  for (const { partitions } of topics)
    for (let i = 0; i < partitions.length; i++) {
      const partition = partitions[i];
      view.setInt16(at, partition.errorCode);
      view.setInt32(at + 2, partition.partitionIndex);
      view.setInt32(at + 6, partition.leaderId);
      view.setInt32(at + 10, partition.leaderEpoch);
      at = writeList(view, at + 14, partition.replicaNodes);
      at = writeList(view, at, partition.isrNodes);
      at = writeList(view, at, partition.offlineReplicas);
      view.setInt8(at++, 0);
    }
  return bytes;
}

function writeList(view, at, list) {
  view.setInt8(at, list.length + 1);
  for (let i = 0; i < list.length; i++) view.setInt32(at + 1 + 4 * i, list[i]);
  return at + 1 + 4 * list.length;
}

/** Makes a view for each key and value, without reading a byte. */
function records({ buffer }) {
  let count = 0;
  for (let i = 0; i < 10_000; i++)
    if (new Uint8Array(buffer, i, 8).length && new Uint8Array(buffer, i, 92).length) count++;
  return count;
}

export const name = "limit";
export const workloads = {
  "metadata-v12": { decode: metadata, input: kwire["metadata-v12"].decode, encode: writeMetadata, exact: "size" },
  "fetch-v17": { decode: fetched },
  "apiversions-v3": { decode: apiVersions },
  "heartbeat-v4": { decode: heartbeat },
  "vote-v2": { decode: vote },
  "records-none": { iterate: records },
};
