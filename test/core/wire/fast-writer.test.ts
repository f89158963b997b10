import { expect, test } from "vitest";
import { FastWriter, makeCodec, toHex } from "../../../src/core/wire/index.ts";

const texts = makeCodec<string>("Text v0", {
  read: (r) => r.string(),
  write: (w, value) => w.string(value),
});
const lists = makeCodec<{ texts: string[] }>("Texts v0", {
  read: () => ({ texts: [] }),
  write: (w, { texts = [] }) => {
    for (const text of texts) w.string(text);
  },
});

test("a small message after a large one does not keep the memory that was reserved for another large one", () => {
  lists.encode({ texts: Array.from({ length: 1000 }, () => "x".repeat(1000)) });
  expect(lists.encode({ texts: ["small"] }).buffer.byteLength).toBeLessThan(1000);
});

test("memory that was transferred is not written to", () => {
  const first = texts.encode("first");
  structuredClone(first.buffer, { transfer: [first.buffer as ArrayBuffer] });
  expect(toHex(texts.encode("abc"))).toBe("0003616263");
});

test.each([0, 1, 4, 5, 3_000, 3_005, 3_010, 100_000])("everything after %i bytes can be removed again", (size) => {
  for (const pieces of [false, true]) {
    const writer = new FastWriter();
    const write = (bytes: Uint8Array) => {
      for (let at = 0; at < bytes.length; at += 2500) writer.raw(bytes.subarray(at, at + 2500));
    };
    const kept = new Uint8Array(size).fill(7);
    write(kept);
    const { written } = writer;
    expect(written).toBe(size);
    writer.openTag(5);
    writer.string("taken back");
    write(new Uint8Array(70_000).fill(9));
    writer.rewind(written);
    expect(writer.written).toBe(size);
    writer.string("kept");
    const all = pieces ? Buffer.concat(writer.finishPieces()) : writer.finish();
    expect(toHex(all)).toBe(`${toHex(kept)}00046b657074`);
  }
});
