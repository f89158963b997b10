import { expect, test } from "vitest";
import { ByteQueue } from "../../../src/core/conversation/byte-queue.ts";
import { randomOf, SEED } from "../../random.ts";

function take(queue: ByteQueue, size: number): Uint8Array {
  const piece = queue.peek(size);
  queue.skip(piece.length);
  return piece;
}

test("bytes inside a chunk are not copied", () => {
  const queue = new ByteQueue();
  const chunk = Uint8Array.of(1, 2, 3, 4, 5);
  queue.push(chunk);
  expect(take(queue, 2).buffer).toBe(chunk.buffer);
  expect(take(queue, 3).buffer).toBe(chunk.buffer);
  expect(queue.length).toBe(0);
});

test("bytes leave as they arrived, in pieces of any size, and earlier pieces stay as they are", () => {
  const random = randomOf(SEED);
  const all = Uint8Array.from({ length: 50_000 }, (_, i) => i * 7);
  const queue = new ByteQueue();
  const pieces: Uint8Array[] = [];
  for (let at = 0; at < all.length;) {
    const end = Math.min(all.length, at + Math.floor(random() * 300));
    queue.push(all.subarray(at, end));
    at = end;
    expect(queue.peek(200)).toEqual(all.subarray(at - queue.length, Math.min(at, at - queue.length + 200)));
    if (random() < 0.5) pieces.push(take(queue, Math.floor(random() * 500)));
  }
  pieces.push(take(queue, Number.POSITIVE_INFINITY));
  expect(Buffer.concat(pieces)).toEqual(Buffer.from(all));
});
