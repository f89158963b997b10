import type { Peer } from "../../traffic/dissect/index.ts";
import { packetBlock } from "./pcapng-blocks.ts";
import { MAX_SEGMENT, TCP, type TcpStream } from "./tcp-stream.ts";

const NO_DATA = new Uint8Array(0);

/** Writes the packets of one connection as blocks of pcapng. Times are in microseconds since 1970. */
export class PacketWriter {
  readonly #stream: TcpStream;
  readonly #write: (block: Uint8Array) => void;
  readonly #finished = new Set<Peer>();

  constructor(stream: TcpStream, write: (block: Uint8Array) => void) {
    this.#stream = stream;
    this.#write = write;
  }

  /** Writes an attempt to connect, and what the broker did with it. */
  connect(result: "accepted" | "reset" | "silence", time: number, comment?: string): void {
    this.#flags("client", TCP.syn, time, comment);
    if (result === "reset") this.#flags("broker", TCP.reset | TCP.ack, time);
    if (result !== "accepted") return;
    this.#flags("broker", TCP.syn | TCP.ack, time);
    this.acknowledge(time);
  }

  /** Writes a frame. Its last packet gets the comment. */
  send(from: Peer, bytes: Uint8Array, time: number, comment?: string): void {
    for (let at = 0; at < bytes.length; at += MAX_SEGMENT) {
      const data = bytes.subarray(at, at + MAX_SEGMENT);
      const head = this.#stream.segment(from, TCP.push | TCP.ack, data.length);
      this.#write(packetBlock(time, head, data, at + MAX_SEGMENT < bytes.length ? undefined : comment));
    }
  }

  /** Writes a packet whose data wasn't captured. Unlike with {@link skip}, readers notice the gap at once. */
  lose(from: Peer, size: number, time: number): void {
    if (size <= 0) return;
    const first = Math.min(size, MAX_SEGMENT);
    this.#write(packetBlock(time, this.#stream.segment(from, TCP.ack, first), NO_DATA, undefined, first));
    this.skip(from, size - first);
  }

  /** Leaves a gap, so that readers know that bytes are missing. */
  skip(from: Peer, size: number): void {
    this.#stream.skip(from, size);
  }

  /** Writes a packet without data. */
  acknowledge(time: number, comment?: string, from: Peer = "client"): void {
    this.#flags(from, TCP.ack, time, comment);
  }

  /** Writes the FIN of a side, unless it has one. */
  finish(by: Peer, time: number): void {
    if (!this.#finished.has(by)) this.#flags(by, TCP.fin | TCP.ack, time);
    this.#finished.add(by);
  }

  /** Ends the connection. */
  close(by: Peer, isReset: boolean, time: number): void {
    if (isReset) return this.#flags(by, TCP.reset | TCP.ack, time);
    this.finish(by, time);
    this.finish(by === "client" ? "broker" : "client", time);
    this.acknowledge(time, undefined, by);
  }

  #flags(from: Peer, flags: number, time: number, comment?: string): void {
    this.#write(packetBlock(time, this.#stream.segment(from, flags), NO_DATA, comment));
  }
}
