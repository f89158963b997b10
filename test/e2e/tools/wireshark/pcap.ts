/** Bytes that one side of a TCP connection sends. */
export interface Sent {
  /** Connections are numbered from 0. */
  stream: number;
  isFromClient: boolean;
  bytes: Uint8Array;
}

const BROKER_PORT = 9092;
const RAW_IP = 101;
/** The most that an IPv4 packet can carry, rounded down. */
const MAX_SEGMENT = 65_000;

/** Writes a capture in which the clients of a broker send bytes and get some, a packet each millisecond. */
export function writePcap(sent: Iterable<Sent>, brokerPort = BROKER_PORT): Buffer {
  const head = Buffer.alloc(24);
  head.writeUInt32LE(0xa1b2c3d4, 0);
  head.writeUInt16LE(2, 4);
  head.writeUInt16LE(4, 6);
  head.writeUInt32LE(262_144, 16);
  head.writeUInt32LE(RAW_IP, 20);
  const parts: Uint8Array[] = [head];
  const positions = new Map<string, number>();
  let ms = 0;
  for (const { stream, isFromClient, bytes } of sent) {
    const [own, other] = [`${stream} ${isFromClient}`, `${stream} ${!isFromClient}`];
    for (let at = 0; at < bytes.length; at += MAX_SEGMENT) {
      const data = bytes.subarray(at, at + MAX_SEGMENT);
      const client = 52_000 + (stream % 10_000);
      const packet = packetHead(data.length, [isFromClient ? client : brokerPort, isFromClient ? brokerPort : client]);
      // Every 10,000 streams get a client address of their own.
      packet.writeUInt8(Math.floor(stream / 10_000), isFromClient ? 15 : 19);
      const position = positions.get(own) ?? 1;
      packet.writeUInt32BE(position, 24);
      packet.writeUInt32BE(positions.get(other) ?? 1, 28);
      positions.set(own, position + data.length);
      const record = Buffer.alloc(16);
      record.writeUInt32LE(1_700_000_000 + Math.floor(ms / 1000), 0);
      record.writeUInt32LE((ms++ % 1000) * 1000, 4);
      record.writeUInt32LE(packet.length + data.length, 8);
      record.writeUInt32LE(packet.length + data.length, 12);
      parts.push(record, packet, data);
    }
  }
  return Buffer.concat(parts);
}

/** The headers of IPv4 and TCP, without checksums, which Wireshark doesn't check. */
function packetHead(size: number, [from, to]: [number, number]): Buffer {
  const head = Buffer.alloc(40);
  head.writeUInt8(0x45, 0);
  head.writeUInt16BE(40 + size, 2);
  head.writeUInt8(64, 8);
  head.writeUInt8(6, 9);
  head.writeUInt8(10, 12);
  head.writeUInt8(10, 16);
  head.writeUInt16BE(from, 20);
  head.writeUInt16BE(to, 22);
  head.writeUInt8(0x50, 32);
  head.writeUInt8(0x18, 33);
  head.writeUInt16BE(65_535, 34);
  return head;
}

/** Splits a little-endian pcap file into its packets, each with its header of 16 bytes. They share the file's memory. */
export function packetsOf(capture: Buffer): Buffer[] {
  const packets: Buffer[] = [];
  for (let at = 24; at < capture.length; at += packets.at(-1)!.length)
    packets.push(capture.subarray(at, at + 16 + capture.readUInt32LE(at + 8)));
  return packets;
}

/** Joins captures of IPv4 on Ethernet. Each gets an address of its own, so that their connections stay apart. */
export function joinCaptures(captures: readonly Buffer[]): Buffer {
  const packets = captures.flatMap((capture, i) =>
    packetsOf(Buffer.from(capture)).map((packet) => {
      for (const address of [42, 46]) packet.writeUInt32BE(0x7f00_0001 + i * 256, address);
      return packet;
    }),
  );
  return Buffer.concat([captures[0]!.subarray(0, 24), ...packets]);
}
