import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import type { Direction } from "../../../src/core/catalog/index.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { Conversation, type OnFault, type Piece } from "../../../src/core/conversation/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";

/** Bytes as they came, or the size of a gap. */
export type Chunk = readonly [Direction, Uint8Array | number];

/** A connection of a real client with a Kafka 4.4.0 broker. */
export interface Stream {
  name: string;
  chunks: readonly Chunk[];
  /** The frames that another program found: direction, size, API key, version, correlation ID. First all requests. */
  frames: readonly string[];
}

/** Reads the recorded connections. */
export function readStreams(): Stream[] {
  const text = gunzipSync(readFileSync(new URL("data/streams.jsonl.gz", import.meta.url))).toString("utf8");
  const lines = text.trim().split("\n");
  return lines.map((line) => {
    const { name, chunks, frames } = JSON.parse(line) as Omit<Stream, "chunks"> & {
      chunks: [Direction, string | number][];
    };
    const bytesOf = (chunk: string | number): Uint8Array | number =>
      typeof chunk === "number" ? chunk : fromHex(chunk)!;
    return { name, frames, chunks: chunks.map(([direction, chunk]) => [direction, bytesOf(chunk)] as const) };
  });
}

/** Runs a connection through a conversation and returns all pieces. */
export function piecesOf(chunks: readonly Chunk[], onFault: OnFault = "search"): Piece[] {
  const conversation = new Conversation({ apis: defaultCatalog(), onFault });
  const pieces = chunks.flatMap(([direction, chunk]) =>
    typeof chunk === "number" ? conversation.gap(direction, chunk) : [...conversation.push(direction, chunk)],
  );
  return [...pieces, ...conversation.end("request"), ...conversation.end("response")];
}

/** The bytes of one direction, put together. */
export function bytesOf(parts: readonly { direction: Direction; bytes: Uint8Array }[], direction: Direction): Buffer {
  return Buffer.concat(parts.filter((part) => part.direction === direction).map(({ bytes }) => bytes));
}
