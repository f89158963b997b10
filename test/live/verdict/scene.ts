// A tap without sockets, between clients that the test plays and a small broker. The broker's log is the truth.
import { requests, responses } from "../../../src/core/messages/index.ts";
import { Injector, RuleBook } from "../../../src/live/faults/index.ts";
import { observeEvents, type TapListener } from "../../../src/live/tap/index.ts";
import { Link } from "../../../src/live/tap/link.ts";
import { TapWatch } from "../../../src/live/verdict/index.ts";
import { encodeBatch, iterateBatches } from "../../../src/public/records.ts";
import { endpointOf } from "../../../src/traffic/capture/index.ts";
import { TopicNames } from "../../../src/traffic/dissect/index.ts";

export interface Sending {
  partition?: number;
  /** Of the records. By default, the time of sending. */
  timestamp?: number;
  sequence?: number;
  epoch?: number;
  acks?: number;
  compression?: "gzip";
  isTransactional?: boolean;
  /** The values for partition 1, in the same request. */
  also?: string[];
  /** Damages the batch. */
  change?: (batch: Buffer) => Buffer;
}

interface Connection {
  isOpen: boolean;
  /** The error codes of each response, by correlation ID. */
  results: Map<number, number[]>;
  close(by: "client" | "broker"): void;
  /** Sends a batch, and returns the correlation ID. */
  write(values: string[], sending?: Sending): number;
  /** Sends a batch, and waits 10 ms. */
  send(values: string[], sending?: Sending): Connection;
  end(committed: boolean): Connection;
  commitOffsets(): Connection;
  restart(): Connection;
}

const START_MS = 1_800_000_000_000;

function batchOf(values: string[], now: number, sending: Sending): Uint8Array {
  const { timestamp = now, sequence = -1, epoch = 0, compression = "none", isTransactional = false } = sending;
  return encodeBatch({
    producerId: sequence < 0 ? -1n : 7n,
    producerEpoch: epoch,
    baseSequence: sequence,
    compression,
    transactional: isTransactional,
    records: values.map((value) => ({
      timestamp: BigInt(timestamp),
      key: null,
      value: Buffer.from(value),
      headers: [],
    })),
  });
}

class Broker {
  readonly logs: string[][] = [[], []];
  /** With this error, it stores a batch and doesn't tell its offset. */
  errorCode = 0;
  /** Whether it tells the offset all the same. */
  tellsOffset = false;
  readonly #offsets = new Map<string, number>();

  respond(frame: Buffer): Uint8Array | undefined {
    const header = { correlationId: frame.readInt32BE(8) };
    if (frame.readInt16BE(4) === 26) return responses.EndTxn(3).encodeFrame(header, {});
    if (frame.readInt16BE(4) === 22) return responses.InitProducerId(3).encodeFrame(header, {});
    if (frame.readInt16BE(4) === 28) return responses.TxnOffsetCommit(3).encodeFrame(header, {});
    const { acks, topicData } = requests.Produce(9).decodeFrame(frame).body;
    const partitionResponses = topicData[0]!.partitionData.map(({ index, records }) => {
      const offset = this.#append(index, records!);
      return {
        index,
        errorCode: this.errorCode,
        baseOffset: BigInt(this.errorCode && !this.tellsOffset ? -1 : offset),
      };
    });
    if (acks === 0) return undefined;
    return responses.Produce(9).encodeFrame(header, { responses: [{ name: "orders", partitionResponses }] });
  }

  #append(index: number, records: Uint8Array): number {
    const [batch] = iterateBatches(records);
    const log = this.logs[index]!;
    const key = `${index} ${batch!.producerEpoch} ${batch!.baseSequence} ${batch!.count}`;
    if (batch!.producerId >= 0n && this.#offsets.has(key)) return this.#offsets.get(key)!;
    this.#offsets.set(key, log.length);
    for (const { value } of batch!.records()) log.push(Buffer.from(value!).toString());
    return this.#offsets.get(key)!;
  }
}

