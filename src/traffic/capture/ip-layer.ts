import { Fragments } from "./fragments.ts";
import { findInnerIp, TUNNELS } from "./tunnels.ts";

/** Limits the work for one packet. */
const MAX_TUNNELS = 8;
const TCP = 6;
const FRAGMENT = 44;
const AUTHENTICATION = 51;
/** IPv6 headers that have their length in the second byte: hop-by-hop options, routing, destination options, mobility. */
const EXTENSIONS: ReadonlySet<number> = new Set([0, 43, 60, 135]);
const SMALLEST_TCP_HEADER = 20;

/** A TCP segment in a packet. */
export interface Segment {
  bytes: Uint8Array;
  view: DataView;
  /** Position of the TCP header. */
  start: number;
  /** Position of the data. It can be after `end`. */
  dataStart: number;
  /** Where the captured bytes end. */
  end: number;
  /** Where the data ends. A capture may have only the start of long packets. */
  dataEnd: number;
  /** Position of the two addresses, one after the other, in `addressView`. */
  addresses: number;
  addressView: DataView;
  /** 4 or 16. */
  addressSize: number;
}

/** Finds the TCP segments in IP packets, also inside tunnels. */
export class IpLayer {
  /** Counts packets in more than {@link MAX_TUNNELS} tunnels. */
  tooDeep = 0;
  #depth = 0;
  readonly #fragments = new Fragments();
  /** Used again for each packet. */
  readonly #segment: Segment;

  constructor() {
    const view = new DataView(new ArrayBuffer(0));
    this.#segment = {
      bytes: new Uint8Array(0),
      view,
      start: 0,
      dataStart: 0,
      end: 0,
      dataEnd: 0,
      addresses: 0,
      addressView: view,
      addressSize: 4,
    };
  }

  /** Returns undefined if there is no TCP segment, or a part of one. The next call overwrites the result. */
  read(bytes: Uint8Array, view: DataView, at: number, end: number): Segment | undefined {
    this.#depth = 0;
    return this.#readIp(bytes, view, at, end);
  }

  #readIp(bytes: Uint8Array, view: DataView, at: number, end: number): Segment | undefined {
    const version = at < end ? bytes[at]! >> 4 : 0;
    const segment = this.#segment;
    segment.bytes = bytes;
    segment.view = view;
    segment.end = end;
    segment.addressView = view;
    if (version === 4) return this.#readIpv4(segment, at);
    return version === 6 ? this.#readIpv6(segment, at) : undefined;
  }

  #readIpv4(segment: Segment, at: number): Segment | undefined {
    const { bytes, view, end } = segment;
    const protocol = bytes[at + 9]!;
    if (at + 20 > end || !canHaveTcp(protocol)) return undefined;
    const length = view.getUint16(at + 2);
    segment.start = at + (bytes[at]! & 15) * 4;
    // Network cards that split packets themselves get a length of 0.
    segment.dataEnd = length === 0 ? end : at + length;
    segment.addresses = at + 12;
    segment.addressSize = 4;
    const fragment = view.getUint16(at + 6) & 0x3fff;
    if (fragment === 0) return this.#readContent(segment, protocol);
    const key = `${view.getUint32(at + 12)} ${view.getUint32(at + 16)} ${view.getUint16(at + 4)}`;
    return this.#join(segment, protocol, key, (fragment & 0x1fff) * 8, (fragment & 0x2000) === 0);
  }

  #readIpv6(segment: Segment, at: number): Segment | undefined {
    const { bytes, view, end } = segment;
    if (at + 40 > end) return undefined;
    const length = view.getUint16(at + 4);
    segment.dataEnd = length === 0 ? end : at + 40 + length;
    segment.addresses = at + 8;
    segment.addressSize = 16;
    let next = bytes[at + 6]!;
    let start = at + 40;
    while (start + 8 <= end) {
      segment.start = start;
      if (canHaveTcp(next)) return this.#readContent(segment, next);
      if (next === FRAGMENT) {
        if (!canHaveTcp(bytes[start]!)) return undefined;
        const field = view.getUint16(start + 2);
        const key = `${Array.from(bytes.subarray(at + 8, at + 40)).join()} ${view.getUint32(start + 4)}`;
        segment.start = start + 8;
        return this.#join(segment, bytes[start]!, key, field & ~7, (field & 1) === 0);
      }
      if (!EXTENSIONS.has(next) && next !== AUTHENTICATION) return undefined;
      const size = next === AUTHENTICATION ? (bytes[start + 1]! + 2) * 4 : (bytes[start + 1]! + 1) * 8;
      next = bytes[start]!;
      start += size;
    }
    return undefined;
  }

  #join(segment: Segment, protocol: number, key: string, offset: number, isLast: boolean): Segment | undefined {
    const { bytes, start, end, dataEnd } = segment;
    // If a fragment is incomplete, so is the packet.
    if (dataEnd > end || start > dataEnd) return undefined;
    const whole = this.#fragments.add(`${protocol} ${key}`, offset, bytes.subarray(start, dataEnd), isLast);
    if (!whole) return undefined;
    segment.bytes = whole;
    segment.view = new DataView(whole.buffer, whole.byteOffset, whole.length);
    segment.start = 0;
    segment.end = whole.length;
    segment.dataEnd = whole.length;
    return this.#readContent(segment, protocol);
  }

  #readContent(segment: Segment, protocol: number): Segment | undefined {
    if (protocol === TCP) return withData(segment);
    const end = Math.min(segment.end, segment.dataEnd);
    const at = findInnerIp(segment.view, segment.start, end, protocol);
    if (at < 0) return undefined;
    if (++this.#depth <= MAX_TUNNELS) return this.#readIp(segment.bytes, segment.view, at, end);
    this.tooDeep++;
    return undefined;
  }
}

function canHaveTcp(protocol: number): boolean {
  return protocol === TCP || TUNNELS.has(protocol);
}

/** Finds the data after the TCP header. Returns undefined if the header isn't complete. */
function withData(segment: Segment): Segment | undefined {
  const { bytes, start, end, dataEnd } = segment;
  if (start + SMALLEST_TCP_HEADER > end) return undefined;
  const size = (bytes[start + 12]! >> 4) * 4;
  if (size < SMALLEST_TCP_HEADER || start + size > dataEnd) return undefined;
  segment.dataStart = start + size;
  // What follows the packet is padding.
  segment.end = Math.min(end, dataEnd);
  return segment;
}
