import { describe, expect, test } from "vitest";
import { type Direction, defaultCatalog } from "../../../src/core/catalog/index.ts";
import { decode } from "../../../src/core/codec/index.ts";
import { Conversation, type Piece, type SentRequest } from "../../../src/core/conversation/index.ts";
import { requests, responses } from "../../../src/core/messages/index.ts";
import { encodeUtf8 } from "../../../src/core/wire/index.ts";
import { randomOf, SEED } from "../../random.ts";
import { bytesOf, type Chunk, piecesOf, readStreams } from "./streams.ts";

const catalog = defaultCatalog();
const streams = readStreams();

/** The pieces of a recorded connection, by the beginning of its name. */
function piecesNamed(start: string): Piece[] {
  return piecesOf(streams.find(({ name }) => name.startsWith(start))!.chunks);
}

/** A frame as the recordings list it; undefined for other bytes. */
function lineOf(piece: Piece): string | undefined {
  if (piece.kind === "unknown") return undefined;
  const size = Buffer.from(piece.bytes).readInt32BE();
  if (piece.kind === "token") return `${piece.direction} token ${size}`;
  const { apiKey, apiVersion, correlationId } = piece.request;
  return `${piece.kind} ${size} ${apiKey} ${apiVersion} ${correlationId}`;
}

/** First all requests, then all responses. */
function linesOf(pieces: readonly Piece[]): (string | undefined)[] {
  const of = (direction: Direction) => pieces.filter((piece) => piece.direction === direction).map(lineOf);
  return [...of("request"), ...of("response")].filter((line) => line !== undefined);
}

describe("the frames of real clients", () => {
  test.each(streams)("$name", ({ chunks, frames }) => {
    const pieces = piecesOf(chunks);
    expect(linesOf(pieces)).toEqual(frames);
    const parts = chunks.flatMap(([direction, bytes]) => (typeof bytes === "number" ? [] : [{ direction, bytes }]));
    for (const direction of ["request", "response"] as const)
      expect(bytesOf(pieces, direction)).toEqual(bytesOf(parts, direction));
  });

  test("their bodies begin where the header ends", () => {
    const faults: string[] = [];
    let count = 0;
    for (const { name, chunks } of streams) {
      for (const piece of piecesOf(chunks)) {
        if (piece.kind !== "request" && piece.kind !== "response") continue;
        if (piece.headerVersion === undefined || piece.isTruncated) continue;
        const api = catalog.findApi(piece.request.apiKey)!;
        const version = piece.kind === "request" ? piece.request.apiVersion : piece.apiVersion;
        const { end, error } = decode(catalog.layout(api[piece.kind].name, version), piece.bytes, {
          start: piece.bodyStart,
        });
        count++;
        if (error || end !== piece.bytes.length) faults.push(`${name}: ${lineOf(piece)}`);
      }
    }
    expect(faults).toEqual([]);
    expect(count).toBe(517);
  });

  test("chunks of any size give the same frames", () => {
    const random = randomOf(SEED);
    for (const { name, chunks } of streams) {
      for (const largest of [1, 9, 200]) {
        const smaller = chunks.flatMap(([direction, chunk]): Chunk[] => {
          if (typeof chunk === "number") return [[direction, chunk]];
          const parts: Chunk[] = [];
          for (let at = 0; at < chunk.length;) {
            const end = at + 1 + Math.floor(random() * largest);
            parts.push([direction, chunk.subarray(at, end)]);
            at = end;
          }
          return parts;
        });
        expect(linesOf(piecesOf(smaller)), `${name}, up to ${largest} bytes`).toEqual(linesOf(piecesOf(chunks)));
      }
    }
  });
});

