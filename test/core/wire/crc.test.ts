import { crc32 as zlibCrc32 } from "node:zlib";
import { afterEach, describe, expect, test, vi } from "vitest";
import { createCrcMemory, FOLD_DISTANCES } from "../../../src/core/wire/crc32c-fold.ts";
import { crc32, crc32c, encodeUtf8 } from "../../../src/core/wire/index.ts";
import { randomOf, SEED } from "../../random.ts";

test("the check values of the CRC catalogue", () => {
  expect(crc32c(encodeUtf8("123456789"))).toBe(0xe3069283);
  expect(crc32(encodeUtf8("123456789"))).toBe(0xcbf43926);
});

test("RFC 3720's test vectors of CRC-32C", () => {
  expect(crc32c(new Uint8Array(32))).toBe(0x8a9136aa);
  expect(crc32c(new Uint8Array(32).fill(0xff))).toBe(0x62a8ab43);
  expect(crc32c(Uint8Array.from({ length: 32 }, (_, i) => i))).toBe(0x46dd794e);
});

test("CRC-32 is zlib's, at every length and offset", () => {
  const random = randomOf(SEED);
  for (let i = 0; i < 500; i++) {
    const bytes = Uint8Array.from({ length: random() * 200 }, () => random() * 256).subarray(random() * 3);
    expect(crc32(bytes)).toBe(zlibCrc32(bytes));
  }
});

describe("CRC-32C by WebAssembly", () => {
  const POLYNOMIAL = 0x82f63b78;
  const random = randomOf(SEED);
  const noise = Uint8Array.from({ length: 400_000 }, () => random() * 256);
  afterEach(() => {
    vi.unstubAllGlobals();
    vi.resetModules();
  });

  /** The definition, a bit at a time. */
  const defined = (before: number, bytes: Uint8Array, at = 0, end = bytes.length): number => {
    let crc = before;
    for (let p = at; p < end; p++) {
      crc ^= bytes[p]!;
      for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL : crc >>> 1;
    }
    return crc;
  };
  const SIZES = [639, 640, 641, 10_549, 10_550, 10_566, 65_535, 65_536, 65_537, 66_068, 131_073, 200_000];

  test("is the definition's, at every length and offset", () => {
    const sizes = [...SIZES, ...Array.from({ length: 150 }, () => Math.floor(random() ** 3 * 150_000))];
    for (const size of sizes) {
      const offset = Math.floor(random() * 64);
      const bytes = noise.subarray(offset, offset + size);
      expect(crc32c(bytes), `${size} bytes from ${offset} (seed ${SEED})`).toBe(~defined(-1, bytes) >>> 0);
    }
  });

  test("is the definition's at each length of a small batch, from its attributes", () => {
    const { bytes, update } = createCrcMemory(noise.length, defined);
    bytes.set(noise);
    for (let end = 21; end < 1200; end++) expect(update(-1, 21, end)).toBe(defined(-1, noise, 21, end));
  });

  test("goes on from any register, with any place in the bytes", () => {
    const { bytes, update } = createCrcMemory(noise.length, defined);
    bytes.set(noise);
    for (const size of [
      0, 5, 271, 272, 273, 531, 532, 5_000, 10_560, 10_561, 70_000, 131_072, 131_343, 131_344, 390_000,
    ])
      expect(update(0x1234567, 11, 11 + size)).toBe(defined(0x1234567, noise, 11, 11 + size));
    expect(Buffer.compare(bytes, noise)).toBe(0);
  });

  test("long input doesn't go to the plain code", () => {
    expect(createCrcMemory(999, () => 7).update(-1, 0, 999)).toBe(defined(-1, new Uint8Array(999)));
  });

  // In bits the distances are exponents, of a multiple of the polynomial; its eighth power has them in bytes.
  test.each(Object.entries(FOLD_DISTANCES))("the %s distances are a multiple of the polynomial", (_name, distances) => {
    const degree = Math.max(...distances);
    const power = (exponent: number): number => {
      let x = 0x8000_0000 | 0;
      for (let i = 0; i < exponent; i++) x = x & 1 ? (x >>> 1) ^ POLYNOMIAL : x >>> 1;
      return x;
    };
    expect([0, ...distances].reduce((sum, distance) => sum ^ power(degree - distance), 0)).toBe(0);
  });

  test.each([
    ["is absent", undefined],
    [
      "may not be compiled",
      {
        Memory: WebAssembly.Memory,
        Module: class {
          constructor() {
            throw new EvalError("blocked by a content security policy");
          }
        },
      },
    ],
  ])("where it %s, JavaScript computes the same", async (_what, stub) => {
    vi.stubGlobal("WebAssembly", stub);
    vi.resetModules();
    const fresh = await import("../../../src/core/wire/crc32c.ts");
    const folding = await import("../../../src/core/wire/crc32c-fold.ts");
    expect(folding.createCrcMemory(999, () => 7).update(0, 0, 999)).toBe(7);
    for (const size of SIZES) expect(fresh.crc32c(noise.subarray(0, size))).toBe(crc32c(noise.subarray(0, size)));
  });
});
