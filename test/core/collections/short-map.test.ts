import { expect, test } from "vitest";
import { ShortMap } from "../../../src/core/collections/index.ts";
import { randomOf, SEED } from "../../random.ts";

test.each([3, 16, 40])("with up to %i keys, it has the entries and the order of a Map", (keys) => {
  const random = randomOf(SEED);
  const [short, map] = [new ShortMap<number, number>(), new Map<number, number>()];
  for (let value = 0; value < 2000; value++) {
    const key = Math.floor(random() * keys);
    expect(short.get(key)).toBe(map.get(key));
    if (value % 500 === 499) {
      short.clear();
      map.clear();
    } else if (map.has(key) || random() < 0.2) {
      short.delete(key);
      map.delete(key);
    } else {
      short.add(key, value);
      map.set(key, value);
    }
    expect([short.size, short.first, [...short.entries()]]).toEqual([map.size, [...map.values()][0], [...map]]);
  }
});

test("you can delete each entry while you list them", () => {
  const short = new ShortMap<number, number>();
  const keys = Array.from({ length: 20 }, (_, i) => i);
  for (const key of keys) short.add(key, key);
  const listed: number[] = [];
  for (const [key, value] of short.entries()) {
    listed.push(value);
    short.delete(key);
  }
  expect([listed, short.size]).toEqual([keys, 0]);
});
