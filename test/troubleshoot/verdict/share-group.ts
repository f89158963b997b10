// Share group `queue` on `orders-0`, for the small broker. test/e2e/troubleshoot/tap/share-verdict.test.ts tries the same on Kafka.
import { errorCodes, requests, responses } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/public/records.ts";
import type { Broker } from "./broker.ts";

export const [ACCEPT, RELEASE, REJECT, RENEW] = [1, 2, 3, 4];
export const LOCK_MS = 30_000;

interface SharedRecord {
  state: "available" | "acquired" | "done" | "archived";
  deliveries: number;
  member?: string;
}

type Header = { correlationId: number };
type Batches = { firstOffset: bigint; lastOffset: bigint; acknowledgeTypes: number[] }[];

export class ShareGroup {
  /** The group's first offset. */
  start = 0;
  limit = 3;
  maxRecords = 5;
  /** Kafka stores no offset before the first acknowledgement. */
  isStored = false;
  settings: Record<string, string> | undefined = { "share.auto.offset.reset": "earliest" };
  describeError = 0;
  /** Whether it writes rejected and exhausted records to topic `dlq`, without their keys and values. */
  hasDeadLetters = false;
  readonly #records: SharedRecord[] = [];
  readonly #broker: Broker;

  constructor(broker: Broker) {
    this.#broker = broker;
  }

  at(offset: number): SharedRecord {
    this.#records[offset] ??= { state: offset < this.start ? "done" : "available", deliveries: 0 };
    return this.#records[offset];
  }

  offsetsIn(...states: SharedRecord["state"][]): number[] {
    return [...(this.#broker.topics.get("orders")?.[0]?.values.keys() ?? [])].filter((offset) =>
      states.includes(this.at(offset).state),
    );
  }

  /** Ends all locks, as a timeout or a closed connection does. */
  unlock(): void {
    for (const offset of this.offsetsIn("acquired")) this.#release(offset);
  }

  respond(frame: Buffer, header: Header): Uint8Array | undefined {
    const { topicId } = this.#broker;
    switch (frame.readInt16BE(4)) {
      case 32: {
        const settings = this.settings && {
          ...this.settings,
          "share.delivery.count.limit": `${this.limit}`,
          "errors.deadletterqueue.topic.name": this.hasDeadLetters ? "dlq" : "",
        };
        const configs = Object.entries(settings ?? {}).map(([name, value]) => ({ name, value }));
        const errorCode = settings ? 0 : errorCodes.GROUP_AUTHORIZATION_FAILED;
        return responses.DescribeConfigs(4).encodeFrame(header, { results: [{ errorCode, configs }] });
      }
      case 76:
        return responses.ShareGroupHeartbeat(1).encodeFrame(header, { memberEpoch: 1 });
      case 78: {
        const { memberId, topics, maxRecords } = requests.ShareFetch(2).decodeFrame(frame).body;
        const acknowledgeErrorCode = this.#acknowledge(memberId!, topics[0]?.partitions[0]?.acknowledgementBatches);
        const partitions = [
          { acknowledgeErrorCode, ...this.#acquire(memberId!, Math.min(maxRecords, this.maxRecords)) },
        ];
        const body = { acquisitionLockTimeoutMs: LOCK_MS, responses: [{ topicId, partitions }] };
        return responses.ShareFetch(2).encodeFrame(header, body);
      }
      case 79: {
        const { memberId, topics } = requests.ShareAcknowledge(2).decodeFrame(frame).body;
        const errorCode = this.#acknowledge(memberId!, topics[0]?.partitions[0]?.acknowledgementBatches);
        const body = { acquisitionLockTimeoutMs: LOCK_MS, responses: [{ topicId, partitions: [{ errorCode }] }] };
        return responses.ShareAcknowledge(2).encodeFrame(header, body);
      }
      case 90: {
        const open = this.offsetsIn("available", "acquired");
        // Like Kafka's, the stored start offset stays behind.
        const stored = { startOffset: BigInt(open[0] ?? this.start), lag: BigInt(open.length) };
        const partitions = [this.isStored ? stored : { startOffset: -1n, lag: -1n }];
        const groups = [{ errorCode: this.describeError, topics: [{ topicName: "orders", partitions }] }];
        return responses.DescribeShareGroupOffsets(1).encodeFrame(header, { groups });
      }
      default:
        return undefined;
    }
  }

  #acquire(member: string, count: number) {
    const offsets = this.offsetsIn("available").slice(0, count);
    const acquiredRecords = offsets.map((offset) => {
      const { deliveries } = Object.assign(this.at(offset), { state: "acquired", member });
      this.at(offset).deliveries++;
      return { firstOffset: BigInt(offset), lastOffset: BigInt(offset), deliveryCount: deliveries + 1 };
    });
    return {
      acquiredRecords,
      records: offsets.length > 0 ? this.#broker.log().read(offsets[0]!).records! : Buffer.alloc(0),
    };
  }

  #acknowledge(member: string, batches: Batches = []): number {
    const marks = batches.flatMap(({ firstOffset, lastOffset, acknowledgeTypes: types }) =>
      Array.from({ length: Number(lastOffset - firstOffset) + 1 }, (_, i) => ({
        offset: Number(firstOffset) + i,
        record: this.at(Number(firstOffset) + i),
        type: types[i] ?? types[0],
      })),
    );
    if (marks.some(({ record }) => record.state !== "acquired" || record.member !== member))
      return errorCodes.INVALID_RECORD_STATE;
    for (const { offset, record, type } of marks) {
      if (type === RELEASE) this.#release(offset);
      else if (type !== RENEW) record.state = "done";
      if (type === REJECT && this.hasDeadLetters) this.writeDeadLetter(offset);
      this.isStored ||= type !== RENEW;
    }
    return 0;
  }

  writeDeadLetter(offset: number, group = "queue"): void {
    const origin = { topic: "orders", partition: 0, offset, group };
    const headers = Object.entries(origin).map(([name, value]) => ({ key: `__dlq.errors.${name}`, value: `${value}` }));
    this.#broker.log("dlq").append(encodeBatch({ records: [{ timestamp: BigInt(Date.now()), value: "", headers }] }));
  }

  #release(offset: number): void {
    const record = this.at(offset);
    if (record.deliveries >= this.limit && this.hasDeadLetters) this.writeDeadLetter(offset);
    record.state = record.deliveries >= this.limit ? "archived" : "available";
    this.isStored = true;
  }
}
