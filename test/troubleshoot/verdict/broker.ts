// A small broker without sockets. Its log is the truth.
import { KwireError } from "../../../src/core/error/index.ts";
import { errorCodes, requests, responses } from "../../../src/core/messages/index.ts";
import { encodeBatch, iterateBatches } from "../../../src/public/records.ts";
import type { LogAccess } from "../../../src/troubleshoot/verdict/index.ts";
import { ShareGroup } from "./share-group.ts";

/** Fetch v12, ListOffsets v7, Metadata v12, OffsetFetch v7, DescribeConfigs v4 and DescribeShareGroupOffsets v1. */
const apiKeys = Object.entries({ 1: 12, 2: 7, 3: 12, 9: 7, 32: 4, 90: 1 }).map(([key, version]) => ({
  apiKey: Number(key),
  minVersion: version,
  maxVersion: version,
}));

export class Log {
  /** A marker is an empty string. */
  readonly values: string[] = [];
  batches: { end: number; bytes: Buffer }[] = [];
  start = 0;
  /** How many offsets the followers lack. */
  behind = 0;
  hasOpenTransaction = false;

  append(records: Uint8Array): void {
    const [batch] = iterateBatches(records);
    const bytes = Buffer.from(records);
    bytes.writeBigInt64BE(BigInt(this.values.length));
    for (const { value } of batch!.records()) this.values.push(batch!.control ? "" : Buffer.from(value!).toString());
    this.batches.push({ end: this.values.length, bytes });
    this.hasOpenTransaction = batch!.transactional && !batch!.control;
  }

  truncate(end: number): void {
    this.values.length = end;
    this.batches = this.batches.filter((batch) => batch.end <= end);
  }

  read(offset: number) {
    if (offset > this.values.length || offset < this.start) return { errorCode: errorCodes.OFFSET_OUT_OF_RANGE };
    const watermark = this.values.length - this.behind;
    const batches = this.batches.filter(({ end }) => end > offset && end <= watermark).slice(0, 50);
    return { highWatermark: BigInt(watermark), records: Buffer.concat(batches.map(({ bytes }) => bytes)) };
  }
}

export class Broker {
  readonly topics = new Map(["orders", "invoices", "dlq"].map((name) => [name, [new Log(), new Log()]]));
  /** The values of topic `orders`. */
  readonly logs: string[][] = this.topics.get("orders")!.map(({ values }) => values);
  /** With this error, it stores a batch and doesn't tell its offset. */
  errorCode = 0;
  /** Whether it tells the offset all the same. */
  tellsOffset = false;
  /** Whether it recognizes the retry of an idempotent producer. */
  isIdempotent = true;
  fetchError = 0;
  topicId = "AAAAAAAAAAAAAAAAAAAAAQ";
  /** The commit of group `billing` in `orders-0`. */
  committed = -1;
  readonly share = new ShareGroup(this);
  /** Runs whenever the verdict waits. */
  onPause = (): void => {};
  /** Makes the verdict's connections fail. */
  failure: KwireError | undefined;
  /** The API keys that the verdict has sent. */
  readonly asked = new Set<number>();
  readonly #offsets = new Map<string, number>();

  readonly access: LogAccess = {
    seeds: ["127.0.0.1:9092"],
    hasLogin: false,
    pause: async () => this.onPause(),
    connect: async () => ({
      versions: { errorCode: 0, apiKeys },
      close() {},
      exchange: async (codec, body) => {
        if (this.failure) throw this.failure;
        const frame = Buffer.from(codec.encodeFrame({ correlationId: 1 }, body as never));
        this.asked.add(frame.readInt16BE(4));
        return codec.response.decodeFrame(this.respond(frame)!).body;
      },
    }),
  };

  log(topic = "orders", index = 0): Log {
    return this.topics.get(topic)![index]!;
  }

  /** Writes a marker into each log that has an open transaction. */
  endTransaction(committed: boolean): void {
    const records = [{ timestamp: 1n, key: Buffer.from([0, 0, 0, +committed]), value: Buffer.alloc(6), headers: [] }];
    const marker = encodeBatch({ producerId: 7n, producerEpoch: 0, transactional: true, control: true, records });
    for (const log of [...this.topics.values()].flat()) if (log.hasOpenTransaction) log.append(marker);
  }

