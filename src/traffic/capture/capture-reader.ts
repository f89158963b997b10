import { damagedFileError, type InflateStream, inflateStream } from "../../core/compression/index.ts";
import { KwireError } from "../../core/error/index.ts";
import type { ConnectionInfo, ConnectionReader } from "./connection-reader.ts";
import { TcpConnections } from "./connections.ts";
import { EXPORTED_PDU, ExportedPdus } from "./exported-pdu.ts";
import { formatOf, HEAD_SIZE, unknownFormat } from "./file-format.ts";
import { IpLayer } from "./ip-layer.ts";
import { findIp, isKnownLink } from "./link-layer.ts";
import type { OnPacket } from "./packet.ts";
import { Pcapng, type PcapngNotes } from "./pcapng.ts";
import { RecordCutter } from "./record-cutter.ts";

/** Counts of everything in a capture besides the data of connections. */
export interface CaptureCounts {
  packets: number;
  /** Packets without a TCP segment: other protocols, or too little of a packet. */
  otherPackets: number;
  /** Link types that can't be read. */
  unknownLinks: Set<number>;
  /** The times of the first and the last packet, in microseconds since 1970. NaN if unknown. */
  start: number;
  end: number;
}

/** Reads capture files piece by piece: pcap or pcapng, also in gzip or zstd. */
export class CaptureReader {
  readonly counts: CaptureCounts = {
    packets: 0,
    otherPackets: 0,
    unknownLinks: new Set(),
    start: Number.NaN,
    end: Number.NaN,
  };
  notes: PcapngNotes | undefined;
  /** Why the rest of the file can't be read. */
  #error: KwireError | undefined;
  readonly #connections: TcpConnections;
  readonly #ip = new IpLayer();
  readonly #pdus = new ExportedPdus();
  #head: Uint8Array = new Uint8Array(0);
  #cutter: RecordCutter | undefined;
  #inflater: InflateStream | undefined;
  /** Whether the inflater's content is dropped. */
  #isSkipping = false;
  #isInflated = false;

  /** @param open is called for each TCP connection, and returns what reads it */
  constructor(open: (info: ConnectionInfo) => ConnectionReader) {
    this.#connections = new TcpConnections(open);
  }

  /** Whether the rest of the file can't be read. {@link endFile} says why. */
  get hasFailed(): boolean {
    return this.#error !== undefined;
  }

  /** Reads the next bytes of the file. Their memory can be used again afterwards. */
  push(chunk: Uint8Array): void {
    this.#attempt(() => {
      if (this.#inflater) this.#inflater.push(chunk);
      else if (this.#cutter) this.#cutter.push(chunk);
      else this.#begin(chunk);
    });
  }

  /**
   * Stops reading the packets of a compressed file, so that its rest only goes into its checksum. It may then be truncated.
   * @returns whether that file is still open. False if the file isn't compressed
   */
  skipToChecksum(): boolean {
    if (!this.#inflater) return false;
    this.#isSkipping = true;
    this.#cutter = undefined;
    return true;
  }

  /**
   * Ends a file. Connections go on in the next one, because tcpdump can start a new file at any packet.
   * @param fileSize 0 if it's unknown
   * @returns why the file is damaged, or why its rest couldn't be read
   */
  endFile(fileSize = 0): KwireError | undefined {
    const hasUnreadRest = this.hasFailed;
    this.#attempt(() => {
      if (!this.#inflater && !this.#cutter) throw unknownFormat(this.#head);
      if (!this.#isSkipping) this.#inflater?.end();
    });
    this.#attempt(() => {
      const missing = this.#cutter?.end();
      if (missing !== undefined)
        throw new KwireError(`the file ends inside a packet: ${missing} bytes are missing`, { code: "truncated" });
    });
    const mismatch = this.#inflater?.mismatch;
    const error = mismatch
      ? damagedFileError(mismatch)
      : this.#error && this.#located(this.#error, hasUnreadRest, fileSize);
    this.#head = new Uint8Array(0);
    this.#error = undefined;
    this.#cutter = undefined;
    this.#inflater = undefined;
    this.#isInflated = false;
    this.#isSkipping = false;
    return error;
  }

  /** How often a connection appeared again with other addresses, because of NAT. */
  get copies(): number {
    return this.#connections.copies;
  }

  /** Packets that weren't read because they are in too many tunnels. */
  get tooDeep(): number {
    return this.#ip.tooDeep;
  }

  /** Ends all connections. */
  end(): void {
    this.#connections.end();
  }

  /** Keeps the first error of the file. Other errors are bugs, or come from writing the output. */
  #attempt(read: () => void): void {
    if (this.#error) return;
    try {
      read();
    } catch (error) {
      if (!(error instanceof KwireError) || error.code === "file") throw error;
      this.#error = error;
    }
  }

  /** Adds where reading stopped, and how much is left. */
  #located(error: KwireError, hasUnreadRest: boolean, fileSize: number): KwireError {
    const { reason, code, hint } = error;
    const at = this.#cutter?.byteOffset;
    if (at === undefined) return new KwireError(reason, { code, hint, cause: error });
    const rest =
      this.#isInflated || fileSize <= at
        ? "the rest of the file wasn't read"
        : `the last ${fileSize - at} bytes of the file weren't read`;
    const location = `byte 0x${at.toString(16)}`;
    return new KwireError(reason, {
      code,
      hint: hasUnreadRest && code !== "truncated" ? rest : hint,
      location,
      cause: error,
    });
  }

  /** Finds out the format of the file, or of what is compressed in it. */
  #begin(chunk: Uint8Array): void {
    const head = new Uint8Array(this.#head.length + chunk.length);
    head.set(this.#head);
    head.set(chunk, this.#head.length);
    this.#head = head;
    if (head.length < HEAD_SIZE) return;
    this.#head = new Uint8Array(0);
    const format = formatOf(head, this.#onPacket);
    if (format instanceof Pcapng) format.notes = this.notes;
    if (format) {
      this.#cutter = new RecordCutter(format);
      this.#cutter.push(head);
      return;
    }
    // Only one layer of compression is read, because a small file could have thousands.
    this.#inflater = this.#isInflated ? undefined : inflateStream(head, (bytes) => this.#pushInflated(bytes));
    if (!this.#inflater) throw unknownFormat(head);
    this.#isInflated = true;
    this.#inflater.push(head);
  }

  #pushInflated(bytes: Uint8Array): void {
    if (this.#isSkipping) return;
    try {
      if (this.#cutter) this.#cutter.push(bytes);
      else this.#begin(bytes);
    } catch (error) {
      // The skipping can begin inside these bytes, and then a damaged packet after that doesn't count.
      if (!this.#isSkipping || !(error instanceof KwireError)) throw error;
    }
  }

  readonly #onPacket: OnPacket = (bytes, view, start, end, linkType, time) => {
    if (this.counts.packets++ === 0) this.counts.start = time;
    this.counts.end = time;
    const at = findIp(view, start, end, linkType);
    const segment = at < 0 ? undefined : this.#ip.read(bytes, view, at, end);
    if (segment) return this.#connections.add(segment, time);
    const exported = linkType === EXPORTED_PDU ? this.#pdus.read(bytes.subarray(start, end)) : undefined;
    if (exported) return this.#connections.addNext(exported, time);
    this.counts.otherPackets++;
    if (linkType !== EXPORTED_PDU && !isKnownLink(linkType)) this.counts.unknownLinks.add(linkType);
  };
}
