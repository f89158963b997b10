import { KwireError } from "../../core/error/index.ts";
import { MAX_RECORD, type OnPacket } from "./packet.ts";
import type { RecordFormat } from "./record-cutter.ts";

const SECTION = 0x0a0d0d0a;
const INTERFACE = 1;
const OBSOLETE_PACKET = 2;
const SIMPLE_PACKET = 3;
const STATISTICS = 5;
const PACKET = 6;
const SECRETS = 10;
const TLS_KEY_LOG = 0x544c534b;
const BYTE_ORDER = 0x1a2b3c4d;

/** Type, length, and the length again at the end. */
const SMALLEST_BLOCK = 12;
/** Limits memory. */
const MAX_INTERFACES = 1 << 16;
const COMMENT = 1;
const MAX_COMMENT = 1000;
const TIME_RESOLUTION = 9;
const TIME_OFFSET = 14;

/** Gets what a pcapng file has besides packets. */
export interface PcapngNotes {
  onKeys(log: Uint8Array): void;
  /** Gets the comment of a packet before the packet, and undefined after it. An interface's statistics can have one too. */
  onComment(comment: string | undefined): void;
}

/** Where packets come from, and how their times count. */
interface Interface {
  linkType: number;
  /** 0 means that packets are whole. */
  snapLength: number;
  ticksPerSecond: bigint;
  offsetSeconds: number;
}

/**
 * A pcapng file: blocks, of which sections and interfaces say how to read the packets after them.
 * @source draft-ietf-opsawg-pcapng
 */
export class Pcapng implements RecordFormat {
  readonly headSize: number = SMALLEST_BLOCK;
  notes: PcapngNotes | undefined;
  readonly #onPacket: OnPacket;
  #isLittleEndian = true;
  #interfaces: Interface[] = [];

  /** Returns undefined if a file with these first bytes isn't pcapng. */
  static recognize(head: DataView, onPacket: OnPacket): Pcapng | undefined {
    return head.getUint32(0) === SECTION ? new Pcapng(onPacket) : undefined;
  }

  private constructor(onPacket: OnPacket) {
    this.#onPacket = onPacket;
  }

