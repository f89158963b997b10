import { expect, test } from "vitest";
import { type FastWriter, makeCodec } from "../../../src/core/wire/index.ts";

interface Nested {
  leaf?: number;
  inner?: Nested;
  list?: number[];
}

const codec = makeCodec<Nested>("Nested v0", { read: () => ({}), write: writeNested as never });

function writeNested(writer: FastWriter, { leaf = 0, inner, list = [] }: Nested): void {
  writer.need(4);
  writer.int32(leaf);
  for (const item of list) {
    writer.need(1);
    writer.int8(item);
  }
  if (inner) writeNested(writer, inner);
}

test("what can't be written is found at any depth", () => {
  const depth = 200;
  let value: Nested = { leaf: 2 ** 31 };
  for (let i = 0; i < depth; i++) value = { leaf: i, inner: value };
  expect(() => codec.encode(value)).toThrow(`Nested v0, ${"inner.".repeat(depth)}leaf: 2147483648 doesn't fit`);
});

test("what can't be written is found in long lists", () => {
  const list = Array.from({ length: 300_000 }, (_, i) => (i === 299_999 ? 128 : 1));
  expect(() => codec.encode({ inner: { list } })).toThrow("Nested v0, inner.list[299999]: 128 doesn't fit");
});

test("the first of several is named", () => {
  expect(() => codec.encode({ list: [1, 200, 300], leaf: 0.5 })).toThrow("Nested v0, list[1]: 200 doesn't fit");
});
