import { requests, responses } from "../../../src/core/messages/index.ts";
import { openSource } from "../../../src/traffic/analysis/index.ts";
import { type DiagnosisReport, diagnoseFiles, type ShownFinding } from "../../../src/traffic/diagnosis/index.ts";
import { ACK, FIN, PCAP_HEAD, RST, SYN, TcpScript } from "../capture/tcp-script.ts";

type Side = "client" | "broker";
type Codecs = Record<string, (version: number) => { encodeFrame(header: object, body: object): Uint8Array }>;

/** The time of second 0, which is 22:13:20 UTC. */
export const START = 1_700_000_000;

const MAX_SEGMENT = 65_000;

const VERSIONS = {
  ApiVersions: 2,
  ConsumerGroupHeartbeat: 0,
  DescribeGroups: 3,
  EndTxn: 2,
  Fetch: 11,
  Heartbeat: 3,
  InitProducerId: 3,
  JoinGroup: 5,
  LeaveGroup: 5,
  ListOffsets: 2,
  Metadata: 6,
  OffsetCommit: 7,
  Produce: 7,
  SaslAuthenticate: 1,
  SaslHandshake: 1,
  SyncGroup: 3,
};

/** `[0, 1, …]`. */
export const range = (length: number): number[] => Array.from({ length }, (_, i) => i);

/** So many times from `first` to `last`, with equal pauses. */
export const spread = (count: number, last: number, first = 0): number[] =>
  range(count).map((i) => first + ((last - first) * i) / Math.max(count - 1, 1));

/** Makes up traffic for a diagnosis. Times are in seconds, and calls can come in any order. */
export class Script {
  readonly #packets: { at: number; write: () => Buffer }[] = [];
  #port = 10_000;

