import { describe, expect, expectTypeOf, test } from "vitest";
import { WireError } from "../../../src/core/error/index.ts";
import {
  createFrameReader,
  encodeToken,
  type RequestFrame,
  type ResponseFrame,
  requests,
  responses,
  type TokenFrame,
} from "../../../src/core/messages/index.ts";
import { fromHex, toHex } from "../../../src/core/wire/index.ts";
import { randomOf, SEED } from "../../random.ts";
import { readVectors } from "../vectors/vectors.ts";

const text = (line: string): Uint8Array => new TextEncoder().encode(line);
const joined = (parts: readonly Uint8Array[]): Uint8Array => Uint8Array.from(parts.flatMap((part) => [...part]));

/** The error that reading ends with, and what came before. */
function readAll<Frame>(frames: Iterable<Frame>): { frames: Frame[]; error: WireError | undefined } {
  const read: Frame[] = [];
  try {
    for (const frame of frames) read.push(frame);
  } catch (error) {
    expect(error).toBeInstanceOf(WireError);
    return { frames: read, error: error as WireError };
  }
  return { frames: read, error: undefined };
}

function bodiesOf(frames: readonly (RequestFrame | ResponseFrame | TokenFrame)[]): string[] {
  return frames.map((frame) => toHex(frame.kind === "token" ? frame.token : frame.body));
}

test("an unknown role is refused", () => {
  expect(() => createFrameReader("broker" as "server")).toThrow(/expected "server" or "client", got "broker"/);
});

test("a chunk that isn't bytes is refused at once", () => {
  for (const chunk of ["text of a socket", new ArrayBuffer(4), new Uint16Array(2), undefined])
    expect(() => createFrameReader("server").push(chunk as never)).toThrow(/expected a Uint8Array, got /);
});

