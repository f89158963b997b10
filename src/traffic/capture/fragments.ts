/** The largest content of an IP packet. */
const MAX_CONTENT = 0xffff;
/** Packets whose fragments aren't complete. If there are more, the oldest is dropped. */
const MAX_OPEN = 256;

interface OpenPacket {
  bytes: Uint8Array;
  /** Ranges that have arrived, sorted and apart. */
  ranges: [start: number, end: number][];
  /** Known once the last fragment is there. */
  size: number | undefined;
}

/** Puts the fragments of IP packets together, in whatever order they come. */
export class Fragments {
  readonly #open = new Map<string, OpenPacket>();

  /**
   * Adds a fragment.
   * @param key the same for all fragments of a packet
   * @returns the content of the packet when it is complete
   */
  add(key: string, offset: number, content: Uint8Array, isLast: boolean): Uint8Array | undefined {
    const end = offset + content.length;
    if (end > MAX_CONTENT) return undefined;
    const packet = this.#open.get(key) ?? this.#begin(key);
    if (end > packet.bytes.length) {
      const grown = new Uint8Array(Math.min(Math.max(end, 2 * packet.bytes.length), MAX_CONTENT));
      grown.set(packet.bytes);
      packet.bytes = grown;
    }
    packet.bytes.set(content, offset);
    if (isLast) packet.size = end;
    packet.ranges = joined([...packet.ranges, [offset, end]]);
    const [first] = packet.ranges;
    if (first![0] !== 0 || packet.size === undefined || first![1] < packet.size) return undefined;
    this.#open.delete(key);
    return packet.bytes.subarray(0, packet.size);
  }

  #begin(key: string): OpenPacket {
    if (this.#open.size === MAX_OPEN) {
      const [oldest] = this.#open.keys();
      this.#open.delete(oldest!);
    }
    const packet: OpenPacket = { bytes: new Uint8Array(0), ranges: [], size: undefined };
    this.#open.set(key, packet);
    return packet;
  }
}

/** Sorts ranges and joins those that touch. */
function joined(ranges: [number, number][]): [number, number][] {
  const result: [number, number][] = [];
  for (const [start, end] of ranges.sort((a, b) => a[0] - b[0])) {
    const last = result.at(-1);
    if (last && start <= last[1]) last[1] = Math.max(last[1], end);
    else result.push([start, end]);
  }
  return result;
}
