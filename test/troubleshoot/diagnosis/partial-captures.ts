import { packetsOf } from "../../e2e/tools/wireshark/pcap.ts";

/** A packet of a capture, or another part of the file. */
interface Piece {
  bytes: Buffer;
  /** Undefined if it isn't a packet. */
  packet?: Route & { microseconds: number; ip: Buffer };
}

interface Route {
  isRequest: boolean;
  brokerPort: number;
  clientPort: number;
}

/** Says which packets a worse capture would have. `share` is the part of the capture's time that has passed, from 0 to 1. */
export type Sieve = (packet: Route & { share: number }) => boolean;

const PCAPNG_SECTION = 0x0a0d_0d0a;
const PCAPNG_PACKET = 6;
const ETHERNET_BYTES = 14;

/** A whole capture, from which you can make worse ones. It reads pcap on Ethernet, and the tap's pcapng with raw IP. */
export class WholeCapture {
  readonly #pieces: Piece[];

  constructor(bytes: Buffer) {
    this.#pieces = bytes.readUInt32LE(0) === PCAPNG_SECTION ? blocksOf(bytes) : recordsOf(bytes);
  }

  get packets(): NonNullable<Piece["packet"]>[] {
    return this.#pieces.flatMap(({ packet }) => packet ?? []);
  }

  get brokerPorts(): number[] {
    return [...new Set(this.#pieces.flatMap(({ packet }) => packet?.brokerPort ?? []))];
  }

  only(keeps: Sieve): Buffer {
    const start = this.#pieces.find(({ packet }) => packet)?.packet?.microseconds ?? 0;
    const end = this.#pieces.findLast(({ packet }) => packet)?.packet?.microseconds ?? 0;
    const kept = this.#pieces.filter(
      ({ packet }) => !packet || keeps({ ...packet, share: (packet.microseconds - start) / (end - start) }),
    );
    return Buffer.concat(kept.map(({ bytes }) => bytes));
  }
}

/** Returns ways in which a capture can lack packets, each with a title. */
export function randomSieves(random: () => number): [title: string, keeps: Sieve][] {
  const start = random();
  const end = start + random() / 2;
  const time = `${start.toFixed(4)} to ${end.toFixed(4)}`;
  const isInside = (share: number): boolean => share >= start && share <= end;
  return [
    ...[0.02, 0.1, 0.4].map((loss): [string, Sieve] => [`a loss of ${loss}`, () => random() > loss]),
    [`no packets from ${time}`, ({ share }) => !isInside(share)],
    [`no responses from ${time}`, ({ share, isRequest }) => isRequest || !isInside(share)],
    [`no requests from ${time}`, ({ share, isRequest }) => !isRequest || !isInside(share)],
    [`only ${time}`, ({ share }) => isInside(share)],
    [`a start at ${start.toFixed(4)}`, ({ share }) => share >= start],
  ];
}

function recordsOf(capture: Buffer): Piece[] {
  const packets = packetsOf(capture).map((bytes) => {
    const microseconds = bytes.readUInt32LE(0) * 1e6 + bytes.readUInt32LE(4);
    const ip = bytes.subarray(16 + ETHERNET_BYTES);
    return { bytes, packet: { ...routeOf(ip), microseconds, ip } };
  });
  return [{ bytes: capture.subarray(0, 24) }, ...packets];
}

function blocksOf(capture: Buffer): Piece[] {
  const pieces: Piece[] = [];
  for (let at = 0; at < capture.length; at += capture.readUInt32LE(at + 4)) {
    const bytes = capture.subarray(at, at + capture.readUInt32LE(at + 4));
    if (bytes.readUInt32LE(0) !== PCAPNG_PACKET) pieces.push({ bytes });
    else {
      const ip = bytes.subarray(28);
      const microseconds = bytes.readUInt32LE(12) * 2 ** 32 + bytes.readUInt32LE(16);
      pieces.push({ bytes, packet: { ...routeOf(ip), microseconds, ip } });
    }
  }
  return pieces;
}

/** Brokers have the lower port. */
function routeOf(ip: Buffer): Route {
  const headerBytes = ip[0]! >> 4 === 6 ? 40 : 20;
  const [from, to] = [ip.readUInt16BE(headerBytes), ip.readUInt16BE(headerBytes + 2)];
  return { isRequest: from > to, brokerPort: Math.min(from, to), clientPort: Math.max(from, to) };
}
