import type { OnPacket } from "./packet.ts";
import { Pcap } from "./pcap.ts";
import { Pcapng } from "./pcapng.ts";
import type { RecordFormat } from "./record-cutter.ts";

/** Size of the magic number at the start of a file. */
export const HEAD_SIZE = 4;

/** Whether a file with these first bytes is pcap or pcapng. */
export function isCapture(head: Uint8Array): boolean {
  return head.length >= HEAD_SIZE && formatOf(head, () => {}) !== undefined;
}

/** Returns the reader for a file with these first bytes; undefined if it isn't a capture. */
export function formatOf(head: Uint8Array, onPacket: OnPacket): RecordFormat | undefined {
  const view = new DataView(head.buffer, head.byteOffset, head.length);
  return Pcap.recognize(view, onPacket) ?? Pcapng.recognize(view, onPacket);
}
