import { joinBytes } from "../../../src/core/wire/index.ts";
import type { Message } from "./message.ts";
import { midnight } from "./orders.ts";

/** Between two packets. */
const STEP_US = 1500;
const CLIENT = { mac: 1, ip: [192, 0, 2, 10], port: 50001 };
const SERVER = { mac: 2, ip: [192, 0, 2, 1], port: 9092 };
const MAX_SEGMENT = 1460;
const FIN = 1;
const SYN = 2;
const PUSH = 8;
const ACK = 16;

type End = typeof CLIENT;

/** One direction of a connection: who sends, and the next byte's number. */
interface Side {
  end: End;
  sequence: number;
}

/**
 * Writes messages as a packet capture (pcap, Ethernet): each connection with its TCP handshake and its end. All clients come
 * from one address, with a port for each connection.
 */
export function captureOf(connections: readonly (readonly Message[])[]): Uint8Array {
  const packets: Uint8Array[] = [];
  const send = (from: Side, to: Side, flags: number, data: Uint8Array = new Uint8Array()): void => {
    packets.push(packetOf(from, to, flags, data, packets.length));
    from.sequence += data.length + (flags & (SYN | FIN) ? 1 : 0);
  };
  for (const [i, messages] of connections.entries()) {
    const client = { end: { ...CLIENT, port: CLIENT.port + i }, sequence: 1000 };
    const server = { end: SERVER, sequence: 5000 };
    send(client, server, SYN);
    send(server, client, SYN | ACK);
    send(client, server, ACK);
    for (const { direction, traced } of messages) {
      const [from, to] = direction === "request" ? [client, server] : [server, client];
      for (let at = 0; at < traced.bytes.length; at += MAX_SEGMENT)
        send(from, to, PUSH | ACK, traced.bytes.subarray(at, at + MAX_SEGMENT));
    }
    send(client, server, FIN | ACK);
    send(server, client, FIN | ACK);
    send(client, server, ACK);
  }
  return joinBytes([fileHeader(), ...packets]);
}

function fileHeader(): Uint8Array {
  const view = new DataView(new ArrayBuffer(24));
  view.setUint32(0, 0xa1b2c3d4);
  view.setUint16(4, 2);
  view.setUint16(6, 4);
  view.setUint32(16, 0x40000);
  view.setUint32(20, 1);
  return new Uint8Array(view.buffer);
}

function packetOf(from: Side, to: Side, flags: number, data: Uint8Array, index: number): Uint8Array {
  const tcp = tcpSegment(from, to, flags, data);
  const ip = ipHeader(from.end, to.end, tcp.length, index);
  const frame = joinBytes([ethernetHeader(from.end, to.end), ip, tcp]);
  const microseconds = index * STEP_US;
  const header = new DataView(new ArrayBuffer(16));
  header.setUint32(0, Number(midnight) / 1000 + Math.floor(microseconds / 1e6));
  header.setUint32(4, microseconds % 1e6);
  header.setUint32(8, frame.length);
  header.setUint32(12, frame.length);
  return joinBytes([new Uint8Array(header.buffer), frame]);
}

/** Addresses that nobody assigned, and the type of IPv4. */
function ethernetHeader(from: End, to: End): Uint8Array {
  return Uint8Array.of(2, 0, 0, 0, 0, to.mac, 2, 0, 0, 0, 0, from.mac, 8, 0);
}

function ipHeader(from: End, to: End, size: number, id: number): Uint8Array {
  const view = new DataView(new ArrayBuffer(20));
  view.setUint8(0, 0x45);
  view.setUint16(2, 20 + size);
  view.setUint16(4, id);
  view.setUint8(8, 64);
  view.setUint8(9, 6);
  const header = new Uint8Array(view.buffer);
  header.set(from.ip, 12);
  header.set(to.ip, 16);
  view.setUint16(10, checksum(header));
  return header;
}

function tcpSegment(from: Side, to: Side, flags: number, data: Uint8Array): Uint8Array {
  const view = new DataView(new ArrayBuffer(20 + data.length));
  view.setUint16(0, from.end.port);
  view.setUint16(2, to.end.port);
  view.setUint32(4, from.sequence);
  view.setUint32(8, flags & ACK ? to.sequence : 0);
  view.setUint8(12, 5 << 4);
  view.setUint8(13, flags);
  view.setUint16(14, 65535);
  const segment = new Uint8Array(view.buffer);
  segment.set(data, 20);
  // The sum also covers the addresses, the protocol and the length.
  const around = Uint8Array.from([...from.end.ip, ...to.end.ip, 0, 6, segment.length >> 8, segment.length & 0xff]);
  view.setUint16(16, checksum(joinBytes([around, segment])));
  return segment;
}

/** The Internet's checksum: the ones' complement of the sum of all 16-bit words. */
function checksum(bytes: Uint8Array): number {
  let sum = 0;
  for (let i = 0; i < bytes.length; i += 2) sum += (bytes[i]! << 8) | (bytes[i + 1] ?? 0);
  while (sum > 0xffff) sum = (sum & 0xffff) + (sum >>> 16);
  return ~sum & 0xffff;
}
