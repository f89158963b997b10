import { requests, responses } from "../../../../src/core/messages/index.ts";
import { ACK, FIN, PCAP_HEAD, SYN, TcpScript } from "../../../traffic/capture/tcp-script.ts";
import type { Dice } from "./dice.ts";
import type { Call, Fact, Identity } from "./facts.ts";

type Side = "client" | "broker";
type Codecs = Record<string, (version: number) => { encodeFrame(header: object, body: object): Uint8Array }>;

/** A TCP segment. Its time is in ms. */
export interface Packet {
  time: number;
  broker: number;
  from: Side;
  hasData: boolean;
  bytes: Buffer;
}

/** A request, and what the broker does with it. */
export interface Question {
  api: keyof typeof requests;
  version: number;
  request: object;
  /** Undefined with acks=0. */
  response: object | undefined;
  facts?: Fact[];
  /** The client gives up and closes the connection. The response comes after that, or never. */
  timeout?: "late" | "silent" | undefined;
  /** Who closes the connection at the timeout. The client by default. */
  closedBy?: "broker";
}

interface Link {
  tcp: TcpScript;
  host: number;
  broker: number;
  correlationId: number;
  busyUntil: number;
}

const START_MS = 1.7e12;
const SEGMENT_BYTES = 600;
const TIMEOUT_MS = 1200;

/** Carries the exchanges of all clients, and keeps their packets. */
export class Network {
  /** In ms. */
  now = 0;
  readonly calls: Call[] = [];
  readonly #dice: Dice;
  readonly #links = new Map<Identity, Map<number, Link>>();
  readonly #segments: { time: number; link: Link; from: Side; flags: number; data: Uint8Array | undefined }[] = [];
  #port = 10_000;

  constructor(dice: Dice) {
    this.#dice = dice;
  }

  /** Sends a request now. Responses take different times, so those on different connections overtake each other. */
  ask(client: Identity, broker: number, question: Question): Call {
    const { api, version, request, response, facts = [], timeout, closedBy = "client" } = question;
    const link = this.#linkOf(client, broker);
    const correlationId = link.correlationId++;
    const frame = (codecs: unknown, header: object, body: object): Uint8Array =>
      (codecs as Codecs)[api]!(version).encodeFrame(header, body);
    this.#send(this.now, link, "client", frame(requests, { correlationId, clientId: client.clientId }, request));
    const latency = timeout ? TIMEOUT_MS + 100 : this.#dice.between(1, this.#dice.chance(0.2) ? 80 : 5);
    const end = response ? Math.max(this.now + latency, link.busyUntil) : this.now;
    const usesIds = api === "ShareFetch" || version >= 13;
    const call = { broker, start: this.now, end, isHeard: !timeout, usesIds, facts };
    link.busyUntil = Math.max(link.busyUntil, end);
    if (response && timeout !== "silent") {
      this.#send(end, link, "broker", frame(responses, { correlationId }, response));
      this.calls.push(call);
    } else if (!response) this.calls.push(call);
    if (timeout) this.#close(client, link, closedBy, this.now + TIMEOUT_MS);
    return call;
  }

  /** Returns the connection's identity, which changes when the client connects again. */
  connectionOf(client: Identity, broker: number): object {
    return this.#linkOf(client, broker);
  }

  /** Ends all connections to a broker, after their responses. */
  stop(broker: number): void {
    for (const [client, links] of this.#links) {
      const link = links.get(broker);
      if (link) this.#close(client, link, "broker", Math.max(this.now, link.busyUntil) + 1);
    }
  }

  /** Returns all packets in order. Call it once, at the end. */
  packets(): Packet[] {
    return this.#segments
      .sort((a, b) => a.time - b.time)
      .map(({ time, link: { tcp, host, broker }, from, flags, data }) => {
        tcp.clock.time = 1000 * (START_MS + time) - 50;
        const bytes = tcp.packet(from, flags, data);
        bytes[31] = from === "client" ? host : broker;
        bytes[35] = from === "client" ? broker : host;
        return { time, broker, from, hasData: data !== undefined, bytes };
      });
  }

  #linkOf(client: Identity, broker: number): Link {
    const links = this.#links.get(client) ?? new Map<number, Link>();
    const known = links.get(broker);
    if (known) return known;
    const tcp = new TcpScript({ port: this.#port++ });
    const link = { tcp, host: client.host, broker, correlationId: 0, busyUntil: 0 };
    this.#links.set(client, links.set(broker, link));
    this.#add(this.now, link, "client", SYN);
    this.#add(this.now, link, "broker", SYN | ACK);
    this.#add(this.now, link, "client", ACK);
    return link;
  }

  #close(client: Identity, link: Link, by: Side, time: number): void {
    const last = Math.max(time, link.busyUntil) + 1;
    this.#add(time, link, by, FIN | ACK);
    this.#add(last, link, by === "client" ? "broker" : "client", FIN | ACK);
    this.#add(last, link, by, ACK);
    this.#links.get(client)!.delete(link.broker);
  }

  #send(time: number, link: Link, from: Side, bytes: Uint8Array): void {
    const size = bytes.length > 50 * SEGMENT_BYTES ? 60_000 : SEGMENT_BYTES;
    for (let at = 0; at < bytes.length; at += size) this.#add(time, link, from, ACK, bytes.subarray(at, at + size));
  }

  #add(time: number, link: Link, from: Side, flags: number, data?: Uint8Array): void {
    this.#segments.push({ time, link, from, flags, data });
  }
}

/** Writes packets as a pcap file. */
export function pcapOf(packets: readonly Packet[]): Buffer {
  return Buffer.concat([PCAP_HEAD, ...packets.map(({ bytes }) => bytes)]);
}
