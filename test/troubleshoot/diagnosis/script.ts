import { gzipSync } from "node:zlib";
import { requests, responses } from "../../../src/core/messages/index.ts";
import { crc32c } from "../../../src/core/wire/index.ts";
import { openSource } from "../../../src/traffic/analysis/index.ts";
import {
  type DiagnosisReport,
  diagnoseFiles,
  type Finding,
  type ShownFinding,
} from "../../../src/troubleshoot/diagnosis/index.ts";
import { ACK, FIN, PCAP_HEAD, RST, SYN, TcpScript } from "../../traffic/capture/tcp-script.ts";

type Side = "client" | "broker";
type Codecs = Record<string, (version: number) => { encodeFrame(header: object, body: object): Uint8Array }>;

/** The time of second 0, which is 22:13:20 UTC. */
export const START = 1_700_000_000;

const MAX_SEGMENT = 65_000;
/** What gzip adds to a block that it only stores. */
const GZIP_OVERHEAD = 23;
const EMPTY_RECORD = Buffer.from([12, 0, 0, 0, 1, 1, 0]);
/** In place of TCP's flags, it sends the last packet again. */
const AGAIN = -1;

const VERSIONS = {
  ApiVersions: 2,
  BeginQuorumEpoch: 1,
  BrokerHeartbeat: 1,
  ConsumerGroupHeartbeat: 0,
  CreateTopics: 4,
  DeleteTopics: 3,
  DescribeGroups: 3,
  DescribeQuorum: 2,
  ElectLeaders: 2,
  EndQuorumEpoch: 1,
  EndTxn: 2,
  Fetch: 11,
  FetchSnapshot: 1,
  FindCoordinator: 2,
  GetTelemetrySubscriptions: 0,
  Heartbeat: 3,
  InitProducerId: 3,
  JoinGroup: 5,
  LeaveGroup: 5,
  ListOffsets: 2,
  Metadata: 6,
  OffsetCommit: 7,
  OffsetFetch: 5,
  Produce: 7,
  PushTelemetry: 0,
  SaslAuthenticate: 1,
  SaslHandshake: 1,
  ShareAcknowledge: 1,
  ShareFetch: 1,
  StreamsGroupHeartbeat: 0,
  SyncGroup: 3,
  TxnOffsetCommit: 2,
  Vote: 2,
};

/** `[0, 1, …]`. */
export const range = (length: number): number[] => Array.from({ length }, (_, i) => i);

/** So many times from `first` to `last`, with equal pauses. */
export const spread = (count: number, last: number, first = 0): number[] =>
  range(count).map((i) => first + ((last - first) * i) / Math.max(count - 1, 1));

/** The severity and the ID of each finding, or `nothing`. */
export function verdictOf(findings: readonly Finding[]): string {
  return findings.map(({ severity, id }) => `${severity} ${id}`).join(", ") || "nothing";
}

/** Makes up traffic for a diagnosis. Times are in seconds, and calls can come in any order. */
export class Script {
  readonly #packets: { at: number; write: () => Buffer }[] = [];
  /** The next offset of each partition, in the order of the calls. */
  readonly #ends = new Map<string, number>();
  #port = 10_000;

