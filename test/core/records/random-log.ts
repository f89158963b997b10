import { COMPRESSION_TYPES } from "../../../src/core/compression/index.ts";
import { BATCH, encodeBatch, encodeMessageSet } from "../../../src/core/records/index.ts";
import { crc32c } from "../../../src/core/wire/index.ts";
import { damaged } from "../../random.ts";
import type { Partition } from "./cursor-outcomes.ts";

/** Returns a fetched partition with transactions, gaps and old messages. Some are damaged or truncated. */
export function generateLog(random: () => number): { partition: Partition; fetchOffset: bigint } {
  const below = (limit: number) => Math.floor(random() * limit);
  const pick = <T>(choices: readonly T[]) => choices[below(choices.length)]!;
  const makePayload = () => {
    const bytes = Uint8Array.from({ length: below(pick([3, 16, 60, 300])) }, () => 97 + below(26));
    if (random() < 0.3) bytes[below(bytes.length)] = below(256);
    return pick([null, "Zoë 🚀".repeat(below(9)), bytes, bytes, bytes]);
  };
  const firstOffset = pick([0n, 2n ** 32n - 9n, 2n ** 53n - 9n, 2n ** 63n - 9000n]);
  let offset = firstOffset - 1n;
  const takeOffset = () => (offset += pick([1n, 1n, 1n, 5n]));
  const openTransactions = new Map<bigint, bigint>();
  const abortedTransactions: { producerId: bigint; firstOffset: bigint }[] = [];

  function makeBatch(): Uint8Array {
    const producerId = 2n ** 60n + BigInt(below(3));
    const producer = { producerId, producerEpoch: 0, baseSequence: 0, transactional: true };
    const opened = openTransactions.get(producerId);
    if (opened !== undefined && random() < 0.5) {
      const type = below(2);
      if (type === 0) abortedTransactions.unshift({ producerId, firstOffset: opened });
      openTransactions.delete(producerId);
      const marker = { offset: takeOffset(), key: Uint8Array.of(0, 0, 0, type), value: new Uint8Array(6) };
      return encodeBatch({ ...producer, baseTimestamp: -1, control: true, records: [marker] });
    }
    const baseOffset = offset + 1n;
    const records = Array.from({ length: below(7) }, () => ({
      offset: takeOffset(),
      timestamp: pick([1_700_000_000_000n, 1_700_000_000_000n, 2n ** 62n]) + BigInt(below(10 ** below(11))),
      key: makePayload(),
      value: makePayload(),
    }));
    if (random() < 0.1)
      return encodeMessageSet({ magic: pick([0, 1]), compression: pick(["none", "snappy"]), records });
    const isTransactional = random() < 0.5;
    if (isTransactional) openTransactions.set(producerId, opened ?? baseOffset);
    const makeHeaders = () =>
      Array.from({ length: pick([0, 0, 2]) }, () => ({ key: pick(["", "trace", "é"]), value: makePayload() }));
    return encodeBatch({
      ...(isTransactional && producer),
      baseOffset,
      lastOffset: records.length > 0 && random() < 0.7 ? offset : takeOffset(),
      partitionLeaderEpoch: below(9),
      timestampType: pick(["CreateTime", "CreateTime", "LogAppendTime"]),
      compression: random() < 0.5 ? "none" : pick(COMPRESSION_TYPES),
      records: records.map((record) => ({ ...record, headers: makeHeaders() })),
    });
  }

  const batches = Array.from({ length: 1 + below(12) }, makeBatch);
  if (random() < 0.5) {
    const index = below(batches.length);
    const batch = Buffer.from(damaged(batches[index]!, random));
    // With a right CRC, the damage reaches the later checks.
    if (random() < 0.7 && batch.length > BATCH.attributes.at)
      batch.writeUint32BE(crc32c(batch.subarray(BATCH.attributes.at)), BATCH.crc.at);
    batches[index] = batch;
  }
  const log = Buffer.concat(batches);
  const records = random() < 0.2 ? log.subarray(0, below(log.length)) : log;
  return { partition: { records, abortedTransactions }, fetchOffset: firstOffset + BigInt(below(pick([1, 20]))) };
}