describe("a server's reader", () => {
  const handshake = (version: 0 | 1) =>
    requests.SaslHandshake(version).encodeFrame({ correlationId: 1 }, { mechanism: "PLAIN" });

  test("cuts requests out of chunks of any size", { timeout: 60_000 }, () => {
    const random = randomOf(SEED);
    // A handshake of v0 makes tokens of what follows.
    const vectors = [...readVectors()].filter(
      ({ type, frame, schema, version }) =>
        type === "request" && frame && !(schema === "SaslHandshakeRequest" && version === 0),
    );
    const stream = joined(vectors.slice(0, 600).map(({ frame }) => fromHex(frame!)!));
    for (const largest of [1, 7, 100, 5_000, 1_000_000]) {
      const reader = createFrameReader("server");
      const bodies: string[] = [];
      for (let at = 0; at < stream.length;) {
        const end = at + 1 + Math.floor(random() * largest);
        bodies.push(...bodiesOf([...reader.push(stream.slice(at, end))]));
        at = end;
      }
      reader.end();
      expect(bodies).toEqual(vectors.slice(0, 600).map(({ body }) => body));
    }
  });

  test("knows each request by its header", () => {
    const reader = createFrameReader("server");
    const bytes = requests.Vote(2).encodeFrame({ correlationId: 9, clientId: "me" }, { voterId: 3 });
    const [frame] = [...reader.push(bytes)];
    expect(frame).toMatchObject({ kind: "request", api: "Vote", apiVersion: 2, correlationId: 9, clientId: "me" });
    if (frame?.kind !== "request" || !frame.is("Vote", 2)) throw new Error("it is Vote v2");
    expect(frame.decode().voterId).toBe(3);
    expect(frame.is("Vote", 1)).toBe(false);
  });

  test("a request of any version that is known is narrowed by its API alone", () => {
    const reader = createFrameReader("server");
    const bytes = requests.Vote(1).encodeFrame({ correlationId: 9 }, { voterId: 3 });
    const unknown = bytes.slice();
    unknown[7] = 99;
    const [frame, strange] = [...reader.push(joined([bytes, unknown]))];
    if (frame?.kind !== "request" || !frame.is("Vote")) throw new Error("it is a Vote");
    expectTypeOf(frame.apiVersion).toEqualTypeOf<0 | 1 | 2>();
    expect(frame.is("Fetch")).toBe(false);
    const body = frame.decode();
    // @ts-expect-error v0 has no voter id
    expect(body.voterId).toBe(3);
    body.clusterId = "c";
    const written = requests.Vote(frame.apiVersion).encodeFrame({ correlationId: 9 }, body);
    expect(written).toEqual(requests.Vote(1).encodeFrame({ correlationId: 9 }, { clusterId: "c", voterId: 3 }));
    if (strange?.kind !== "request") throw new Error("it is a request");
    expect(strange).toMatchObject({ api: "Vote", supported: false });
    expect(strange.is("Vote")).toBe(false);
  });

  test("a range of versions narrows to the fields that they share", () => {
    const bytes = requests.Vote(1).encodeFrame({ correlationId: 9 }, { voterId: 3 });
    const [frame] = [...createFrameReader("server").push(bytes)];
    if (frame?.kind !== "request") throw new Error("it is a request");
    expect([frame.is("Vote", 1, 2), frame.is("Vote", 0, 1), frame.is("Vote", 2), frame.is("Vote", 0)]).toEqual([
      true,
      true,
      false,
      false,
    ]);
    if (!frame.is("Vote", 1, 2)) throw new Error("it is a Vote");
    expectTypeOf(frame.apiVersion).toEqualTypeOf<1 | 2>();
    expect(frame.decode().voterId).toBe(3);
    // @ts-expect-error there is no version 99
    expect(frame.is("Vote", 99)).toBe(false);
  });

  test("the name of the API narrows", () => {
    const bytes = requests.Vote(1).encodeFrame({ correlationId: 9 }, { clusterId: "c" });
    for (const frame of createFrameReader("server").push(bytes)) {
      if (frame.kind !== "request") continue;
      switch (frame.api) {
        case "Vote":
          expectTypeOf(frame.apiVersion).toEqualTypeOf<0 | 1 | 2>();
          expect(frame.decode().clusterId).toBe("c");
          break;
        default:
          throw new Error("it is a Vote");
      }
    }
  });

  test("a frame is JSON in one call", () => {
    const bytes = requests
      .Produce(9)
      .encodeFrame(
        { correlationId: 9, clientId: "me" },
        { acks: 1, topicData: [{ name: "t", partitionData: [{ index: 0, records: Uint8Array.of(1, 2) }] }] },
      );
    const [frame] = [...createFrameReader("server").push(bytes)];
    expect(JSON.parse(JSON.stringify(frame))).toEqual({
      api: "Produce",
      apiVersion: 9,
      correlationId: 9,
      clientId: "me",
      body: {
        transactionalId: null,
        acks: 1,
        timeoutMs: 0,
        topicData: [{ name: "t", partitionData: [{ index: 0, records: "AQI=" }] }],
      },
    });
  });

  test("an int64 is what the reader was told, to the compiler too", () => {
    const bytes = requests
      .ListOffsets(1)
      .encodeFrame({ correlationId: 9 }, { topics: [{ name: "t", partitions: [{ timestamp: -1 }] }] });
    for (const frame of createFrameReader("server", { int64: "number" }).push(bytes)) {
      if (frame.kind !== "request" || !frame.is("ListOffsets", 1)) throw new Error("it is ListOffsets v1");
      const { timestamp } = frame.decode().topics[0]!.partitions[0]!;
      expectTypeOf(timestamp).toEqualTypeOf<number>();
      expect(timestamp).toBe(-1);
    }
    for (const frame of createFrameReader("server", { maxFrameBytes: 1000 }).push(bytes)) {
      if (frame.kind !== "request" || !frame.is("ListOffsets", 1)) throw new Error("it is ListOffsets v1");
      const { timestamp } = frame.decode().topics[0]!.partitions[0]!;
      expectTypeOf(timestamp).toEqualTypeOf<bigint>();
      expect(timestamp).toBe(-1n);
    }
  });

  test("names what is not Kafka, and stops", () => {
    const garbage: [Uint8Array, RegExp][] = [
      [text("GET / HTTP/1.1\r\nHost: kafka\r\n\r\n"), /HTTP request/],
      [Uint8Array.of(0x16, 3, 1, 2, 0, 1, 0, 1, 0xfc, 3, 3), /TLS ClientHello/],
      [text("SSH-2.0-OpenSSH_9.6\r\n"), /SSH/],
      [text("*1\r\n$4\r\nPING\r\n"), /Redis/],
      [fromHex("0000000804d2162f")!, /PostgreSQL SSLRequest/],
      [fromHex("0000001427100000000000010000")!, /unknown API key 10000/],
      [fromHex("ffffffff0003000c")!, /expected the size of a frame, got -1/],
      [fromHex("000000020003")!, /expected at least 8 bytes for a request, got 2/],
    ];
    for (const [bytes, words] of garbage) {
      const reader = createFrameReader("server");
      const { frames, error } = readAll(reader.push(bytes));
      expect(frames).toEqual([]);
      expect(error?.message).toMatch(words);
      expect(error?.byteOffset).toBeLessThan(8);
      // It stays stopped.
      expect(() => [...reader.push(handshake(1))]).toThrow(words);
      expect(() => reader.end()).toThrow(words);
    }
  });

  test("gives the frames before garbage, and says where that begins", () => {
    const reader = createFrameReader("server");
    const good = handshake(1);
    const { frames, error } = readAll(reader.push(joined([good, good, text("GET / HTTP/1.1\r\n")])));
    expect(frames.length).toBe(2);
    expect(error?.byteOffset).toBe(2 * good.length);
  });

  test("refuses a frame beyond its limit before it comes", () => {
    const reader = createFrameReader("server", { maxFrameBytes: 1000 });
    const { error } = readAll(reader.push(fromHex("000003e9")!));
    expect(error).toMatchObject({ code: "limit", byteOffset: 0 });
    expect(error?.message).toContain("expected a frame of at most 1000 bytes, got 1001");
  });

  test("reads tokens after SaslHandshake v0, until authentication is over", () => {
    const reader = createFrameReader("server");
    const token = text("\0user\0secret");
    const stream = joined([
      handshake(0),
      encodeToken(token),
      requests.ApiVersions(0).encodeFrame({ correlationId: 2 }, {}),
    ]);
    const kinds: string[] = [];
    for (const frame of reader.push(stream)) {
      kinds.push(frame.kind);
      if (frame.kind === "token") {
        expect(frame.token).toEqual(token);
        reader.authenticated();
      }
    }
    expect(kinds).toEqual(["request", "token", "request"]);
    const later = createFrameReader("server");
    expect([...later.push(handshake(1))].map(({ kind }) => kind)).toEqual(["request"]);
    expect(readAll(later.push(encodeToken(token))).error).toBeDefined();
  });

  test("a token must be bytes", () => {
    expect(() => encodeToken("\0user\0secret" as unknown as Uint8Array)).toThrow("expected a Uint8Array, got String");
  });

  test("an ApiVersions request of a version that nobody knows can be answered", () => {
    const bytes = requests.ApiVersions(4).encodeFrame({ correlationId: 5, clientId: "new" }, {});
    bytes[7] = 99;
    const [frame] = [...createFrameReader("server").push(bytes)];
    expect(frame).toMatchObject({
      api: "ApiVersions",
      apiVersion: 99,
      correlationId: 5,
      clientId: "new",
      supported: false,
    });
    expect(() => (frame as RequestFrame).decode()).toThrow("expected ApiVersions v0-5, got v99");
  });

  test("frames that nobody asked for come with the next chunk, however many chunks came", () => {
    const reader = createFrameReader("server");
    const stream = joined(Array.from({ length: 20_000 }, () => handshake(1)));
    for (let at = 0; at < stream.length; at++) reader.push(stream.subarray(at, at + 1));
    expect([...reader.push(new Uint8Array(0))].length).toBe(20_000);
  });

  test("an end with frames that nobody asked for says so", () => {
    const reader = createFrameReader("server");
    reader.push(handshake(1));
    expect(() => reader.end()).toThrow(/21 bytes are left/);
  });

  test("with NaN as the limit, every frame is refused", () => {
    const reader = createFrameReader("server", { maxFrameBytes: Number.NaN });
    expect(readAll(reader.push(handshake(1))).error).toMatchObject({ code: "limit" });
  });

  test("an end inside a frame is an error", () => {
    const reader = createFrameReader("server");
    expect([...reader.push(handshake(1).subarray(0, 9))]).toEqual([]);
    expect(() => reader.end()).toThrow(/unexpected end of input: expected 21 bytes for a frame, got 9/);
    const whole = createFrameReader("server");
    expect([...whole.push(handshake(1))].length).toBe(1);
    whole.end();
  });
});

