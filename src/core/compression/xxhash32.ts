import { readUint32LE, viewWords } from "./words.ts";

const PRIMES = [0x9e3779b1, 0x85ebca77, 0xc2b2ae3d, 0x27d4eb2f, 0x165667b1] as const;

/** Returns the xxHash32 of bytes with seed 0, as an unsigned number. It is the checksum of lz4 frames. */
export function xxhash32(bytes: Uint8Array, start = 0, end: number = bytes.length): number {
  const [p1, p2, p3, p4, p5] = PRIMES;
  let at = start;
  let hash: number;
  if (end - start >= 16) {
    const view = viewWords(bytes);
    const lanes = [p1 + p2, p2, 0, -p1];
    for (; at + 16 <= end; at += 16)
      for (let lane = 0; lane < 4; lane++)
        lanes[lane] = Math.imul(rotate(lanes[lane]! + Math.imul(view.getInt32(at + 4 * lane, true), p2), 13), p1);
    const [a, b, c, d] = lanes as [number, number, number, number];
    hash = rotate(a, 1) + rotate(b, 7) + rotate(c, 12) + rotate(d, 18);
  } else hash = p5;
  hash = (hash + end - start) | 0;
  for (; at + 4 <= end; at += 4) hash = Math.imul(rotate(hash + Math.imul(readUint32LE(bytes, at), p3), 17), p4);
  for (; at < end; at++) hash = Math.imul(rotate(hash + Math.imul(bytes[at]!, p5), 11), p1);
  hash = Math.imul(hash ^ (hash >>> 15), p2);
  hash = Math.imul(hash ^ (hash >>> 13), p3);
  return (hash ^ (hash >>> 16)) >>> 0;
}

function rotate(value: number, bits: number): number {
  return (value << bits) | (value >>> (32 - bits));
}
