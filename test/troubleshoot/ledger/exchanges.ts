import { type BatchContent, batchBytes } from "./batches.ts";
import { Dice } from "./simulation/dice.ts";
import type { Identity } from "./simulation/facts.ts";
import { Network, pcapOf, type Question } from "./simulation/network.ts";

/** A batch, and the offset that a broker gives it. */
export interface Write extends Partial<BatchContent> {
  offset: number;
  topic?: string;
  /** Takes the place of the name. */
  topicId?: string;
  acks?: number;
  timeout?: Question["timeout"];
}

/** Writes a capture by hand. Each exchange takes a second, and is about partition 0. */
export class Exchanges {
  readonly #network = new Network(new Dice(1));
  readonly #clients = new Map<string, Identity>();
  #batches = 0;

  get pcap(): Buffer {
    return pcapOf(this.#network.packets());
  }

  ask(clientId: string, broker: number, question: Question): this {
    const client = this.#clients.get(clientId) ?? { clientId, host: 20 };
    this.#clients.set(clientId, client);
    this.#network.ask(client, broker, question);
    this.#network.now += 1000;
    return this;
  }

  /** A batch has 5 records by default. */
  produce(broker: number, write: Write, clientId = "till"): this {
    const { offset, topic: name = "orders", topicId, acks = 1, timeout } = write;
    const content = { length: 5, value: this.#batches++, timestamp: 1.7e12 + this.#network.now, ...write };
    const topic = topicId ? { topicId } : { name };
    const topicData = [{ ...topic, partitionData: [{ index: 0, records: batchBytes(0, content) }] }];
    const responses = [{ ...topic, partitionResponses: [{ index: 0, baseOffset: BigInt(offset) }] }];
    const response = acks === 0 ? undefined : { responses };
    return this.ask(clientId, broker, {
      api: "Produce",
      version: topicId ? 13 : 9,
      request: { acks, topicData },
      response,
      timeout,
    });
  }

  /** Gets one batch of 5 records. */
  fetch(clientId: string, offset: number, end: number, topic = "orders"): this {
    const entry = { partitionIndex: 0, highWatermark: BigInt(end), records: batchBytes(offset, { length: 5 }) };
    return this.ask(clientId, 1, {
      api: "Fetch",
      version: 11,
      request: { topics: [{ topic, partitions: [{ partition: 0, fetchOffset: BigInt(offset) }] }] },
      response: { responses: [{ topic, partitions: [entry] }] },
    });
  }

  commit(clientId: string, groupId: string, offset: number, timeout?: Question["timeout"]): this {
    const topics = (entry: object): object[] => [{ name: "orders", partitions: [{ partitionIndex: 0, ...entry }] }];
    const request = { groupId, topics: topics({ committedOffset: BigInt(offset) }) };
    return this.ask(clientId, 1, {
      api: "OffsetCommit",
      version: 8,
      request,
      response: { topics: topics({}) },
      timeout,
    });
  }

  metadata(topicId: string, name = "orders"): this {
    const response = { topics: [{ name, topicId }] };
    return this.ask("admin", 1, { api: "Metadata", version: 12, request: { topics: null }, response });
  }

  /** Ends the connections to a broker. */
  stop(broker: number): this {
    this.#network.stop(broker);
    return this;
  }
}

/** Makes a topic ID from a small number. */
export const topicIdOf = (number: number): string => Buffer.alloc(16, number).toString("base64url");
