// Makes the input `busy-2000` of `captures.ts`: the same exchanges on many more connections.
import { SYN } from "../test/traffic/capture/tcp-script.ts";
import { tcpStartOf } from "./pcap-record.ts";

/** Copies get ports from here on. Linux gives clients ports from 32768 on. */
const FIRST_PORT = 2000;

/** Counts the frames in one direction of a recorded connection. */
class Stream {
  /** The sequence number of the next byte. */
  next = 0;
  frames = 0;
  #size: number[] = [];
  #missing = 0;

  get isBetweenFrames(): boolean {
    return this.#size.length === 0 && this.#missing === 0;
  }

  add(data: Buffer): void {
    this.next = (this.next + data.length) | 0;
    for (let at = 0; at < data.length;) {
      const count = Math.min(this.#missing, data.length - at);
      this.#missing -= count;
      at += count;
      if (count > 0 || this.#size.push(data[at++]!) < 4) continue;
      this.#missing = Buffer.from(this.#size.splice(0)).readUInt32BE();
      this.frames++;
    }
  }
}

/** A connection in the result. */
interface Copy {
  port: number;
  /** The sequence number of the next byte, for the client and for the broker. */
  next: number[];
}

/** A connection in the recording. */
interface Original {
  handshake: Buffer[];
  streams: [client: Stream, broker: Stream];
  /** The first one gets the packets. */
  copies: Copy[];
  /** What a new copy begins with. */
  initial: number[];
}

/** Moves a client on to another connection whenever it sends a request while none waits for its response. */
export class ConnectionSpreader {
  readonly #brokerPorts: readonly number[];
  readonly #total: number;
  readonly #originals = new Map<string, Original>();
  #count = 0;

  /** @param total how many connections to open before they take turns */
  constructor(brokerPorts: readonly number[], total: number) {
    this.#brokerPorts = brokerPorts;
    this.#total = total;
  }

  /** Returns what replaces a record. Data that is out of order or sent again is dropped, and so moves nothing. */
  *move(record: Buffer): Generator<Buffer> {
    const tcp = record.subarray(tcpStartOf(record));
    const side = this.#sideOf(tcp);
    const key = `${tcp.readUInt16BE(2 * side)} ${tcp.readUInt16BE(2 - 2 * side)}`;
    if (tcp[13]! & SYN) this.#open(key, record, side);
    const original = this.#originals.get(key);
    if (!original || tcp[13]! & SYN) return yield record;
    const { streams, copies } = original;
    const data = tcp.subarray((tcp[12]! >> 4) * 4);
    if (data.length > 0 && tcp.readInt32BE(4) !== streams[side].next) return;
    const isIdle = streams[0].frames === streams[1].frames && streams.every((stream) => stream.isBetweenFrames);
    if (side === 0 && data.length > 0 && isIdle) yield* this.#moveOn(original, record);
    const { port, next } = copies[0]!;
    tcp.writeUInt16BE(port, 2 * side);
    for (const [at, of] of [
      [4, side],
      [8, 1 - side],
    ] as const)
      tcp.writeInt32BE((tcp.readInt32BE(at) - streams[of]!.next + next[of]!) | 0, at);
    streams[side].add(data);
    next[side]! += data.length;
    yield record;
  }

  #sideOf(tcp: Buffer): 0 | 1 {
    return this.#brokerPorts.includes(tcp.readUInt16BE(0)) ? 1 : 0;
  }

  #open(key: string, record: Buffer, side: 0 | 1): void {
    const tcp = record.subarray(tcpStartOf(record));
    if (side === 0) {
      const copies = [{ port: tcp.readUInt16BE(0), next: [] }];
      this.#originals.set(key, { handshake: [], streams: [new Stream(), new Stream()], copies, initial: [] });
      this.#count++;
    }
    const { handshake, streams, copies, initial } = this.#originals.get(key)!;
    handshake[side] = record;
    initial[side] = (tcp.readInt32BE(4) + 1) | 0;
    streams[side].next = initial[side];
    copies[0]!.next[side] = initial[side];
  }

  /** Opens a copy at the time of a record. If there are enough, it takes the one that was used longest ago. */
  *#moveOn({ handshake, copies, initial }: Original, record: Buffer): Generator<Buffer> {
    if (this.#count >= this.#total) return void copies.unshift(copies.pop()!);
    const port = FIRST_PORT + this.#count++;
    copies.unshift({ port, next: [...initial] });
    for (const [side, packet] of handshake.entries()) {
      const copy = Buffer.concat([record.subarray(0, 8), packet.subarray(8)]);
      copy.writeUInt16BE(port, tcpStartOf(copy) + 2 * side);
      yield copy;
    }
  }
}
