import type { Segment } from "./ip-layer.ts";

/** The link type of what `tshark -U "OSI layer 7"` writes: the content of TLS records, without packets. */
export const EXPORTED_PDU = 252;

const END = 0;
const SOURCE_IPV4 = 20;
const TARGET_IPV6 = 23;
const PORT_TYPE = 24;
const SOURCE_PORT = 25;
const TARGET_PORT = 26;
const TCP = 2;
/** The segment that is made up has both addresses, then a TCP header without options. */
const START = 32;
const DATA_START = 52;
const MAX_INCOMPLETE = 1 << 14;
const COMPARED_BYTES = 32;

/** Makes segments of exported PDUs. They have no sequence numbers. */
export class ExportedPdus {
  /** By direction, the size and the first bytes of the incomplete message at the end of its last PDU. */
  readonly #incomplete = new Map<string, { size: number; head: Uint8Array }>();

  /** Returns undefined if the PDU wasn't sent with TCP. */
  read(packet: Uint8Array): Segment | undefined {
    const segment = segmentOf(packet);
    if (!segment) return undefined;
    const { bytes, view, end } = segment;
    const direction = bytes.subarray(0, START + 4).join();
    // If a message takes several records, Wireshark exports its first part, and later all of it again.
    const known = this.#incomplete.get(direction);
    if (known && DATA_START + known.size <= end && known.head.every((byte, i) => bytes[DATA_START + i] === byte))
      segment.dataStart += known.size;
    this.#incomplete.delete(direction);
    let at = DATA_START;
    while (at + 4 <= end && at + 4 + view.getUint32(at) <= end) at += 4 + view.getUint32(at);
    if (at < end && this.#incomplete.size < MAX_INCOMPLETE)
      this.#incomplete.set(direction, { size: end - at, head: bytes.slice(at, Math.min(at + COMPARED_BYTES, end)) });
    return segment;
  }
}

/** @source wsutil/exported_pdu_tlvs.h of Wireshark */
function segmentOf(packet: Uint8Array): Segment | undefined {
  const tags = new DataView(packet.buffer, packet.byteOffset, packet.length);
  const bytes = new Uint8Array(DATA_START + packet.length);
  const view = new DataView(bytes.buffer);
  let addressSize = 4;
  let portType = 0;
  for (let at = 4; at <= packet.length;) {
    const tag = tags.getUint16(at - 4);
    const size = tags.getUint16(at - 2);
    const value = packet.subarray(at, at + size);
    if (tag === END) {
      const end = DATA_START + Math.max(packet.length - at - size, 0);
      bytes.set(packet.subarray(at + size), DATA_START);
      const addresses = { addresses: 0, addressView: view, addressSize };
      return portType === TCP
        ? { bytes, view, start: START, dataStart: DATA_START, end, dataEnd: end, ...addresses }
        : undefined;
    }
    if (tag >= SOURCE_IPV4 && tag <= TARGET_IPV6) {
      addressSize = tag < SOURCE_IPV4 + 2 ? 4 : 16;
      bytes.set(value.subarray(0, addressSize), (tag % 2) * addressSize);
    } else if (tag === PORT_TYPE) portType = value[3] ?? 0;
    else if (tag === SOURCE_PORT || tag === TARGET_PORT)
      bytes.set(value.subarray(2, 4), START + 2 * (tag - SOURCE_PORT));
    at += size + 4;
  }
  return undefined;
}
