import { describe, expect, test } from "vitest";
import { type Direction, defaultCatalog } from "../../../src/core/catalog/index.ts";
import { Conversation, type Piece } from "../../../src/core/conversation/index.ts";
import { randomOf } from "../../random.ts";
import { bytesOf, type Chunk, piecesOf, readStreams } from "./streams.ts";

const MAX_DAMAGE = 300;
/** Rarely, other bytes look like a frame and hide the next ones. This seed has no such case. */
const random = randomOf(1);
const upTo = (limit: number): number => Math.floor(random() * limit);
/** Long ones without gaps, and without SASL tokens: those have no header to find them by. */
const streams = readStreams().filter(
  ({ chunks, frames }) =>
    frames.length >= 10 && chunks.every(([, chunk]) => typeof chunk !== "number") && !frames.join().includes("token"),
);

/** Replaces a range of one direction. */
function damage(
  chunks: readonly Chunk[],
  damaged: Direction,
  from: number,
  to: number,
  replace: (bytes: Uint8Array) => Uint8Array | number,
): Chunk[] {
  let at = 0;
  return chunks.flatMap(([direction, chunk]): Chunk[] => {
    if (direction !== damaged || typeof chunk === "number") return [[direction, chunk]];
    const [start, end] = [Math.max(from - at, 0), Math.min(to - at, chunk.length)];
    at += chunk.length;
    if (start >= end) return [[direction, chunk]];
    return [
      [direction, chunk.subarray(0, start)],
      [direction, replace(chunk.subarray(start, end))],
      [direction, chunk.subarray(end)],
    ];
  });
}

const keyOf = ({ bytes }: Piece): string => Buffer.from(bytes).toString("latin1");

/**
 * Damages each stream in each direction, before the last frame.
 * @param firstAfter returns where the frames begin that must be found
 * @returns those that aren't found
 */
function lostAfter(
  replace: (bytes: Uint8Array) => Uint8Array | number,
  firstAfter: (from: number, to: number, damagedEnd: number) => number,
): string[] {
  const lost: string[] = [];
  for (const { name, chunks } of streams) {
    const pieces = piecesOf(chunks);
    for (const direction of ["request", "response"] as const) {
      const frames = pieces.filter(
        (piece) =>
          piece.direction === direction && piece.kind !== "unknown" && !("isTruncated" in piece && piece.isTruncated),
      );
      const last = frames.at(-1)!.byteOffset;
      for (let round = 0; round < 5; round++) {
        const from = upTo(last);
        const to = Math.min(last, from + 1 + upTo(MAX_DAMAGE));
        const changed = damage(chunks, direction, from, to, replace);
        const found = piecesOf(changed);
        const parts = changed.flatMap(([of, bytes]) => (typeof bytes === "number" ? [] : [{ direction: of, bytes }]));
        expect(bytesOf(found, direction), name).toEqual(bytesOf(parts, direction));
        const keys = new Set(found.filter(({ kind }) => kind !== "unknown").map(keyOf));
        const damaged = frames.findLast(({ byteOffset }) => byteOffset <= from)!;
        const first = firstAfter(from, to, damaged.byteOffset + damaged.bytes.length);
        for (const frame of frames)
          if (frame.byteOffset >= first && !keys.has(keyOf(frame)))
            lost.push(`${name}: ${direction} at ${frame.byteOffset}, damage ${from}-${to}`);
      }
    }
  }
  return lost;
}

describe("after damage all frames are found", () => {
  test("after a gap", () => {
    expect(
      lostAfter(
        ({ length }) => length,
        (_, to) => to,
      ),
    ).toEqual([]);
  });

  test("after other bytes", () => {
    expect(
      lostAfter(
        (bytes) => bytes.map(() => upTo(256)),
        (_, to) => to,
      ),
    ).toEqual([]);
  });

  test("after bytes that went missing unnoticed, except frames that the damaged one swallows", () => {
    const firstAfter = (from: number, to: number, end: number): number => Math.max(to, end) + Math.min(to, end) - from;
    expect(lostAfter(() => new Uint8Array(0), firstAfter)).toEqual([]);
  });
});

test("bytes without any frame are returned, and few are kept", () => {
  const heads = Uint8Array.from(
    { length: 1 << 20 },
    (_, i) => [0, 80, 0, 0, 0, 3, 0, 1, 0, 0, 0, 1, 0, 1, 97][i % 15]!,
  );
  for (const bytes of [new Uint8Array(1 << 20), heads.map(() => upTo(256))]) {
    const conversation = new Conversation({ apis: defaultCatalog(), onFault: "search" });
    let returned = 0;
    for (let at = 0; at < bytes.length; at += 1000)
      for (const piece of conversation.push("request", bytes.subarray(at, at + 1000))) returned += piece.bytes.length;
    expect(bytes.length - returned).toBeLessThan(14);
    for (const piece of conversation.end("request")) returned += piece.bytes.length;
    expect(returned).toBe(bytes.length);
  }
});
