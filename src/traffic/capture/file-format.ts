import { KwireError } from "../../core/error/index.ts";
import { toHex } from "../../core/wire/index.ts";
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

/** Formats that people pack captures in, and that kwire doesn't read. `magic` is hex, and begins at the byte `at`. */
const ARCHIVES = [
  { name: "a zip archive", at: 0, magic: "504b0304", program: "unzip" },
  { name: "a tar archive", at: 257, magic: "7573746172", program: "tar -xf" },
  { name: "an lz4 file", at: 0, magic: "04224d18", program: "lz4 -dm" },
  { name: "an xz file", at: 0, magic: "fd377a58", program: "unxz" },
  { name: "a bzip2 file", at: 0, magic: "425a68", program: "bunzip2" },
];

/** Returns the error for a file with these first bytes, which is neither a capture nor gzip or zstd. */
export function unknownFormat(head: Uint8Array): KwireError {
  const archive = ARCHIVES.find(({ at, magic }) => toHex(head.subarray(at, at + magic.length / 2)) === magic);
  if (archive)
    return new KwireError(`expected a capture, got ${archive.name}`, {
      code: "malformed",
      hint: `unpack it with ${archive.program}, and pass the capture. kwire only unpacks gzip and zstd`,
    });
  const start = toHex(head.subarray(0, HEAD_SIZE)) || "nothing";
  return new KwireError(`expected a capture, which begins with a1b2c3d4 or 0a0d0d0a, got ${start}`, {
    code: "malformed",
    hint: "write captures with tcpdump -w, dumpcap or Wireshark",
  });
}
