import type { Segment } from "./ip-layer.ts";

/** The addresses and ports of a connection, in the direction of its first segment. */
export class SocketPair {
  readonly key: string;
  readonly hash: number;
  readonly #ports: number;
  /** The addresses for IPv4. With many connections, a list would cost two more cache misses. */
  readonly #source: number;
  readonly #target: number;
  /** For IPv6: the source address, then the target address. */
  readonly #words: number[] | undefined;

  constructor(segment: Segment) {
    const { view, start, addressView, addresses, addressSize } = segment;
    this.key = keyOf(segment);
    this.hash = hashOf(segment);
    this.#ports = view.getInt32(start);
    this.#source = addressView.getInt32(addresses);
    this.#target = addressView.getInt32(addresses + addressSize);
    if (addressSize > 4) this.#words = Array.from({ length: 8 }, (_, i) => addressView.getInt32(addresses + 4 * i));
  }

  /** Returns undefined for a segment of another connection. */
  directionOf(segment: Segment): "forward" | "back" | undefined {
    const ports = segment.view.getInt32(segment.start);
    if (ports === this.#ports && this.#hasAddresses(segment, 0)) return "forward";
    const isBack = ((ports << 16) | (ports >>> 16)) === this.#ports;
    return isBack && this.#hasAddresses(segment, segment.addressSize) ? "back" : undefined;
  }

  /** @param swap 0, or the size of an address to compare with the two addresses swapped */
  #hasAddresses({ addressView, addresses, addressSize }: Segment, swap: number): boolean {
    const words = this.#words;
    if (addressSize !== (words ? 16 : 4)) return false;
    if (!words)
      return (
        addressView.getInt32(addresses + swap) === this.#source &&
        addressView.getInt32(addresses + 4 - swap) === this.#target
      );
    for (let i = 0; i < words.length; i++)
      if (words[i] !== addressView.getInt32(addresses + ((4 * i) ^ swap))) return false;
    return true;
  }
}

/** The same number for both directions of a connection. Other connections can have it too. */
export function hashOf({ view, start, addressView, addresses, addressSize }: Segment): number {
  let source = view.getUint16(start);
  let target = view.getUint16(start + 2);
  for (let at = addresses; at < addresses + addressSize; at += 4) {
    source = mix(source) ^ addressView.getInt32(at);
    target = mix(target) ^ addressView.getInt32(at + addressSize);
  }
  // V8 keeps 30 bits in a map without an object for the number.
  return (mix(source) + mix(target)) & 0x3fff_ffff;
}

function mix(value: number): number {
  const product = Math.imul(value, 0x2545_f491);
  return product ^ (product >>> 15);
}

/** The same text for both directions of a connection, and for no other connection. */
export function keyOf({ view, start, addressView, addresses, addressSize }: Segment): string {
  let source = `${view.getUint16(start)}`;
  let target = `${view.getUint16(start + 2)}`;
  for (let at = addresses; at < addresses + addressSize; at += 4) {
    source += ` ${addressView.getInt32(at)}`;
    target += ` ${addressView.getInt32(at + addressSize)}`;
  }
  return source < target ? `${source} ${target}` : `${target} ${source}`;
}
