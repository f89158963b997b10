import { expect, test } from "vitest";
import { Recording } from "../../../src/live/record/index.ts";
import { fileHead, nameBlock, packetBlock } from "../../../src/live/record/pcapng-blocks.ts";
import { addressBytes, TcpStream } from "../../../src/live/record/tcp-stream.ts";
import { endpointOf } from "../../../src/traffic/capture/index.ts";
import { TopicNames } from "../../../src/traffic/dissect/index.ts";
import { observeEvents } from "../../../src/troubleshoot/tap/index.ts";

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");
const packed = (text: string): string => text.replaceAll(" ", "");

test("the blocks are those of the pcapng draft", () => {
  expect(hex(fileHead())).toBe(
    packed(
      "0a0d0d0a 1c000000 4d3c2b1a 01000000 ffffffffffffffff 1c000000 01000000 14000000 65000000 00000000 14000000",
    ),
  );
  expect(hex(nameBlock(Uint8Array.of(198, 18, 0, 1), "k"))).toBe(
    packed("04000000 1c000000 0100 0600 c6120001 6b000000 00000000 1c000000"),
  );
  expect(hex(packetBlock(2 ** 33 + 5, Uint8Array.of(1), Uint8Array.of(2), "c"))).toBe(
    packed(
      "06000000 30000000 00000000 02000000 05000000 02000000 02000000 01020000 0100 0100 63000000 00000000 30000000",
    ),
  );
});

test.each([
  ["127.0.0.2", "4500 002f 0000 4000 4006 0000 7f000001 7f000002"],
  ["1:20::3", "60000000 001b 0640 00000000000000000000ffff7f000001 00010020000000000000000000000003"],
])("a segment to %s has the IP header of its RFC", (broker, ip) => {
  const stream = new TcpStream(
    { address: addressBytes("127.0.0.1"), port: 1 },
    { address: addressBytes(broker), port: 2 },
  );
  expect(hex(stream.segment("client", 24, 7))).toMatch(
    new RegExp(`^${packed(`${ip} 0001 0002 .{16} 5018 ffff 00000000`)}$`),
  );
});

function recorder() {
  const packets: Buffer[] = [];
  const write = (bytes: Uint8Array): void => {
    if (bytes[0] === 6) packets.push(Buffer.from(bytes.subarray(28)));
  };
  const recording = new Recording({ write, isFull: () => false }, false);
  /** Each packet as its sender, its flags in hex, and its sequence and acknowledgment numbers from the SYN on. */
  const lines = (): string[] => {
    const first = new Map<number, number>();
    return packets.map((packet) => {
      const from = packet.readUInt16BE(20);
      if (!first.has(from)) first.set(from, packet.readUInt32BE(24));
      const sequence = packet.readUInt32BE(24) - first.get(from)!;
      const acknowledged = packet.readUInt32BE(28) - (first.get(packet.readUInt16BE(22)) ?? 0);
      return `${from === 9092 ? "broker" : "client"} ${packet[33]!.toString(16)} ${sequence} ${acknowledged}`;
    });
  };
  return { recording, packets, lines, observer: observeEvents([recording], new TopicNames()) };
}

const CLIENT = endpointOf("127.0.0.1", 5000);
const BROKER = endpointOf("127.0.0.2", 9092);

test.each([
  ["closed", "client", ["client 11 1 1", "broker 11 1 2", "client 10 2 2"]],
  ["closed", "broker", ["broker 11 1 1", "client 11 1 2", "broker 10 2 2"]],
  ["reset", "client", ["client 14 1 1"]],
  ["capture-ended", undefined, []],
] as const)("a connection has a handshake, and its end: %s by %s", (how, by, end) => {
  const { observer, lines } = recorder();
  observer.open(CLIENT, BROKER, 1).close({ how, by, time: 2 });
  expect(lines()).toEqual(["client 2 0 0", "broker 12 0 1", "client 10 1 1", ...end]);
});

test.each([
  ["reset", ["client 2 0 0", "broker 14 0 1"]],
  ["silence", ["client 2 0 0"]],
] as const)("a connection that is refused with %s has no handshake", (how, expected) => {
  const { observer, lines } = recorder();
  observer.refuse(CLIENT, BROKER, 1, how);
  expect(lines()).toEqual(expected);
});

test("each host name keeps one address", () => {
  const { observer, packets, recording } = recorder();
  for (const host of ["a", "b", "a", "localhost"]) observer.refuse(CLIENT, endpointOf(host, 9092), 1, "silence");
  expect(packets.map((one) => one.subarray(16, 20).join("."))).toEqual([
    "198.18.0.1",
    "198.18.0.2",
    "198.18.0.1",
    "127.0.0.1",
  ]);
  for (let i = 3; i <= 256; i++) observer.refuse(CLIENT, endpointOf(`host${i}`, 9092), 1, "silence");
  expect(recording.hosts.get("host256")).toBe("198.18.1.0");
});
