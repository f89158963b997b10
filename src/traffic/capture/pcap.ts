import { KwireError } from "../../core/error/index.ts";
import { MAX_RECORD, type OnPacket } from "./packet.ts";
import type { RecordFormat } from "./record-cutter.ts";

const FILE_HEADER = 24;

/** The magic numbers in the byte order of the writer: how many parts of a second its times count, and the size of its packet headers. */
const MAGICS: ReadonlyMap<number, { fractions: number; packetHeader: number }> = new Map([
  [0xa1b2c3d4, { fractions: 1e6, packetHeader: 16 }],
  [0xa1b23c4d, { fractions: 1e9, packetHeader: 16 }],
  // Old Linux distributions had a tcpdump that added 8 bytes.
  [0xa1b2cd34, { fractions: 1e6, packetHeader: 24 }],
]);

/**
 * A pcap file: a header, then packets.
 * @source draft-ietf-opsawg-pcap
 */
export class Pcap implements RecordFormat {
  headSize: number = FILE_HEADER;
  readonly #isLittleEndian: boolean;
  readonly #onPacket: OnPacket;
  readonly #microseconds: number;
  readonly #packetHeader: number;
  #linkType: number | undefined;

  /** Returns undefined if a file with these first bytes isn't pcap. */
  static recognize(head: DataView, onPacket: OnPacket): Pcap | undefined {
    const isLittleEndian = MAGICS.has(head.getUint32(0, true));
    return isLittleEndian || MAGICS.has(head.getUint32(0)) ? new Pcap(head, isLittleEndian, onPacket) : undefined;
  }

  private constructor(head: DataView, isLittleEndian: boolean, onPacket: OnPacket) {
    const { fractions, packetHeader } = MAGICS.get(head.getUint32(0, isLittleEndian))!;
    this.#isLittleEndian = isLittleEndian;
    this.#onPacket = onPacket;
    this.#microseconds = fractions / 1e6;
    this.#packetHeader = packetHeader;
  }

  sizeAt(view: DataView, at: number): number {
    if (this.#linkType === undefined) return FILE_HEADER;
    const length = view.getUint32(at + 8, this.#isLittleEndian);
    if (length > MAX_RECORD)
      throw new KwireError(`expected a packet of at most ${MAX_RECORD} bytes, got ${length}`, { code: "malformed" });
    return this.#packetHeader + length;
  }

  read(bytes: Uint8Array, view: DataView, at: number, end: number): void {
    if (this.#linkType === undefined) {
      // The upper half has flags.
      this.#linkType = view.getUint32(at + 20, this.#isLittleEndian) & 0xffff;
      this.headSize = this.#packetHeader;
      return;
    }
    const time =
      view.getUint32(at, this.#isLittleEndian) * 1e6 +
      view.getUint32(at + 4, this.#isLittleEndian) / this.#microseconds;
    this.#onPacket(bytes, view, at + this.#packetHeader, end, this.#linkType, time);
  }
}
