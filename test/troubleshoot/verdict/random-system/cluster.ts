import { errorCodes, requests, responses } from "../../../../src/core/messages/index.ts";
import { iterateBatches } from "../../../../src/public/records.ts";
import { Broker, Log } from "../broker.ts";

type Offsets = { name?: string; partitions: { partitionIndex: number; committedOffset: bigint }[] }[];

/** The small broker with more topics, each with its own ID, and with commits for any group and partition. */
export class Cluster extends Broker {
  /** By group, topic and partition. */
  readonly commits = new Map<string, number>();
  readonly #pending = new Map<string, number>();
  readonly #indexes: number[];

  constructor(partitions: number) {
    super();
    this.#indexes = [0, 1].slice(0, partitions);
    this.share.limit = 10;
    for (const name of ["refunds", "audit", "alerts", "offers", "credits"])
      this.topics.set(name, [new Log(), new Log()]);
  }

  /** The values of a partition, as a read_committed consumer gets them. */
  readCommitted(topic: string, index: number): string[] {
    const values: string[] = [];
    const open: string[] = [];
    for (const batch of iterateBatches(Buffer.concat(this.log(topic, index).batches.map(({ bytes }) => bytes))))
      for (const { key, value } of batch.records()) {
        if (!batch.control) (batch.transactional ? open : values).push(Buffer.from(value!).toString());
        else if (key![3] === 1) values.push(...open.splice(0));
        else open.length = 0;
      }
    return values;
  }

  override endTransaction(committed: boolean): void {
    super.endTransaction(committed);
    if (committed) for (const [name, offset] of this.#pending) this.commits.set(name, offset);
    this.#pending.clear();
  }

  override respond(frame: Buffer): Uint8Array | undefined {
    const header = { correlationId: frame.readInt32BE(8) };
    switch (frame.readInt16BE(4)) {
      case 3:
        return responses.Metadata(12).encodeFrame(header, this.#describe(frame));
      case 8: {
        const { groupId, memberId, topics } = requests.OffsetCommit(8).decodeFrame(frame).body;
        return responses.OffsetCommit(8).encodeFrame(header, commit(this.commits, groupId, memberId, topics));
      }
      case 9: {
        const { groupId, topics: asked } = requests.OffsetFetch(7).decodeFrame(frame).body;
        const topics = (asked?.map(({ name }) => name) ?? [...this.topics.keys()]).map((name) => ({
          name,
          partitions: this.#indexes.map((partitionIndex) => ({
            partitionIndex,
            committedOffset: BigInt(this.commits.get(`${groupId} ${name} ${partitionIndex}`) ?? -1),
          })),
        }));
        return responses.OffsetFetch(7).encodeFrame(header, { topics });
      }
      case 28: {
        const { groupId, memberId, topics } = requests.TxnOffsetCommit(3).decodeFrame(frame).body;
        return responses.TxnOffsetCommit(3).encodeFrame(header, commit(this.#pending, groupId, memberId, topics));
      }
      default:
        return super.respond(frame);
    }
  }

  #describe(frame: Buffer) {
    const { topics, allowAutoTopicCreation } = requests.Metadata(12).decodeFrame(frame).body;
    const names = [...this.topics.keys()];
    return {
      brokers: allowAutoTopicCreation ? [] : [{ nodeId: 1, host: "127.0.0.1", port: 9092 }],
      topics: (topics?.map(({ name }) => name!) ?? names).map((name) => ({
        name,
        topicId: `${"ABCDEFGH"[names.indexOf(name)]}${this.topicId.slice(1)}`,
        partitions: this.#indexes.map((partitionIndex) => ({ partitionIndex, leaderId: 1 })),
      })),
    };
  }
}

/** It refuses the member `stale`. */
function commit(offsets: Map<string, number>, group: string, member: string, topics: Offsets) {
  const errorCode = member === "stale" ? errorCodes.UNKNOWN_MEMBER_ID : 0;
  for (const { name, partitions } of errorCode === 0 ? topics : [])
    for (const { partitionIndex, committedOffset } of partitions)
      offsets.set(`${group} ${name} ${partitionIndex}`, Number(committedOffset));
  return {
    topics: topics.map(({ name, partitions }) => ({
      name: name!,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
    })),
  };
}
