// @isolated: it measures the memory of its process.
import { readFileSync } from "node:fs";
import { gunzipSync, gzipSync, zstdCompressSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { listFolder } from "../../../src/live/folders/index.ts";
import { CaptureReader } from "../../../src/traffic/capture/index.ts";
import { randomOf, SEED } from "../../random.ts";

const DATA = new URL("data/", import.meta.url);
const load = (name: string): Uint8Array => gunzipSync(readFileSync(new URL(`${name}.gz`, DATA)));

/** What came out of a connection: the bytes of both sides, and how many the capture lacks. */
interface Side {
  bytes: Buffer;
  missing: number;
}

/** Reads a capture in chunks whose memory is used again, as the command does. */
function read(
  file: Uint8Array,
  chunkSize = 1 << 20,
): { sides: Side[][]; error: string | undefined; reader: CaptureReader } {
  const connections: { chunks: Buffer[]; missing: number }[][] = [];
  const reader = new CaptureReader(() => {
    const sides = [0, 1].map(() => ({ chunks: [] as Buffer[], missing: 0 }));
    connections.push(sides);
    return {
      data: (side, bytes) => void sides[side]!.chunks.push(Buffer.from(bytes)),
      gap(side, size) {
        sides[side]!.missing += size;
      },
      end() {},
    };
  });
  const memory = new Uint8Array(chunkSize);
  for (let at = 0; at < file.length; at += chunkSize) {
    const chunk = file.subarray(at, at + chunkSize);
    memory.fill(0xee);
    memory.set(chunk);
    reader.push(memory.subarray(0, chunk.length));
  }
  const error = reader.endFile()?.message;
  reader.end();
  const sides = connections.map((own) => own.map(({ chunks, missing }) => ({ bytes: Buffer.concat(chunks), missing })));
  return { sides, error, reader };
}

const BASE = read(gunzipSync(readFileSync(new URL("../dissect/data/kafkajs-none.pcap.gz", import.meta.url)))).sides;
/** Variants that lack some bytes, or have more connections. */
const OTHERS = ["missing", "midstream", "one-direction", "port-reuse", "snap96", "cut-short"];

describe("the same traffic in another form has the same bytes", () => {
  const names = listFolder(DATA)
    .map((file) => file.replace(/\.gz$/, ""))
    .filter((name) => !OTHERS.some((other) => name.startsWith(other)) && !/^(any|lo|dumpcap|tshark)/.test(name));

  test("28 files", () => expect(names).toHaveLength(28));

  test.each(names)("%s", (name) => {
    const { sides, error } = read(load(name));
    expect(error).toBeUndefined();
    expect(sides).toEqual(BASE);
  });
});

describe("chunks of any size give the same bytes", () => {
  test.each([1, 7, 100, 4096])("%i", (size) => {
    expect(read(load("options.pcapng"), size).sides).toEqual(BASE);
    expect(read(load("big-endian.pcap"), size).sides).toEqual(BASE);
  });
});

describe("a capture that lacks packets", () => {
  const missingIn = (name: string): number[] =>
    read(load(name))
      .sides.flat()
      .map(({ missing }) => missing);

  test("reports the size of each gap", () => {
    expect(missingIn("missing.pcap")).toEqual([0, 0, 536, 0, 0, 0, 0, 536]);
  });

  test("reports what the snap length removed", () => {
    const { sides } = read(load("snap96.pcap"));
    const sizes = (own: Side[][]): number[] => own.flat().map(({ bytes, missing }) => bytes.length + missing);
    expect(sizes(sides)).toEqual(sizes(BASE));
  });

  test("begins inside connections", () => {
    expect(read(load("midstream.pcap")).sides.map((own) => own.map(({ bytes }) => bytes.length))).toEqual([
      [248, 521],
      [1306, 1676],
      [158, 5186],
    ]);
  });

  test("reads a file that ends inside a packet up to its end", () => {
    const { sides, error } = read(load("cut-short.pcap"));
    expect(error).toBe("byte 0x3fee: the file ends inside a packet: 265 bytes are missing");
    const total = (own: Side[][]): number => own.flat().reduce((sum, { bytes }) => sum + bytes.length, 0);
    expect(total(sides)).toBe(9825);
  });
});

test("connections on the same ports are apart", () => {
  expect(read(load("port-reuse.pcap")).sides).toEqual([...BASE, ...BASE]);
});

test.each(["any-sll.pcap", "any-sll2.pcap", "lo-nano.pcap", "dumpcap-two-interfaces.pcapng", "tshark-native.pcapng"])(
  "%s: a file as a tool wrote it has five connections without gaps",
  (name) => {
    const { sides, error } = read(load(name));
    expect(error).toBeUndefined();
    expect(sides.map((own) => own.map(({ bytes, missing }) => [bytes.length, missing]))).toEqual([
      [
        [141, 0],
        [876, 0],
      ],
      [
        [2400, 0],
        [720, 0],
      ],
      [
        [1008, 0],
        [1433, 0],
      ],
      [
        [128, 0],
        [2398, 0],
      ],
      [
        [114, 0],
        [1021, 0],
      ],
    ]);
  },
);

describe("compressed files", () => {
  const plain = load("vlan.pcap");
  test.each([
    ["gzip", gzipSync(plain)],
    ["gzip in two members", Buffer.concat([gzipSync(plain.subarray(0, 999)), gzipSync(plain.subarray(999))])],
    ["zstd", zstdCompressSync(plain)],
  ])("%s", (_, file) => {
    for (const size of [1 << 20, 100]) expect(read(file, size).sides).toEqual(BASE);
  });

  test.each([
    ["gzip", gzipSync(plain)],
    ["zstd", zstdCompressSync(plain)],
  ])("a truncated %s file is an error", (format, file) => {
    expect(read(file.subarray(0, file.length - 9)).error).toMatch(new RegExp(`${format}: `));
  });

  test("a file that is compressed twice isn't read", () => {
    expect(read(gzipSync(gzipSync(plain))).error).toMatch(/^expected a capture/);
  });

  test("a bomb takes little memory", () => {
    const packet = Buffer.alloc(16 + 0xffff);
    packet.writeUInt32LE(0xffff, 8);
    const bomb = gzipSync(Buffer.concat([plain.subarray(0, 24), ...new Array<Buffer>(4096).fill(packet)]));
    const before = process.memoryUsage().arrayBuffers;
    const { reader } = read(bomb);
    expect(reader.counts.packets).toBe(4096);
    // It has 256 MB.
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(1 << 27);
  });
});

test.each([
  ["nothing", "", "expected a capture, which begins with a1b2c3d4 or 0a0d0d0a, got nothing"],
  ["text", "hello", "expected a capture, which begins with a1b2c3d4 or 0a0d0d0a, got 68656c6c"],
])("a file with %s isn't a capture", (_, text, message) => {
  expect(read(Buffer.from(text)).error).toBe(message);
});

test("a packet length of 4 GB ends the file there, and what is before it is read", () => {
  const file = load("padded.pcap").slice();
  const view = new DataView(file.buffer, file.byteOffset);
  // The second packet.
  const second = 24 + 16 + view.getUint32(24 + 8, true);
  view.setUint32(second + 8, 0xffff_ffff, true);
  const { error, reader } = read(file);
  expect(error).toBe(`byte 0x${second.toString(16)}: expected a packet of at most 268435456 bytes, got 4294967295`);
  expect(reader.counts.packets).toBe(1);
});

test("damaged files end in a value or an error", () => {
  const random = randomOf(SEED);
  const names = ["options.pcapng", "interfaces.pcapng", "ip-fragments.pcap", "ipv6-extension.pcap", "reordered.pcap"];
  for (const name of names) {
    const file = load(name);
    for (let run = 0; run < 200; run++) {
      const copy = file.slice();
      for (let flips = 0; flips < 1 + random() * 20; flips++) copy[Math.floor(random() * copy.length)] = random() * 256;
      const { reader } = read(copy, 1 + Math.floor(random() * 5000));
      expect(reader.counts.packets).toBeLessThan(1000);
    }
  }
});
