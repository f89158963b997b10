import { checkAttached, isUint8Array } from "../wire/index.ts";
import { checkInt, invalid } from "./check-fields.ts";

const SEED = 0x9747b28c;
const MULTIPLIER = 0x5bd1e995;

/**
 * Returns the partition that Java's producer chooses for a key. A record without a key can go to any partition.
 * @param partitionCount all partitions of the topic, also those without a leader
 * @throws WireError `invalid-value` if the key isn't bytes, or the count isn't positive
 * @source Kafka 4.3.1, `BuiltInPartitioner.partitionForKey`
 */
export function choosePartition(key: Uint8Array, partitionCount: number): number {
  if (!isUint8Array(key)) throw invalid("expected bytes", "key");
  checkAttached(key);
  checkInt(partitionCount, "partitionCount", 32);
  if (partitionCount < 1) throw invalid(`expected 1 or more, got ${partitionCount}`, "partitionCount");
  return (hashMurmur2(key) & 0x7fff_ffff) % partitionCount;
}

function hashMurmur2(bytes: Uint8Array): number {
  const scramble = (word: number): number => Math.imul(word, MULTIPLIER);
  let hash = SEED ^ bytes.length;
  let word = 0;
  for (let at = 0; at < bytes.length; at++) {
    word |= bytes[at]! << (8 * (at % 4));
    if (at % 4 < 3) continue;
    word = scramble(word);
    hash = scramble(hash) ^ scramble(word ^ (word >>> 24));
    word = 0;
  }
  if (bytes.length % 4 > 0) hash = scramble(hash ^ word);
  hash = scramble(hash ^ (hash >>> 13));
  return hash ^ (hash >>> 15);
}