describe("what changes a connection", () => {
  test("a response has the request's own object", () => {
    const requests = new Map<SentRequest, string | null>();
    const clients: (string | null | undefined)[] = [];
    for (const piece of piecesNamed("kafkajs 2.2.4, connection 3")) {
      if (piece.kind === "request") requests.set(piece.request, piece.clientId);
      if (piece.kind === "response") clients.push(requests.get(piece.request));
    }
    expect(clients).toEqual(Array.from({ length: 15 }, () => "kafkajs"));
  });

  test("a Produce request with acks=0 has no response", () => {
    const conversation = new Conversation({ apis: catalog, onFault: "search" });
    const { chunks } = streams.find(({ name }) => name.startsWith("librdkafka 2.0.2 with acks=0, connection 1"))!;
    const pieces = chunks.flatMap(([direction, chunk]) => [...conversation.push(direction, chunk as Uint8Array)]);
    const produced = pieces.filter((piece) => piece.kind === "request" && piece.request.apiKey === 0);
    expect(produced.map((piece) => piece.kind === "request" && piece.hasResponse)).toEqual(Array(6).fill(false));
    expect(conversation.pending.count).toBe(0);
  });

  test("a broker that doesn't know the version of ApiVersions responds as v0", () => {
    const response = piecesNamed("ApiVersions v99").find(({ kind }) => kind === "response");
    expect(response).toMatchObject({ request: { apiVersion: 99 }, apiVersion: 0, headerVersion: 0 });
  });

  test("an unknown API or version has no header version", () => {
    const headers = ["API key 999", "ApiVersions v99"].map((name) => piecesNamed(name)[0]);
    expect(headers).toMatchObject([
      { request: { apiKey: 999, apiVersion: 0 }, clientId: "raw", headerVersion: undefined },
      { request: { apiKey: 18, apiVersion: 99 }, headerVersion: undefined },
    ]);
  });

  test("requests with the same correlation ID get their responses in order", () => {
    const conversation = new Conversation({ apis: catalog, onFault: "search" });
    const versions = [1, 0, 2] as const;
    for (const version of versions)
      for (const _ of conversation.push(
        "request",
        requests.ApiVersions(version).encodeFrame({ correlationId: 0 }, {}),
      ));
    const responded = versions.flatMap((version) => [
      ...conversation.push("response", responses.ApiVersions(version).encodeFrame({ correlationId: 0 }, {})),
    ]);
    expect(responded.map((piece) => piece.kind === "response" && piece.apiVersion)).toEqual(versions);
  });
});

describe("bytes that aren't a frame", () => {
  const http = encodeUtf8("GET / HTTP/1.1\r\n\r\n");
  const { chunks } = streams.find(({ name }) => name === "kafkajs 2.2.4, connection 2")!;

  test("stop: an error says where, at every later call", () => {
    const conversation = new Conversation({ apis: catalog, onFault: "stop" });
    const [[, request]] = chunks as readonly [[Direction, Uint8Array]];
    expect([...conversation.push("request", request)].length).toBe(1);
    const error = `stream, byte 0x${request.length.toString(16)}: expected a frame of at most 104857600 bytes, got 1195725856: this is an HTTP request, not Kafka`;
    expect(() => [...conversation.push("request", http)]).toThrow(error);
    expect(() => [...conversation.push("request", request)]).toThrow(error);
    expect(() => conversation.end("request")).toThrow(error);
  });

  test("pass: all later bytes come as they are, in both directions", () => {
    const conversation = new Conversation({ apis: catalog, onFault: "pass" });
    const [[, request], [, response]] = chunks as readonly [[Direction, Uint8Array], [Direction, Uint8Array]];
    const kinds = (direction: Direction, bytes: Uint8Array) =>
      [...conversation.push(direction, bytes)].map(({ kind, bytes: { length } }) => [kind, length]);
    expect(kinds("request", request)).toEqual([["request", request.length]]);
    expect(kinds("request", http)).toEqual([["unknown", http.length]]);
    expect(kinds("request", request.subarray(0, 3))).toEqual([["unknown", 3]]);
    expect(kinds("response", response)).toEqual([["unknown", response.length]]);
  });

  test("pass: a frame that never completes comes at the end", () => {
    const conversation = new Conversation({ apis: catalog, onFault: "pass" });
    const [[, request]] = chunks as readonly [[Direction, Uint8Array]];
    const start = request.subarray(0, request.length - 1);
    expect([...conversation.push("request", start)]).toEqual([]);
    expect(conversation.end("request")).toMatchObject([{ kind: "request", isTruncated: true, bytes: start }]);
  });
});

describe("a proxy", () => {
  const request = (id: number) => Uint8Array.of(0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, id, 0xff, 0xff);
  const response = (id: number) => Uint8Array.of(0, 0, 0, 4, 0, 0, 0, id);

  test("learns why it has to pass bytes on, and gets those that wait in the other direction", () => {
    const conversation = new Conversation({ apis: catalog, onFault: "pass" });
    expect([...conversation.push("request", request(1).subarray(0, 9))]).toEqual([]);
    expect([...conversation.push("response", response(5))]).toMatchObject([
      {
        kind: "unknown",
        direction: "response",
        error: { reason: "no request waits for this response: correlation ID 5" },
      },
      { kind: "unknown", direction: "request", bytes: request(1).subarray(0, 9) },
    ]);
  });

  test("sees which response came too early", () => {
    const conversation = new Conversation({ apis: catalog, onFault: "pass" });
    expect([1, 2, 3].flatMap((id) => [...conversation.push("request", request(id))])).toHaveLength(3);
    const pieces = [1, 3, 2].flatMap((id) => [...conversation.push("response", response(id))]);
    expect(pieces).toMatchObject([false, true, false].map((isOutOfOrder) => ({ isOutOfOrder })));
  });
});