  sizeAt(view: DataView, at: number): number {
    // A section can have another byte order than the one before it.
    if (view.getUint32(at) === SECTION) this.#readByteOrder(view, at);
    const size = view.getUint32(at + 4, this.#isLittleEndian);
    if (size < SMALLEST_BLOCK || size > MAX_RECORD || size % 4 !== 0)
      throw new KwireError(`expected a block of ${SMALLEST_BLOCK} to ${MAX_RECORD} bytes, got ${size}`, {
        code: "malformed",
      });
    return size;
  }

  #readByteOrder(view: DataView, at: number): void {
    this.#isLittleEndian = view.getUint32(at + 8, true) === BYTE_ORDER;
    if (!this.#isLittleEndian && view.getUint32(at + 8) !== BYTE_ORDER)
      throw new KwireError("expected the byte order of a section", { code: "malformed" });
  }

  read(bytes: Uint8Array, view: DataView, at: number, end: number): void {
    const little = this.#isLittleEndian;
    const body = at + 8;
    switch (view.getUint32(at, little)) {
      case SECTION:
        this.#interfaces = [];
        return;
      case INTERFACE:
        if (body + 8 <= end && this.#interfaces.length < MAX_INTERFACES)
          this.#interfaces.push(readInterface(view, body, end - 4, little));
        return;
      case PACKET:
        return this.#readPacket(bytes, view, body, end, body + 4 <= end ? view.getUint32(body, little) : -1);
      case OBSOLETE_PACKET:
        return this.#readPacket(bytes, view, body, end, body + 2 <= end ? view.getUint16(body, little) : -1);
      case SIMPLE_PACKET:
        return this.#readSimplePacket(bytes, view, body, end);
      case STATISTICS:
        if (this.#readComment(bytes, view, body + 12, end)) this.notes?.onComment(undefined);
        return;
      case SECRETS:
        if (body + 8 <= end && view.getUint32(body, little) === TLS_KEY_LOG)
          this.notes?.onKeys(bytes.subarray(body + 8, Math.min(end, body + 8 + view.getUint32(body + 4, little))));
        return;
      default:
    }
  }

  #readPacket(bytes: Uint8Array, view: DataView, at: number, end: number, index: number): void {
    const start = at + 20;
    if (start > end) return;
    const from = this.#interface(index);
    const high = view.getUint32(at + 4, this.#isLittleEndian);
    const low = view.getUint32(at + 8, this.#isLittleEndian);
    const length = view.getUint32(at + 12, this.#isLittleEndian);
    const time = timeOf(from, high, low);
    const isDate = time >= 0 && time <= Number.MAX_SAFE_INTEGER;
    const hasComment = this.#readComment(bytes, view, start + length + (-length & 3), end);
    this.#onPacket(bytes, view, start, Math.min(start + length, end), from.linkType, isDate ? time : Number.NaN);
    if (hasComment) this.notes?.onComment(undefined);
  }

  /** Passes a block's first option on if it's a comment, and returns whether it is. */
  #readComment(bytes: Uint8Array, view: DataView, option: number, end: number): boolean {
    if (option + 8 > end || view.getUint16(option, this.#isLittleEndian) !== COMMENT) return false;
    const size = Math.min(view.getUint16(option + 2, this.#isLittleEndian), MAX_COMMENT, end - option - 8);
    this.notes?.onComment(new TextDecoder().decode(bytes.subarray(option + 4, option + 4 + size)));
    return true;
  }

  #readSimplePacket(bytes: Uint8Array, view: DataView, at: number, end: number): void {
    const start = at + 4;
    if (start > end) return;
    const { linkType, snapLength } = this.#interface(0);
    const original = view.getUint32(at, this.#isLittleEndian);
    const length = snapLength === 0 ? original : Math.min(original, snapLength);
    this.#onPacket(bytes, view, start, Math.min(start + length, end), linkType, Number.NaN);
  }

  #interface(index: number): Interface {
    const found = this.#interfaces[index];
    if (found) return found;
    throw new KwireError(`expected interface 0 to ${this.#interfaces.length - 1}, got ${index}`, { code: "malformed" });
  }
}

function readInterface(view: DataView, at: number, end: number, little: boolean): Interface {
  const read: Interface = {
    linkType: view.getUint16(at, little),
    snapLength: view.getUint32(at + 4, little),
    ticksPerSecond: 1_000_000n,
    offsetSeconds: 0,
  };
  for (let option = at + 8; option + 4 <= end;) {
    const code = view.getUint16(option, little);
    const size = view.getUint16(option + 2, little);
    const value = option + 4;
    if (code === 0 || value + size > end) break;
    if (code === TIME_RESOLUTION && size >= 1) read.ticksPerSecond = ticksOf(view.getUint8(value));
    if (code === TIME_OFFSET && size >= 8) read.offsetSeconds = Number(view.getBigInt64(value, little));
    option = value + ((size + 3) & ~3);
  }
  return read;
}

/** The highest bit says whether the resolution is a power of 2 or of 10. */
function ticksOf(resolution: number): bigint {
  return resolution & 0x80 ? 2n ** BigInt(resolution & 0x7f) : 10n ** BigInt(resolution);
}

function timeOf({ ticksPerSecond, offsetSeconds }: Interface, high: number, low: number): number {
  const offset = offsetSeconds * 1e6;
  if (ticksPerSecond === 1_000_000n) return high * 0x1_0000_0000 + low + offset;
  const nanoseconds = (((BigInt(high) << 32n) | BigInt(low)) * 1_000_000_000n) / ticksPerSecond;
  return Number(nanoseconds / 1000n) + Number(nanoseconds % 1000n) / 1000 + offset;
}