describe("a client's reader", () => {
  const apiVersions = (correlationId: number) => requests.ApiVersions(4).encodeFrame({ correlationId }, {});

  test("knows each response by the request that it answers", () => {
    const reader = createFrameReader("client");
    reader.sent(apiVersions(1));
    reader.sent(requests.Metadata(12).encodeFrame({ correlationId: 2 }, {}));
    expect(reader.pending).toBe(2);
    const stream = joined([
      responses.ApiVersions(4).encodeFrame({ correlationId: 1 }, { apiKeys: [{ apiKey: 3, maxVersion: 12 }] }),
      responses.Metadata(12).encodeFrame({ correlationId: 2 }, { clusterId: "c" }),
    ]);
    const frames = [...reader.push(stream)];
    expect(frames.map((frame) => frame.kind === "response" && frame.api)).toEqual(["ApiVersions", "Metadata"]);
    const [, metadata] = frames;
    if (metadata?.kind !== "response" || !metadata.is("Metadata", 12)) throw new Error("it is Metadata v12");
    expect(metadata.decode().clusterId).toBe("c");
    expect(reader.pending).toBe(0);
  });

  test("a broker that does not know the version of ApiVersions falls back to 0", () => {
    const reader = createFrameReader("client");
    reader.sent(apiVersions(1));
    const answer = responses
      .ApiVersions(0)
      .encodeFrame({ correlationId: 1 }, { errorCode: 35, apiKeys: [{ apiKey: 18, maxVersion: 3 }] });
    const [frame] = [...reader.push(answer)];
    expect(frame).toMatchObject({ apiVersion: 0, requestedVersion: 4 });
    expect((frame as ResponseFrame).is("ApiVersions")).toBe(true);
    if (frame?.kind !== "response" || !frame.is("ApiVersions", 0)) throw new Error("it is of v0");
    expect(frame.decode().apiKeys).toEqual([{ apiKey: 18, minVersion: 0, maxVersion: 3 }]);
  });

  test("a response of any version that is known is narrowed by its API alone", () => {
    const reader = createFrameReader("client", { int64: "number" });
    const read = (apiVersion: number) => {
      const request = requests.Fetch(4).encodeFrame({ correlationId: 1 }, {});
      request[7] = apiVersion;
      reader.sent(request);
      const bytes = responses.Fetch(4).encodeFrame({ correlationId: 1 }, { responses: [{ partitions: [{}] }] });
      const [frame] = [...reader.push(bytes)];
      if (frame?.kind !== "response") throw new Error("it is a response");
      return frame;
    };
    const frame = read(4);
    if (!frame.is("Fetch")) throw new Error("it is a Fetch");
    for (const { partitions } of frame.decode().responses)
      for (const { highWatermark } of partitions) expectTypeOf(highWatermark).toEqualTypeOf<number>();
    expect(frame.is("Fetch", 12)).toBe(false);
    expect(frame.is("Vote")).toBe(false);
    expect(read(99).is("Fetch")).toBe(false);
  });

  test("the same error in the version that was asked for is no fall-back", () => {
    const reader = createFrameReader("client");
    reader.sent(apiVersions(1));
    const answer = responses.ApiVersions(4).encodeFrame({ correlationId: 1 }, { errorCode: 35 });
    expect([...reader.push(answer)][0]).toMatchObject({ apiVersion: 4 });
  });

  test("a correlation id that nothing was sent with is an error", () => {
    const reader = createFrameReader("client");
    reader.sent(apiVersions(1));
    const { error } = readAll(reader.push(responses.ApiVersions(4).encodeFrame({ correlationId: 7 }, {})));
    expect(error?.message).toBe("stream, byte 0x4: expected correlation ID 1, got 7");
  });

  test("sent() refuses bytes that are not a request, and a correlation ID that still waits", () => {
    const reader = createFrameReader("client");
    expect(() => reader.sent(text("GET /"))).toThrow("sent request, byte 0x0: expected");
    reader.sent(apiVersions(1));
    expect(() => reader.sent(apiVersions(1))).toThrow(
      "sent request, byte 0x8: expected a new correlation ID, got 1, which still waits for a response",
    );
    expect([...reader.push(responses.ApiVersions(4).encodeFrame({ correlationId: 1 }, {}))].length).toBe(1);
    reader.sent(apiVersions(1));
  });

  test("a Produce request with acks=0 waits for no response", () => {
    const reader = createFrameReader("client");
    const topicData = [{ name: "t", partitionData: [{ index: 0, records: new Uint8Array(100_000) }] }];
    for (const acks of [0, 1]) {
      const [first] = requests.Produce(9).encodeFramePieces({ correlationId: acks }, { acks, topicData });
      reader.sent(first!);
      expect(reader.pending).toBe(acks);
    }
  });

  test("a response with an unknown API key is returned, but not decoded", () => {
    const reader = createFrameReader("client", { allowUnknown: true });
    reader.sent(fromHex("0000000a270f0000000000010000")!);
    const [frame] = [...reader.push(fromHex("0000000400000001")!)];
    expect(frame).toMatchObject({ kind: "response", apiKey: 9_999, api: undefined });
    expect(() => (frame as ResponseFrame).decode()).toThrow("unknown API key 9999");
  });

  test("reads tokens after the response to SaslHandshake v0", () => {
    const reader = createFrameReader("client");
    reader.sent(requests.SaslHandshake(0).encodeFrame({ correlationId: 1 }, { mechanism: "PLAIN" }));
    const stream = joined([
      responses.SaslHandshake(0).encodeFrame({ correlationId: 1 }, { mechanisms: ["PLAIN"] }),
      encodeToken(new Uint8Array(0)),
    ]);
    expect([...reader.push(stream)].map(({ kind }) => kind)).toEqual(["response", "token"]);
  });
});
