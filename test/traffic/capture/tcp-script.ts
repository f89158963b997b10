/** The flags of TCP. */
export const [FIN, SYN, RST, ACK] = [1, 2, 4, 16];

/** The start of a pcap file with raw IP packets. */
export const PCAP_HEAD: Buffer = Buffer.from("d4c3b2a1020004000000000000000000ffff030065000000", "hex");

/** Writes the packets of one connection, from 10.0.0.7 to 10.0.0.1:9092. Each has the header of a pcap record. */
export class TcpScript {
  readonly #next: Record<"client" | "broker", number>;
  readonly #port: number;
  readonly #brokerPort: number;
  /** In microseconds since 1970. Connections can share it. */
  readonly clock: { time: number };

  constructor(
    { port = 50_000, brokerPort = 9092, sequence = 1000 + 7919 * port, clock = { time: 1.7e15 } } = {} as {
      port?: number;
      brokerPort?: number;
      sequence?: number;
      clock?: { time: number };
    },
  ) {
    this.#next = { client: sequence, broker: sequence };
    this.#port = port;
    this.#brokerPort = brokerPort;
    this.clock = clock;
  }

  handshake(): Buffer[] {
    return [this.packet("client", SYN), this.packet("broker", SYN | ACK), this.packet("client", ACK)];
  }

  send(from: "client" | "broker", bytes: Uint8Array, segmentBytes = 65_483): Buffer[] {
    const length = Math.ceil(bytes.length / segmentBytes);
    return Array.from({ length }, (_, i) =>
      this.packet(from, ACK, bytes.subarray(i * segmentBytes, (i + 1) * segmentBytes)),
    );
  }

  packet(from: "client" | "broker", flags: number, data: Uint8Array = new Uint8Array(0)): Buffer {
    const isClient = from === "client";
    const packet = Buffer.allocUnsafe(56 + data.length).fill(0, 0, 56);
    this.clock.time += 50;
    for (const [i, value] of [
      Math.floor(this.clock.time / 1e6),
      this.clock.time % 1e6,
      40 + data.length,
      40 + data.length,
    ].entries())
      packet.writeUInt32LE(value, 4 * i);
    packet.writeUInt32BE(0x4500_0000 + 40 + data.length, 16);
    packet.set([64, 6, 0, 0, 10, 0, 0, isClient ? 7 : 1, 10, 0, 0, isClient ? 1 : 7], 24);
    packet.writeUInt16BE(this.#port, isClient ? 36 : 38);
    packet.writeUInt16BE(this.#brokerPort, isClient ? 38 : 36);
    packet.writeUInt32BE(this.#next[from] >>> 0, 40);
    if (flags & ACK) packet.writeUInt32BE(this.#next[isClient ? "broker" : "client"] >>> 0, 44);
    packet.set([0x50, flags, 0xff, 0xff], 48);
    packet.set(data, 56);
    this.#next[from] += data.length + (flags & (SYN | FIN) ? 1 : 0);
    return packet;
  }
}
