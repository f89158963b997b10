import { requests, retriable } from "../../../../src/core/messages/index.ts";
import type { scene } from "../scene.ts";
import type { Design } from "./design.ts";
import type { Host } from "./host.ts";

const CLIENT = "writer";
const PRODUCER = { transactionalId: "payments", producerId: 7n };
const MAX_TRIES = 20;

/** The producer of a service. */
export class Writer {
  /** Each topic and value, in the order of its first try, with the producer's epoch. */
  readonly sent = new Map<string, number>();
  readonly #kind: Design["producer"];
  readonly #host: Host;
  readonly #clock: ReturnType<typeof scene>["clock"];
  readonly #sequences = new Map<string, number>();
  #epoch = 0;

  constructor(kind: Design["producer"], host: Host, clock: ReturnType<typeof scene>["clock"]) {
    this.#kind = kind;
    this.#host = host;
    this.#clock = clock;
  }

  /** Gets a new epoch. With transactions, that aborts the open one. */
  start(): void {
    this.#epoch++;
    this.#sequences.clear();
    if (this.#kind === "transactional") this.#askUntilDone(requests.InitProducerId(3), PRODUCER);
  }

  /**
   * Returns whether a broker has confirmed the record.
   * @param retries whether it repeats a request after an error that allows that
   */
  send(topic: string, partition: number, value: string, retries: () => boolean): boolean {
    const name = `${topic}-${partition}`;
    const sequence = this.#kind === "plain" ? -1 : (this.#sequences.get(name) ?? 0);
    const isTransactional = this.#kind === "transactional";
    const sending = { topic, partition, sequence, epoch: this.#epoch, isTransactional, timestamp: this.#clock.ms };
    // After an abort, the service makes the record again.
    if (isTransactional && this.sent.get(`${topic} ${value}`) !== this.#epoch) this.sent.delete(`${topic} ${value}`);
    this.sent.set(`${topic} ${value}`, this.#epoch);
    for (let tries = 0; tries < MAX_TRIES; tries++) {
      const connection = this.#host.connectionOf(CLIENT);
      const id = connection.write([value], sending);
      this.#host.waitFor(connection, () => connection.results.has(id));
      const [code] = connection.results.get(id) ?? [];
      if (code === 0) return this.#sequences.set(name, sequence + 1) && true;
      if ((code !== undefined && !retriable(code)) || !retries()) break;
    }
    if (this.#kind === "idempotent") this.start();
    return false;
  }

  /** Returns whether the coordinator has taken the offsets. */
  addOffsets(request: object): boolean {
    const response = this.#host.ask(CLIENT, requests.TxnOffsetCommit(3), { ...PRODUCER, ...request });
    return response?.topics[0].partitions[0].errorCode === 0;
  }

  end(committed: boolean): void {
    this.#askUntilDone(requests.EndTxn(3), { ...PRODUCER, producerEpoch: this.#epoch, committed });
    if (!committed) this.start();
  }

  #askUntilDone(codec: Parameters<Host["ask"]>[1], body: object): void {
    for (let tries = 0; tries < MAX_TRIES; tries++) if (this.#host.ask(CLIENT, codec, body)?.errorCode === 0) return;
  }
}
