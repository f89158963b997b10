import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { ACK, FIN, PCAP_HEAD, TcpScript } from "../../traffic/capture/tcp-script.ts";

/** Bytes that one side sends at once. */
export type Sent = readonly ["client" | "broker", Buffer];

/** Reads hex with spaces. */
export function hex(text: string): Buffer {
  return Buffer.from(text.replace(/\s/g, ""), "hex");
}

/** Returns the path of a file in `data/`. */
export function dataPath(name: string): string {
  return fileURLToPath(new URL(`data/${name}`, import.meta.url));
}

/** Puts a size before hex. `excess` makes it too high. */
export function frame(text: string, excess = 0): Buffer {
  const content = hex(text);
  return Buffer.concat([hex(int32(content.length + excess)), content]);
}

/** Writes an int32 as hex. */
export function int32(value: number): string {
  return (value >>> 0).toString(16).padStart(8, "0");
}

/** A recorded batch of 73 bytes, with one record of the value "hello". */
export const BATCH: string = readFileSync(dataPath("length-counts-itself.hex"), "utf8").trim().slice(-146);

/** The same batch with another `batchLength`. The right one is 61. */
export function batchOfLength(length: number): string {
  return BATCH.slice(0, 16) + int32(length) + BATCH.slice(24);
}

/** Requests and responses without their size, for the client `c` and the topic `t`. */
export const MESSAGES = {
  metadataV0: (id: number): string => `0003 0000 ${int32(id)} 0001 63 00000001 0001 74`,
  /** One broker at `h:9092`, and the error UNKNOWN_TOPIC_OR_PARTITION. */
  metadataV0Response: (id: number): string =>
    `${int32(id)} 00000001 00000001 0001 68 00002384 00000001 0003 0001 74 00000000`,
  heartbeatV4: (id: number): string => `000c 0004 ${int32(id)} 0001 63 00 02 67 00000001 02 6d 00 00`,
  heartbeatV4Response: (id: number): string => `${int32(id)} 00 00000000 0000 00`,
  /** @param partitions each with its index, the length of its records, and these */
  produceV7: (id: number, partitions: string[], acks = "0001"): string =>
    `0000 0007 ${int32(id)} 0001 63 ffff ${acks} 000005dc 00000001 0001 74 ${int32(partitions.length)} ${partitions.join("")}`,
  produceV7Response: (id: number): string =>
    `${int32(id)} 00000001 0001 74 00000001 00000000 0000 0000000000000005 ffffffffffffffff 0000000000000000 00000000`,
  produceV9: (id: number, records: string): string =>
    `0000 0009 ${int32(id)} 0001 63 00 00 0001 000005dc 02 02 74 02 00000000 ${records} 00 00 00`,
  fetchV4: (id: number): string =>
    `0001 0004 ${int32(id)} 0001 63 ffffffff 00000064 00000001 00100000 00 00000001 0001 74 00000001 00000000 0000000000000000 00100000`,
  fetchV4Response: (id: number, records: string): string =>
    `${int32(id)} 00000000 00000001 0001 74 00000001 00000000 0000 0000000000000002 0000000000000002 00000000 ${records}`,
};

/** Options of a capture. */
interface Script {
  /** Whether it lacks the start of the connection. */
  isLate?: boolean;
  /** The index of the bytes that it lacks. */
  lost?: number;
  segmentBytes?: number;
}

/** Makes a capture of one connection, which the client closes. */
export function captureOf(sent: readonly Sent[], { isLate, lost, segmentBytes }: Script = {}): Buffer {
  const tcp = new TcpScript();
  const start = tcp.handshake();
  const packets = sent.map(([from, bytes]) => tcp.send(from, bytes, segmentBytes)).filter((_, i) => i !== lost);
  return Buffer.concat([PCAP_HEAD, ...(isLate ? [] : start), ...packets.flat(), tcp.packet("client", FIN | ACK)]);
}
