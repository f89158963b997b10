import { batch, type Peer } from "../../diagnosis/script.ts";
import { topicIdOf } from "../exchanges.ts";

/** A batch of acknowledgements. The types are 1 for accept, 2 for release and 3 for reject. */
export type Acknowledgement = [first: number, last: number, ...types: number[]];

const topicId = topicIdOf(1);

/** Gets a batch in the share group `s`, and acquires parts of it. */
export function acquire(
  peer: Peer,
  at: number,
  parts: [first: number, last: number, deliveries?: number][],
  records: Uint8Array = batch({ count: 20 }),
): Peer {
  const acquiredRecords = parts.map(([first, last, deliveryCount = 1]) => ({
    firstOffset: BigInt(first),
    lastOffset: BigInt(last),
    deliveryCount,
  }));
  const responses = [{ topicId, partitions: [{ records, acquiredRecords }] }];
  return peer.ask(at, "ShareFetch", { groupId: "s", maxWaitMs: 500 }, { responses });
}

/** Acknowledges records of that partition. The response can have an error for the request, or for a partition. */
export function acknowledge(
  peer: Peer,
  at: number,
  batches: Acknowledgement[],
  failure?: { errorCode: number; partitionIndex?: number } | null,
): Peer {
  const acknowledgementBatches = batches.map(([first, last, ...acknowledgeTypes]) => ({
    firstOffset: BigInt(first),
    lastOffset: BigInt(last),
    acknowledgeTypes,
  }));
  const request = { groupId: "s", topics: [{ topicId, partitions: [{ acknowledgementBatches }] }] };
  const response =
    failure?.partitionIndex === undefined ? failure : { responses: [{ topicId, partitions: [failure] }] };
  return peer.ask(at, "ShareAcknowledge", request, response === undefined ? {} : response);
}