  /** Makes a connection from 10.0.0.`host` to 10.0.0.`broker`:9092, without any packet. */
  socket({ host = 100, broker = 1 }: { host?: number; broker?: number } = {}): Peer["send"] {
    const tcp = new TcpScript({ port: this.#port++ });
    let last: Buffer;
    return (at, from, flags, data, isLost = false) => {
      const write = (): Buffer => {
        tcp.clock.time = START * 1e6 + Math.round(at * 1e6) - 50;
        const packet = tcp.packet(from, flags === AGAIN ? 0 : flags, data);
        if (flags === AGAIN) return Buffer.concat([packet.subarray(0, 8), last.subarray(8)]);
        last = packet;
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
    return new Peer(clientId, send, this.#ends);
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

  /** The capture loses a response on a connection of its own. By default, no other has its client or its broker. */
  lose(at: number, clientId = "unlucky", broker = 99): this {
    const peer = this.connect(clientId, { at, broker }).ask(at, "ApiVersions", {}, {});
    peer.lose(at).close(at);
    return this;
  }

  /** Writes the capture. Call it only once. */
  bytes(): Buffer {
    return Buffer.concat([PCAP_HEAD, ...this.#packets.sort((a, b) => a.at - b.at).map(({ write }) => write())]);
  }

  async report(): Promise<DiagnosisReport> {
    return diagnoseFiles([await openSource(this.bytes())], {});
  }

  async verdict(): Promise<string> {
    return verdictOf((await this.report()).findings);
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
  /** Of such a producer. By default, its ID is 7, and its epoch and sequence number are 0. */
  producerId?: number;
  epoch?: number;
  sequence?: number;
  timestamp?: number;
  /** How much later the last record was made. */
  spanMs?: number;
  transactionalId?: string;
  isCompressed?: boolean;
  acks?: number;
  errorCode?: number;
  /** By default, the partition's next one. */
  offset?: number;
  /** One for each record. They replace `count` and `size`. */
  keys?: (string | null)[];
  /** Changes the bytes of the batch. */
  spoil?: (bytes: Buffer) => Buffer;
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
  minBytes?: number;
  /** The log start offset. */
  start?: number;
  topic?: string;
  latency?: number;
}

/** Writes a valid record batch. It is larger than `size` if its records don't fit. @source DefaultRecordBatch */
export function batch(write: Write = {}): Buffer {
  const { keys, count = keys?.length ?? 1, size = 80, content, timestamp = 1, offset = 0, isCompressed } = write;
  const recordsSize = size - 61 - (isCompressed ? GZIP_OVERHEAD : 0);
  const records = keys ? Buffer.concat(keys.map(recordWith)) : fillRecords(count, recordsSize, content);
  const bytes = Buffer.concat([Buffer.alloc(61), isCompressed ? gzipSync(records, { level: 0 }) : records]);
  bytes.writeBigInt64BE(BigInt(offset), 0);
  bytes.writeInt32BE(bytes.length - 12, 8);
  bytes[16] = 2;
  bytes[22] = (write.transactionalId ? 16 : 0) + (write.isCompressed ? 1 : 0);
  bytes.writeInt32BE(count - 1, 23);
  bytes.writeBigInt64BE(BigInt(timestamp), 27);
  bytes.writeBigInt64BE(BigInt(timestamp + (write.spanMs ?? 0)), 35);
  bytes.writeBigInt64BE(content === undefined ? BigInt(write.producerId ?? 7) : -1n, 43);
  bytes.writeInt16BE(write.epoch ?? 0, 51);
  bytes.writeInt32BE(write.sequence ?? 0, 53);
  bytes.writeInt32BE(count, 57);
  return write.spoil?.(seal(bytes)) ?? seal(bytes);
}

/** Gives a batch its right CRC. */
export function seal(bytes: Buffer): Buffer {
  bytes.writeUInt32BE(crc32c(bytes.subarray(21)), 17);
  return bytes;
}

/** Writes records that have a size together. The first one has `content` in its value, and fills the rest. */
function fillRecords(count: number, size: number, content = 0): Buffer {
  if (count <= 0) return Buffer.alloc(0);
  const others = Buffer.concat(range(count - 1).map(() => EMPTY_RECORD));
  const makeFirst = (valueSize: number): Buffer => {
    const value = Buffer.alloc(valueSize);
    value.writeInt32BE(content);
    const body = Buffer.concat([Buffer.from([0, 0, 0, 1, ...varint(valueSize)]), value, Buffer.alloc(1)]);
    return Buffer.concat([Buffer.from(varint(body.length)), body]);
  };
  let valueSize = Math.max(size - others.length - 13, 4);
  while (makeFirst(valueSize).length + others.length < size) valueSize++;
  return Buffer.concat([makeFirst(valueSize), others]);
}

function varint(value: number): number[] {
  const bytes: number[] = [];
  let rest = 2 * value;
  for (; rest > 0x7f; rest >>= 7) bytes.push((rest & 0x7f) | 0x80);
  return [...bytes, rest];
}

/** Writes a record without a value. Its key must be short. */
function recordWith(key: string | null, index: number): Buffer {
  const body = [0, 0, 2 * (index % 64), key === null ? 1 : 2 * key.length, ...Buffer.from(key ?? ""), 0, 0];
  return Buffer.from([2 * body.length, ...body]);
}

/** The timestamp of a record that is made at a time. */
export const stampAt = (at: number): number => Math.round(1000 * (START + at));

/** A client's connection. */
export class Peer {
  readonly send: (at: number, from: Side, flags: number, data?: Uint8Array, isLost?: boolean) => void;
  readonly #clientId: string;
  readonly #ends: Map<string, number>;
  #correlationId = 0;
  #versions = VERSIONS;

  constructor(clientId: string, send: Peer["send"], ends: Map<string, number>) {
    this.#ends = ends;
    this.#clientId = clientId;
    this.send = send;
  }

  /** Sends its later requests in other versions. */
  speaks(versions: Partial<typeof VERSIONS>): this {
    this.#versions = { ...this.#versions, ...versions };
    return this;
  }

  /** @param response null if the broker never responds */
  ask(at: number, api: keyof typeof VERSIONS, request: object, response: object | null, latency = 0): this {
    const correlationId = this.#correlationId++;
    const frame = (codecs: unknown, header: object, body: object): Uint8Array =>
      (codecs as Codecs)[api]!(this.#versions[api]).encodeFrame(header, body);
    this.#sendAll(at, "client", frame(requests, { correlationId, clientId: this.#clientId }, request));
    if (response) this.#sendAll(at + latency, "broker", frame(responses, { correlationId }, response));
    return this;
  }

  #sendAll(at: number, from: Side, bytes: Uint8Array): void {
    for (let start = 0; start < bytes.length; start += MAX_SEGMENT)
      this.send(at, from, ACK, bytes.subarray(start, start + MAX_SEGMENT));
  }

  /** The capture loses a response. */
  lose(at: number): this {
    this.ask(at, "ApiVersions", {}, null).send(at, "broker", ACK, new Uint8Array(20), true);
    return this.ask(at, "ApiVersions", {}, {}).ask(at, "ApiVersions", {}, {});
  }

  /** TCP sends the last packet again. */
  resend(at: number): this {
    this.send(at, "client", AGAIN);
    return this;
  }

  close(at: number, by: Side = "client"): void {
    this.send(at, by, FIN | ACK);
    this.send(at, by === "client" ? "broker" : "client", FIN | ACK);
    this.send(at, by, ACK);
  }

  produce(at: number, write: Write = {}): this {
    const { topic: name = "orders", partition: index = 0, errorCode = 0, latency = 0, acks = 1 } = write;
    const { offset = this.#ends.get(`${name}-${index}`) ?? 0, count = write.keys?.length ?? 1 } = write;
    if (errorCode === 0 && latency !== null) this.#ends.set(`${name}-${index}`, offset + count);
    const topicData = [{ name, partitionData: [{ index, records: batch({ ...write, offset: 0 }) }] }];
    const partitionResponses = [{ index, errorCode, baseOffset: BigInt(errorCode ? -1 : offset) }];
    const request = { acks, timeoutMs: 30_000, transactionalId: write.transactionalId ?? null, topicData };
    const response = latency === null ? null : { responses: [{ name, partitionResponses }] };
    return this.ask(at, "Produce", request, response, latency ?? 0);
  }

  fetch(at: number, read: Read): this {
    const { offset, end, stable = end, partition = 0, records = null, errorCode = 0, ...rest } = read;
    const { topic = "orders", latency = 0, start = -1, ...options } = rest;
    const topics = [{ topic, partitions: [{ partition, fetchOffset: BigInt(offset) }] }];
    const offsets = { highWatermark: BigInt(end), lastStableOffset: BigInt(stable), logStartOffset: BigInt(start) };
    const partitions = [{ partitionIndex: partition, errorCode, records, ...offsets }];
    return this.ask(
      at,
      "Fetch",
      { maxWaitMs: 500, ...options, topics },
      { responses: [{ topic, partitions }] },
      latency,
    );
  }

  commit(
    at: number,
    offset: number,
    { groupId = "g", errorCode = 0, partition = 0 }: { groupId?: string; errorCode?: number; partition?: number } = {},
  ): this {
    const topics = (entry: object): object[] => [
      { name: "orders", partitions: [{ partitionIndex: partition, ...entry }] },
    ];
    const request = { groupId, topics: topics({ committedOffset: BigInt(offset) }) };
    return this.ask(at, "OffsetCommit", request, { topics: topics({ errorCode }) });
  }

  /** Fetches so many records from an offset on. They are the last ones. */
  read(at: number, offset: number, count: number, more: Partial<Read> = {}): this {
    return this.fetch(at, { offset, end: offset + count, records: batch({ offset, count }), ...more });
  }

  /** Describes the topic `orders`, with the leader of each partition. Broker N is at 10.0.0.N. */
  leaders(at: number, leaders: number[], nodes = [...new Set(leaders)]): this {
    const brokers = nodes.map((nodeId) => ({ nodeId, host: `10.0.0.${nodeId}`, port: 9092 }));
    const partitions = leaders.map((leaderId, partitionIndex) => ({ partitionIndex, leaderId }));
    return this.ask(at, "Metadata", {}, { brokers, topics: [{ name: "orders", partitions }] });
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
