import { constants, gzipSync, zstdCompressSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { inflateStream } from "../../../src/core/compression/index.ts";

const TEXT = "The file has two members, and each has this text, which is longer than a stripe of xxHash.\n";

function inflate(file: Uint8Array, chunkSize: number): { text: string; mismatch: string | undefined } {
  const pieces: Buffer[] = [];
  const stream = inflateStream(file, (bytes) => pieces.push(Buffer.from(bytes)))!;
  for (let at = 0; at < file.length; at += chunkSize) stream.push(file.subarray(at, at + chunkSize));
  stream.end();
  const { mismatch } = stream;
  return { text: Buffer.concat(pieces).toString(), mismatch };
}

function flip(bytes: Buffer, at: number): Buffer {
  const copy = Buffer.from(bytes);
  copy[at < 0 ? copy.length + at : at]! ^= 4;
  return copy;
}

const gzip = gzipSync(TEXT);
const zstdOf = (text: string): Buffer => zstdCompressSync(text, { params: { [constants.ZSTD_c_checksumFlag]: 1 } });
const zstd = zstdOf(TEXT);

describe.each([1, 3, 7, 4096])("in chunks of %i bytes", (chunkSize) => {
  test.each([
    ["gzip", [gzip, gzip]],
    ["gzip with an empty member", [gzip, gzipSync(""), gzip]],
    ["gzip with zeros at the end", [gzip, gzip, Buffer.alloc(512)]],
    ["gzip with a line break at the end", [gzip, gzip, Buffer.from("\r\n")]],
    ["zstd", [zstd, zstd]],
  ])("%s is sound", (_name, parts) => {
    expect(inflate(Buffer.concat(parts), chunkSize)).toEqual({ text: TEXT + TEXT, mismatch: undefined });
  });

  test.each([
    ["gzip checksum", gzip, -8],
    ["gzip length", gzip, -1],
    ["zstd checksum", zstd, -1],
    ["zstd length", zstd, 5],
  ])("a wrong %s is reported after all content", (field, sound, at) => {
    const expected = { text: TEXT + TEXT, mismatch: `its ${field} doesn't match its content` };
    expect(inflate(Buffer.concat([flip(sound, at), sound]), chunkSize)).toEqual(expected);
    expect(inflate(Buffer.concat([sound, flip(sound, at)]), chunkSize)).toEqual(expected);
  });

  test.each([
    ["no trailer", [gzip.subarray(0, -8)], "unexpected end of input"],
    ["half a length", [gzip.subarray(0, -2)], "unexpected end of input"],
    ["a member without its magic number", [gzip, flip(gzip, 0)], "expected the end of the file"],
    ["zeros between members", [gzip, Buffer.alloc(9), gzip], "expected the end of the file"],
    ["an unknown method", [flip(gzip, 2)], "unknown compression method"],
  ])("gzip with %s is refused", (_name, parts, reason) => {
    expect(() => inflate(Buffer.concat(parts), chunkSize)).toThrow(reason);
  });
});

test("a checksum covers content of many blocks", () => {
  // The output buffer of gzip is full when the content ends.
  const text = TEXT.repeat(6000).slice(0, 2 ** 19);
  for (const file of [gzipSync(text), zstdOf(text)]) expect(inflate(file, 999)).toEqual({ text, mismatch: undefined });
});
