// A caller may reuse the memory of its chunks, and may transfer what an encoder returns.
import { readFileSync } from "node:fs";
import { gunzipSync, zstdCompressSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { defaultCatalog, encodeMessage } from "../../src/public/index.ts";
import {
  createCodecReader,
  createFrameReader,
  encodeToken,
  message,
  requests,
  responses,
} from "../../src/public/messages.ts";
import {
  createBatchBuilder,
  encodeBatch,
  encodeMessageSet,
  iterateRecords,
  loadCodecs,
} from "../../src/public/records.ts";
import { diagnose, readCapture, readLog } from "../../src/public/traffic.ts";
import { FastWriter, toHex } from "../../src/public/wire.ts";

await loadCodecs();

/** Yields all chunks in one buffer, which it overwrites after each of them. */
function* throughOneBuffer(bytes: Uint8Array, size: number): Generator<Uint8Array> {
  const buffer = Buffer.alloc(size);
  for (let start = 0; start < bytes.length; start += size) {
    const chunk = bytes.subarray(start, start + size);
    buffer.set(chunk);
    yield buffer.subarray(0, chunk.length);
    buffer.fill(0xee);
  }
}

async function* streamThroughOneBuffer(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
  yield* throughOneBuffer(bytes, size);
}

async function collect<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const collected: Item[] = [];
  for await (const item of items) collected.push(item);
  return collected;
}

function transfer(bytes: Uint8Array): Uint8Array {
  return structuredClone(bytes, { transfer: [bytes.buffer as ArrayBuffer] });
}

describe("a frame reader", () => {
  const [request, response] = [requests.SaslAuthenticate(2), responses.SaslAuthenticate(2)];
  const encodeFrames = (codec: typeof request | typeof response) =>
    Array.from({ length: 60 }, (_, i) =>
      codec.encodeFrame({ correlationId: i }, { authBytes: new Uint8Array(i % 20 === 7 ? 5000 : i).fill(i) }),
    );
  const sent = encodeFrames(request);
  const announce = <Reader extends { sent(frame: Uint8Array): void }>(reader: Reader): Reader => {
    for (const frame of sent) for (const chunk of throughOneBuffer(frame, frame.length)) reader.sent(chunk);
    return reader;
  };

  describe.each([
    ["of a server", () => createFrameReader("server"), sent],
    ["of a client", () => announce(createFrameReader("client")), encodeFrames(response)],
    ["with a server's codecs", () => createCodecReader("server", [request]), sent],
    ["with a client's codecs", () => announce(createCodecReader("client", [response])), encodeFrames(response)],
  ])("%s", (_, createReader, frames) => {
    test.each([1, 3, 64, 1024, 65_536])("returns every frame from a reused buffer of %i bytes", (size) => {
      for (const stopsEarly of [false, true]) {
        const reader = createReader();
        const seen: string[] = [];
        for (const chunk of throughOneBuffer(Buffer.concat(frames), size))
          for (const { bytes } of reader.push(chunk)) {
            seen.push(toHex(bytes));
            if (stopsEarly) break;
          }
        for (const { bytes } of reader.push(new Uint8Array(0))) seen.push(toHex(bytes));
        reader.end();
        expect(seen).toEqual(frames.map((frame) => toHex(frame)));
      }
    });
  });

  test("throws if a frame takes the unread part of its chunk along", () => {
    const frames = createFrameReader("server").push(new Uint8Array(Buffer.concat(sent)));
    transfer(frames.next().value!.bytes);
    expect(() => frames.next()).toThrow(/detached/);
  });
});

describe.each([3, 100, 4096])("a stream that reuses a buffer of %i bytes", (size) => {
  const gzip = readFileSync("examples/broker.pcap.gz");
  const keylog = readFileSync("test/traffic/tls/data/tls13-kcat-broker-keys.keylog");
  const readUnzipped = (path: string) => gunzipSync(readFileSync(path));

  test.each([
    ["pcap", gunzipSync(gzip)],
    ["gzip", gzip],
    ["zstd", zstdCompressSync(gunzipSync(gzip))],
    ["pcapng", readUnzipped("test/troubleshoot/diagnosis/advice/duplicates-with-one-ack.pcapng.gz")],
    ["TLS", readUnzipped("test/traffic/tls/data/tls13-kcat-broker-keys.pcap.gz")],
  ])("gives readCapture and diagnose the whole of a file with %s", async (_, file) => {
    const read = async (open: () => AsyncIterable<Uint8Array>) => ({
      bodies: (await collect(readCapture(open(), { keylog }))).map((exchange) => exchange.decode()),
      diagnosis: await diagnose(open(), { keylog }),
    });
    const expected = await read(() => new Blob([file]).stream());
    expect(expected.bodies.length).toBeGreaterThan(2);
    expect(await read(() => streamThroughOneBuffer(file, size))).toEqual(expected);
  });

  test("gives readLog every batch", async () => {
    const file = readFileSync("examples/kafka-logs/java-txn-0/00000000000000000002.log");
    const batches = await collect(readLog(streamThroughOneBuffer(file, size)));
    expect(Buffer.concat(batches.map(({ bytes }) => transfer(bytes)))).toEqual(file);
  });
});

describe.each([0, 100, 3000, 70_000])("with %i bytes, transferring one result leaves the others whole", (size) => {
  const makeBytes = () => new Uint8Array(size).fill(7);
  const makeBatch = () => ({ records: [{ key: null, value: makeBytes() }] });
  const codec = requests.SaslAuthenticate(2);
  const builder = createBatchBuilder({ maxBytes: 0 });
  builder.tryAppend({ value: makeBytes() });
  const makers: Record<string, () => Uint8Array | Uint8Array[]> = {
    encode: () => codec.encode({ authBytes: makeBytes() }),
    encodeFrame: () => codec.encodeFrame({ correlationId: 1 }, { authBytes: makeBytes() }),
    encodeFramePieces: () => codec.encodeFramePieces({ correlationId: 1 }, { authBytes: makeBytes() }),
    message: () => message("ConsumerProtocolSubscription", 3).encode({ userData: makeBytes() }),
    encodeMessage: () =>
      encodeMessage(defaultCatalog().layout("SaslAuthenticateRequest", 2), { authBytes: makeBytes() }),
    encodeToken: () => encodeToken(makeBytes()),
    encodeBatch: () => encodeBatch(makeBatch()),
    encodeMessageSet: () => encodeMessageSet({ magic: 1, ...makeBatch() }),
    build: () => builder.build(),
  };
  for (const compression of ["gzip", "snappy", "lz4", "zstd"] as const)
    makers[`a value from ${compression}`] = () =>
      Array.from(iterateRecords(encodeBatch({ compression, ...makeBatch() })), ({ value }) => value!);

  test.each(Object.entries(makers))("%s", (_, make) => {
    const results = [make(), make(), make()].flat();
    const before = Buffer.concat(results);
    expect(before.length).toBeGreaterThanOrEqual(3 * size);
    expect(Buffer.concat(results.map(transfer)).equals(before)).toBe(true);
  });
});

test("a finished writer doesn't write into the memory of the next one", () => {
  const first = new FastWriter();
  first.string("a");
  first.finish();
  const second = new FastWriter();
  second.string("bbb");
  first.string("c");
  expect([first.finish(), second.finish()].map((bytes) => toHex(bytes))).toEqual(["000161000163", "0003626262"]);
});