export function scene(rules: string[] = [], seed = 1, others: TapListener[] = []) {
  const names = new TopicNames();
  const watch = new TapWatch(names);
  const observer = observeEvents([watch, ...others], names, others.length > 0);
  const book = new RuleBook(seed);
  const injector = new Injector(book);
  const broker = new Broker();
  const clock = { ms: START_MS };
  const now = () => clock.ms * 1000;
  let timers: { at: number; then: () => void }[] = [];
  let port = 5000;
  let lastEpoch = 0;
  for (const rule of rules) book.add(rule);
  book.startClock(now);

  /** Lets time pass. The broker needs a millisecond for a request. */
  function pass(ms = 10): void {
    const end = clock.ms + ms;
    for (;;) {
      const [next, ...later] = timers.sort((a, b) => a.at - b.at);
      if (!next || next.at > end) break;
      timers = later;
      clock.ms = next.at;
      next.then();
    }
    clock.ms = end;
  }

  function connect(clientId = "shop") {
    const seen = observer.open(endpointOf("127.0.0.1", ++port), endpointOf("127.0.0.1", 9092), now());
    const wait = (ms: number, then: () => void) => void timers.push({ at: clock.ms + ms, then });
    const results = new Map<number, number[]>();
    let correlationId = 0;
    const close = (by: "client" | "broker"): void => {
      if (!connection.isOpen) return;
      connection.isOpen = false;
      link.abandon();
      seen.close({ how: "closed", by, time: now() });
      wait(2, () => seen.writes!.ended());
    };
    const link: Link = new Link(
      {
        addresses: { client: `127.0.0.1:${port}`, broker: "127.0.0.1:9092" },
        observer: seen,
        nodeId: () => 1,
        send(to, { parts }) {
          const frame = Buffer.concat(parts);
          if (frame.length < 4 + frame.readInt32BE()) return;
          if (to === "client") {
            const id = frame.readInt32BE(4);
            return void results.set(id, steps.has(id) ? [] : errorsIn(frame));
          }
          const response = broker.respond(frame);
          if (response) wait(1, () => link.push("broker", Buffer.from(response)));
        },
        close: () => close("broker"),
        endRequests() {},
        wait,
        route() {},
        now,
        warn() {},
        notice() {},
      },
      injector,
    );
    const steps = new Set<number>();
    /** Sends another request of a transaction, and waits 10 ms. */
    function step(codec: { encodeFrame(header: never, body: never): Uint8Array }, body: object): Connection {
      steps.add(++correlationId);
      const frame = codec.encodeFrame(
        { correlationId, clientId } as never,
        { transactionalId: "payments", ...body } as never,
      );
      link.push("client", Buffer.from(frame));
      pass();
      return connection;
    }
    const connection: Connection = {
      isOpen: true,
      results,
      close,
      write(values: string[], sending: Sending = {}): number {
        const { partition = 0, acks = -1, also, isTransactional } = sending;
        lastEpoch = sending.epoch ?? 0;
        const batch = batchOf(values, clock.ms, sending);
        const partitionData = [{ index: partition, records: sending.change?.(Buffer.from(batch)) ?? batch }];
        if (also) partitionData.push({ index: 1, records: batchOf(also, clock.ms, sending) });
        const transactionalId = isTransactional ? "payments" : null;
        const body = { acks, transactionalId, topicData: [{ name: "orders", partitionData }] };
        const frame = requests.Produce(9).encodeFrame({ correlationId: ++correlationId, clientId }, body);
        link.push("client", Buffer.from(frame));
        return correlationId;
      },
      send(values: string[], sending: Sending = {}) {
        connection.write(values, sending);
        pass();
        return connection;
      },
      end: (committed: boolean) => step(requests.EndTxn(3), { committed, producerId: 7n, producerEpoch: lastEpoch }),
      commitOffsets: () => step(requests.TxnOffsetCommit(3), { groupId: "billing" }),
      restart: () => step(requests.InitProducerId(3), {}),
    };
    return connection;
  }

  const report = () => watch.report({ rules: book.list(), seed, nodeIds: [1] });
  return { connect, pass, report, broker, book, clock, watch };
}

function errorsIn(frame: Buffer): number[] {
  const { body } = responses.Produce(9).decodeFrame(frame);
  return body.responses.flatMap((topic) => topic.partitionResponses.map(({ errorCode }) => errorCode));
}