  /** Makes a connection from 10.0.0.`host` to 10.0.0.`broker`:9092, without any packet. */
  socket({ host = 100, broker = 1 }: { host?: number; broker?: number } = {}): Peer["send"] {
    const tcp = new TcpScript({ port: this.#port++ });
    return (at, from, flags, data, isLost = false) => {
      const write = (): Buffer => {
        tcp.clock.time = START * 1e6 + Math.round(at * 1e6) - 50;
        const packet = tcp.packet(from, flags, data);
        packet[31] = from === "client" ? host : broker;
        packet[35] = from === "client" ? broker : host;
        if (!isLost) return packet;
        // The capture keeps only the headers, so the gap is certain at once.
        packet.writeUInt32LE(40, 8);
        return packet.subarray(0, 16 + 40);
      };
      this.#packets.push({ at, write });
    };
  }

  connect(clientId: string, { at = 0, ...ends }: { at?: number; host?: number; broker?: number } = {}): Peer {
    const send = this.socket(ends);
    send(at, "client", SYN);
    send(at, "broker", SYN | ACK);
    send(at, "client", ACK);
    return new Peer(clientId, send);
  }

  /** An attempt to connect gets a reset. */
  refuse(at: number, broker: number, host = 100): void {
    const send = this.socket({ broker, host });
    send(at, "client", SYN);
    send(at, "broker", RST | ACK);
  }

  /** Lets the capture go on, with a client of another broker. */
  until(at: number): this {
    this.connect("bystander", { at, broker: 99 }).ask(at, "ApiVersions", {}, {}, 0);
    return this;
  }

  async report(): Promise<DiagnosisReport> {
    const packets = this.#packets.sort((a, b) => a.at - b.at).map(({ write }) => write());
    return diagnoseFiles([await openSource(Buffer.concat([PCAP_HEAD, ...packets]))], {});
  }

  /** The severity and the ID of each finding, or `nothing`. */
  async verdict(): Promise<string> {
    const { findings } = await this.report();
    return findings.map(({ severity, id }) => `${severity} ${id}`).join(", ") || "nothing";
  }

  /** @throws Error unless there is exactly one */
  async finding(): Promise<ShownFinding> {
    const { findings } = await this.report();
    if (findings.length !== 1) throw new Error(`expected 1 finding, got [${findings.map(({ id }) => id)}]`);
    return findings[0]!;
  }
}

/** A Produce request of one batch, and its result. */
export interface Write {
  topic?: string;
  partition?: number;
  count?: number;
  size?: number;
  /** Batches with the same number have the same records. Without it, a batch has a producer ID. */
  content?: number | undefined;
  timestamp?: number;
  transactionalId?: string;
  acks?: number;
  errorCode?: number;
  offset?: number;
  /** Null means that there is no response. */
  latency?: number | null;
}

/** A Fetch request for one partition, and its result. */
export interface Read {
  offset: number;
  end: number;
  stable?: number;
  partition?: number;
  records?: Uint8Array;
  errorCode?: number;
  maxWaitMs?: number;
  isolationLevel?: number;
  replicaId?: number;
}

/** Writes the header of a record batch, with one record that fills it. @source DefaultRecordBatch */
export function batch({ count = 1, size = 80, content, timestamp = 1, offset = 0 }: Write = {}): Buffer {
  const bytes = Buffer.alloc(size);
  bytes.writeBigInt64BE(BigInt(offset), 0);
  bytes.writeInt32BE(size - 12, 8);
  bytes[16] = 2;
  bytes.writeBigInt64BE(BigInt(timestamp), 27);
  bytes.writeBigInt64BE(content === undefined ? 7n : -1n, 43);
  bytes.writeInt32BE(count, 57);
  bytes[61] = 2 * 18;
  bytes.writeInt32BE(content ?? 0, 70);
  return bytes;
}

/** A client's connection. */
export class Peer {
  readonly send: (at: number, from: Side, flags: number, data?: Uint8Array, isLost?: boolean) => void;
  readonly #clientId: string;
  #correlationId = 0;

  constructor(clientId: string, send: Peer["send"]) {
    this.#clientId = clientId;
    this.send = send;
  }

  /** @param response null if the broker never responds */
  ask(at: number, api: keyof typeof VERSIONS, request: object, response: object | null, latency = 0): this {
    const correlationId = this.#correlationId++;
    const frame = (codecs: unknown, header: object, body: object): Uint8Array =>
      (codecs as Codecs)[api]!(VERSIONS[api]).encodeFrame(header, body);
    this.#sendAll(at, "client", frame(requests, { correlationId, clientId: this.#clientId }, request));
    if (response) this.#sendAll(at + latency, "broker", frame(responses, { correlationId }, response));
    return this;
  }

  #sendAll(at: number, from: Side, bytes: Uint8Array): void {
    for (let start = 0; start < bytes.length; start += MAX_SEGMENT)
      this.send(at, from, ACK, bytes.subarray(start, start + MAX_SEGMENT));
  }

  close(at: number, by: Side = "client"): void {
    this.send(at, by, FIN | ACK);
    this.send(at, by === "client" ? "broker" : "client", FIN | ACK);
    this.send(at, by, ACK);
  }

  produce(at: number, write: Write = {}): this {
    const { topic: name = "orders", partition: index = 0, errorCode = 0, offset = 0, latency = 0, acks = 1 } = write;
    const topicData = [{ name, partitionData: [{ index, records: batch({ ...write, offset: 0 }) }] }];
    const partitionResponses = [{ index, errorCode, baseOffset: BigInt(errorCode ? -1 : offset) }];
    const request = { acks, timeoutMs: 30_000, transactionalId: write.transactionalId ?? null, topicData };
    const response = latency === null ? null : { responses: [{ name, partitionResponses }] };
    return this.ask(at, "Produce", request, response, latency ?? 0);
  }

  fetch(at: number, read: Read): this {
    const { offset, end, stable = end, partition = 0, records = null, errorCode = 0, ...options } = read;
    const topics = [{ topic: "orders", partitions: [{ partition, fetchOffset: BigInt(offset) }] }];
    const offsets = { highWatermark: BigInt(end), lastStableOffset: BigInt(stable) };
    const partitions = [{ partitionIndex: partition, errorCode, records, ...offsets }];
    return this.ask(
      at,
      "Fetch",
      { maxWaitMs: 500, ...options, topics },
      { responses: [{ topic: "orders", partitions }] },
    );
  }

  commit(
    at: number,
    offset: number,
    { groupId = "g", errorCode = 0 }: { groupId?: string; errorCode?: number } = {},
  ): this {
    const topics = (entry: object): object[] => [{ name: "orders", partitions: [entry] }];
    const request = { groupId, topics: topics({ committedOffset: BigInt(offset) }) };
    return this.ask(at, "OffsetCommit", request, { topics: topics({ errorCode }) });
  }

  listOffsets(at: number, errorCode: number, name = "orders"): this {
    const topics = (entry: object): object[] => [{ name, partitions: [entry] }];
    return this.ask(at, "ListOffsets", { topics: topics({}) }, { topics: topics({ errorCode }) });
  }

  /** @param entry the fields of the topic in the response */
  metadata(
    at: number,
    entry: { name?: string; errorCode?: number; partitions?: object[] } = {},
    host = "10.0.0.1",
  ): this {
    const { name = "orders" } = entry;
    const response = { brokers: [{ host, port: 9092 }], topics: [{ name, ...entry }] };
    return this.ask(at, "Metadata", { topics: [{ name }] }, response);
  }

  /** @param more the fields of the response that only a leader gets */
  join(at: number, memberId: string, generationId: number, latency = 0, more: object = {}): this {
    const request = { groupId: "g", sessionTimeoutMs: 45_000, rebalanceTimeoutMs: 300_000 };
    return this.ask(at, "JoinGroup", request, { memberId, generationId, protocolName: "range", ...more }, latency);
  }

  leave(at: number, memberId: string, reason: string | null = null): this {
    return this.ask(at, "LeaveGroup", { groupId: "g", members: [{ memberId, reason }] }, {});
  }
}