  respond(frame: Buffer): Uint8Array | undefined {
    const header = { correlationId: frame.readInt32BE(8) };
    switch (frame.readInt16BE(4)) {
      case 0:
        return this.#produce(frame, header);
      case 1:
        return responses.Fetch(12).encodeFrame(header, { responses: this.#fetch(frame) });
      case 2:
        return responses.ListOffsets(7).encodeFrame(header, { topics: this.#listOffsets(frame) });
      case 3:
        return responses.Metadata(12).encodeFrame(header, this.#metadata(frame));
      case 8:
        this.committed = Number(
          requests.OffsetCommit(8).decodeFrame(frame).body.topics[0]!.partitions[0]!.committedOffset,
        );
        return responses.OffsetCommit(8).encodeFrame(header, { topics: [{ name: "orders", partitions: [{}] }] });
      case 9: {
        const topics = [{ name: "orders", partitions: [{ committedOffset: BigInt(this.committed) }] }];
        return responses.OffsetFetch(7).encodeFrame(header, { topics });
      }
      case 12:
        return responses.Heartbeat(4).encodeFrame(header, {});
      case 13:
        return responses.LeaveGroup(2).encodeFrame(header, {});
      case 22:
        this.endTransaction(false);
        return responses.InitProducerId(3).encodeFrame(header, {});
      case 26:
        this.endTransaction(requests.EndTxn(3).decodeFrame(frame).body.committed);
        return responses.EndTxn(3).encodeFrame(header, {});
      case 28:
        return responses.TxnOffsetCommit(3).encodeFrame(header, {});
    }
    const response = this.share.respond(frame, header);
    if (!response) throw new KwireError("unexpected request", { code: "usage" });
    return response;
  }

  #produce(frame: Buffer, header: { correlationId: number }): Uint8Array | undefined {
    const { acks, topicData } = requests.Produce(9).decodeFrame(frame).body;
    const { name, partitionData } = topicData[0]!;
    const partitionResponses = partitionData.map(({ index, records }) => {
      const offset = this.#append(name, index, records!);
      return {
        index,
        errorCode: this.errorCode,
        baseOffset: BigInt(this.errorCode && !this.tellsOffset ? -1 : offset),
      };
    });
    return acks === 0
      ? undefined
      : responses.Produce(9).encodeFrame(header, { responses: [{ name, partitionResponses }] });
  }

  #append(topic: string, index: number, records: Uint8Array): number {
    const [batch] = iterateBatches(records);
    const log = this.log(topic, index);
    const key = `${topic} ${index} ${batch!.producerEpoch} ${batch!.baseSequence} ${batch!.count}`;
    if (this.isIdempotent && batch!.producerId >= 0n && this.#offsets.has(key)) return this.#offsets.get(key)!;
    this.#offsets.set(key, log.values.length);
    log.append(records);
    return this.#offsets.get(key)!;
  }

  #fetch(frame: Buffer) {
    const { topics } = requests.Fetch(12).decodeFrame(frame).body;
    return topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map(({ partition, fetchOffset }) => ({
        partitionIndex: partition,
        ...(this.fetchError ? { errorCode: this.fetchError } : this.log(topic, partition).read(Number(fetchOffset))),
      })),
    }));
  }

  #listOffsets(frame: Buffer) {
    const { topics } = requests.ListOffsets(7).decodeFrame(frame).body;
    return topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, timestamp }) => {
        const { start, values, batches } = this.log(name, partitionIndex);
        const first = batches.find(({ bytes }) => bytes.readBigInt64BE(35) >= timestamp)?.bytes.readBigInt64BE() ?? -1n;
        return { partitionIndex, offset: timestamp >= 0n ? first : BigInt(timestamp === -2n ? start : values.length) };
      }),
    }));
  }

  #metadata(frame: Buffer) {
    const partitions = [0, 1].map((partitionIndex) => ({ partitionIndex, leaderId: 1 }));
    const { topics, allowAutoTopicCreation } = requests.Metadata(12).decodeFrame(frame).body;
    return {
      // A client's request gets no brokers, so that the tap has no ports to open.
      brokers: allowAutoTopicCreation ? [] : [{ nodeId: 1, host: "127.0.0.1", port: 9092 }],
      topics: topics!.map(({ name }) =>
        this.topics.has(name!) ? { name, topicId: this.topicId, partitions } : { name, errorCode: 3 },
      ),
    };
  }
}
