import { randomInt } from "node:crypto";
import { isIPv4 } from "node:net";
import type { Peer } from "../../traffic/dissect/index.ts";

/** The flags of a TCP segment. */
export const TCP = { fin: 1, syn: 2, reset: 4, push: 8, ack: 16 } as const;
/** The most data that fits into an IP packet, rounded. */
export const MAX_SEGMENT = 65_000;
/** No operation, then the largest window scale. Without it, Wireshark warns of a full window in each large frame. */
const SYN_OPTIONS = [1, 3, 3, 14];

/** An IP address of 4 or 16 bytes, and a port. */
export interface End {
  address: Uint8Array;
  port: number;
}

/** Makes up the IP and TCP headers of one connection. Checksums stay 0, as with offloading. @source RFC 791, 8200, 9293 */
export class TcpStream {
  readonly #ends: Record<Peer, End>;
  readonly #next: Record<Peer, number> = { client: randomInt(2 ** 31), broker: randomInt(2 ** 31) };

  constructor(client: End, broker: End) {
    const isMixed = client.address.length !== broker.address.length;
    this.#ends = isMixed ? { client: asIpv6(client), broker: asIpv6(broker) } : { client, broker };
  }

  /** Returns the headers of the next segment. */
  segment(from: Peer, flags: number, dataSize = 0): Uint8Array {
    const to = from === "client" ? "broker" : "client";
    const source = this.#ends[from];
    const target = this.#ends[to];
    const options = flags & TCP.syn ? SYN_OPTIONS : [];
    const at = source.address.length === 4 ? 20 : 40;
    const head = Buffer.alloc(at + 20 + options.length);
    if (at === 20) {
      head.set([0x45, 0, 0, 0, 0, 0, 0x40, 0, 64, 6]);
      head.writeUInt16BE(head.length + dataSize, 2);
    } else {
      head.set([0x60, 0, 0, 0, 0, 0, 6, 64]);
      head.writeUInt16BE(head.length - at + dataSize, 4);
    }
    head.set(source.address, at - 2 * source.address.length);
    head.set(target.address, at - target.address.length);
    head.writeUInt16BE(source.port, at);
    head.writeUInt16BE(target.port, at + 2);
    head.writeInt32BE(this.#next[from], at + 4);
    head.writeInt32BE(flags & TCP.ack ? this.#next[to] : 0, at + 8);
    head.set([(head.length - at) << 2, flags, 0xff, 0xff, 0, 0, 0, 0, ...options], at + 12);
    this.skip(from, flags & (TCP.syn | TCP.fin) ? 1 : dataSize);
    return head;
  }

  /** Leaves a gap, so that readers know that bytes are missing. */
  skip(from: Peer, size: number): void {
    this.#next[from] = (this.#next[from] + size) | 0;
  }
}

/** Returns the bytes of an IPv4 or IPv6 address. */
export function addressBytes(text: string): Uint8Array {
  if (isIPv4(text)) return Uint8Array.from(text.split("."), Number);
  // A URL writes every part in hex.
  const halves = new URL(`http://[${text.split("%")[0]}]`).hostname.slice(1, -1).split("::");
  const [before = "", after = ""] = halves.map((half) => half.replace(/:?(\w+)/g, (_, part) => part.padStart(4, "0")));
  return Buffer.from(before + after.padStart(32 - before.length, "0"), "hex");
}

function asIpv6({ address, port }: End): End {
  return {
    address: address.length === 16 ? address : Buffer.concat([Buffer.alloc(10), Buffer.of(255, 255), address]),
    port,
  };
}
