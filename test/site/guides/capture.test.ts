import { describe, expect, test } from "vitest";
import { captureOf } from "../../../site/src/guides/capture.ts";
import { guides } from "../../../site/src/guides/index.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { Conversation, type Piece } from "../../../src/core/conversation/index.ts";
import { decodeFrame } from "../../../src/core/protocol/index.ts";

const catalog = defaultCatalog();
const KAFKA = 9092;

interface Packet {
  port: number;
  direction: "request" | "response";
  sequence: number;
  data: Uint8Array;
  /** Sums over the header and over the segment: 0xffff if the checksums are right. */
  sums: number[];
}

/** The packets of a capture, read by the formats' documents alone. */
function packetsOf(capture: Uint8Array): Packet[] {
  const view = new DataView(capture.buffer, capture.byteOffset, capture.length);
  expect([view.getUint32(0), view.getUint32(20)]).toEqual([0xa1b2c3d4, 1]);
  const packets: Packet[] = [];
  for (let at = 24; at < capture.length;) {
    const frame = capture.subarray(at + 16, at + 16 + view.getUint32(at + 8));
    const ip = frame.subarray(14);
    const tcp = ip.subarray(20);
    const words = new DataView(tcp.buffer, tcp.byteOffset, tcp.length);
    const [from, to] = [words.getUint16(0), words.getUint16(2)];
    const around = [...ip.subarray(12, 20), 0, ip[9]!, tcp.length >> 8, tcp.length & 0xff];
    packets.push({
      port: from === KAFKA ? to : from,
      direction: to === KAFKA ? "request" : "response",
      sequence: words.getUint32(4),
      data: tcp.subarray(4 * (tcp[12]! >> 4)),
      sums: [sum(ip.subarray(0, 20)), sum([...around, ...tcp])],
    });
    at += 16 + frame.length;
  }
  return packets;
}

/** The ones' complement sum of 16-bit words. */
function sum(bytes: ArrayLike<number>): number {
  let total = 0;
  for (let i = 0; i < bytes.length; i += 2) total += bytes[i]! * 256 + (bytes[i + 1] ?? 0);
  return total % 0xffff || 0xffff;
}

const captures = guides.flatMap(({ slug, connections }) => (connections ? [[slug, connections] as const] : []));

describe.each(captures)("the capture of %s", (_, connections) => {
  const packets = packetsOf(captureOf(connections));

  test("has the right checksums, and no gaps", () => {
    expect(new Set(packets.flatMap(({ sums }) => sums))).toEqual(new Set([0xffff]));
    const next = new Map<string, number>();
    for (const { port, direction, sequence, data } of packets) {
      const side = `${port} ${direction}`;
      if (data.length > 0) expect(sequence).toBe(next.get(side));
      // SYN and FIN count as a byte.
      next.set(side, sequence + (data.length || (next.has(side) ? 0 : 1)));
    }
  });

  test("has a response to every request, and kwire reads all of them", () => {
    for (const [i, messages] of connections.entries()) {
      const conversation = new Conversation({ apis: catalog, onFault: "search" });
      const pieces: Piece[] = packets
        .filter(({ port }) => port === 50001 + i)
        .flatMap(({ direction, data }) => [...conversation.push(direction, data)]);
      expect(pieces.map(({ kind }) => kind)).toEqual(messages.map(({ direction }) => direction));
      expect(pieces.length % 2).toBe(0);
      for (const piece of pieces) {
        if (piece.kind !== "response") continue;
        const api = catalog.findApi(piece.request.apiKey)!;
        expect(decodeFrame(catalog, api, "response", piece.apiVersion, piece.bytes).error).toBeUndefined();
      }
    }
  });
});
