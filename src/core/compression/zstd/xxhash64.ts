import { joinBytes } from "../../wire/index.ts";

/** An unsigned number of 64 bits: its upper half, then its lower half. BigInt takes ten times as long. */
type Uint64 = Int32Array;

const uint64 = (high: number, low: number): Uint64 => Int32Array.of(high, low);

const P1 = uint64(0x9e3779b1, 0x85ebca87);
const P2 = uint64(0xc2b2ae3d, 0x27d4eb4f);
const P3 = uint64(0x165667b1, 0x9e3779f9);
const P4 = uint64(0x85ebca77, 0xc2b2ae63);
const P5 = uint64(0x27d4eb2f, 0x165667c5);

const STRIPE_SIZE = 32;
const loaded = uint64(0, 0);

/** Computes the lower half of xxHash64 with seed 0, which is the checksum of a zstd frame, piece by piece. */
export class Xxhash64 {
  readonly #lanes = [add(P1.slice(), P2), P2.slice(), uint64(0, 0), uint64(~P1[0]!, -P1[1]!)];
  /** The bytes after the last whole stripe. */
  #rest: Uint8Array = new Uint8Array(0);
  #length = 0;

  /** Takes the next bytes. Their memory can be used again afterwards. */
  add(piece: Uint8Array): this {
    const bytes = this.#rest.length === 0 ? piece : joinBytes([this.#rest, piece]);
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    const lanes = this.#lanes;
    let at = 0;
    for (; at + STRIPE_SIZE <= bytes.length; at += STRIPE_SIZE)
      for (let i = 0; i < 4; i++) mix(lanes[i]!, load(view, at + 8 * i));
    this.#rest = new Uint8Array(bytes.subarray(at));
    this.#length += piece.length;
    return this;
  }

  /** Returns the checksum. Call it only once. */
  finish(): number {
    const hash = uint64(0, 0);
    if (this.#length >= STRIPE_SIZE) {
      for (const [i, lane] of this.#lanes.entries()) add(hash, rotate(lane.slice(), [1, 7, 12, 18][i]!));
      for (const lane of this.#lanes) add(multiply(xor(hash, mix(uint64(0, 0), lane)), P1), P4);
    } else add(hash, P5);
    add(hash, uint64(Math.floor(this.#length / 2 ** 32), this.#length));
    const bytes = this.#rest;
    const view = new DataView(bytes.buffer);
    let at = 0;
    for (; at + 8 <= bytes.length; at += 8)
      add(multiply(rotate(xor(hash, mix(uint64(0, 0), load(view, at))), 27), P1), P4);
    if (at + 4 <= bytes.length) {
      add(multiply(rotate(xor(hash, multiply(uint64(0, view.getInt32(at, true)), P1)), 23), P2), P3);
      at += 4;
    }
    for (; at < bytes.length; at++) multiply(rotate(xor(hash, multiply(uint64(0, bytes[at]!), P5)), 11), P1);
    multiply(xor(hash, uint64(0, hash[0]! >>> 1)), P2);
    multiply(xor(hash, uint64(hash[0]! >>> 29, (hash[0]! << 3) | (hash[1]! >>> 29))), P3);
    return (hash[0]! ^ hash[1]!) >>> 0;
  }
}

/** Reads a word. It's valid until the next call. */
function load(view: DataView, at: number): Uint64 {
  loaded[0] = view.getInt32(at + 4, true);
  loaded[1] = view.getInt32(at, true);
  return loaded;
}

/** Takes a word into a lane. It changes both. */
function mix(lane: Uint64, word: Uint64): Uint64 {
  return multiply(rotate(add(lane, multiply(word, P2)), 31), P1);
}

// These change their first argument, and return it.

function add(a: Uint64, b: Uint64): Uint64 {
  const low = (a[1]! >>> 0) + (b[1]! >>> 0);
  a[0]! += b[0]! + (low > 0xffff_ffff ? 1 : 0);
  a[1] = low;
  return a;
}

function xor(a: Uint64, b: Uint64): Uint64 {
  a[0]! ^= b[0]!;
  a[1]! ^= b[1]!;
  return a;
}

function rotate(a: Uint64, bits: number): Uint64 {
  const high = a[0]!;
  const low = a[1]!;
  a[0] = (high << bits) | (low >>> (32 - bits));
  a[1] = (low << bits) | (high >>> (32 - bits));
  return a;
}

function multiply(a: Uint64, b: Uint64): Uint64 {
  const low = a[1]!;
  const other = b[1]!;
  // The upper half of the product of two lower halves, by 16 bits each.
  const x0 = low & 0xffff;
  const x1 = low >>> 16;
  const y0 = other & 0xffff;
  const y1 = other >>> 16;
  const middle = x1 * y0 + ((x0 * y0) >>> 16);
  const carry = x1 * y1 + (middle >>> 16) + ((x0 * y1 + (middle & 0xffff)) >>> 16);
  a[0] = carry + Math.imul(a[0]!, other) + Math.imul(low, b[0]!);
  a[1] = Math.imul(low, other);
  return a;
}
