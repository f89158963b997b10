// `npm run bench -- memory`: the memory of a decoded message beside that of the same objects written by hand: made
// anew, property for property, with strings and numbers of their own.

import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { defaultCatalog } from "../src/core/catalog/index.ts";
import { compile } from "../src/core/codec/index.ts";
import { largeMessages } from "./large-messages.ts";

const PARTITIONS = 1_000;
const COPIES = 40;
const ROUNDS = 5;
setFlagsFromString("--expose-gc");
const gc: () => void = runInNewContext("gc");
const catalog = defaultCatalog();
/** What makes an object of some keys by one literal, as a programmer would. */
const literals = new Map<string, (values: unknown[]) => unknown>();

for (const { name, version, make } of largeMessages) {
  const codec = compile(catalog.layout(name, version));
  const bytes = codec.encode(make(PARTITIONS));
  const decoded = held(() => codec.decode(bytes));
  const plain = held(() => plainCopy(codec.decode(bytes)));
  const ratio = decoded / plain;
  console.log(
    `${name} v${version}, ${PARTITIONS} partitions, ${bytes.length} bytes: decoded ${kilobytes(decoded)}, plain objects ${kilobytes(plain)}, ratio ${ratio.toFixed(2)}`,
  );
}

/** How many bytes one of them holds on the heap and outside of it: the median of some rounds. */
function held(make: () => unknown): number {
  const found: number[] = [];
  for (let round = -1; round < ROUNDS; round++) {
    const list: unknown[] = new Array(COPIES);
    const before = inUse();
    for (let i = 0; i < COPIES; i++) list[i] = make();
    const after = inUse();
    if (round >= 0) found.push((after - before) / list.length);
  }
  return found.sort((a, b) => a - b)[ROUNDS >> 1]!;
}

function inUse(): number {
  gc();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

function literalOf(keys: readonly string[]): (values: unknown[]) => unknown {
  const id = keys.join();
  const known = literals.get(id);
  if (known) return known;
  const properties = keys.map((key, i) => `${JSON.stringify(key)}: values[${i}]`);
  const made = new Function("values", `return {${properties.join()}};`) as (values: unknown[]) => unknown;
  literals.set(id, made);
  return made;
}

/** The same values in objects, lists, strings and bytes of their own. */
function plainCopy(value: unknown): unknown {
  if (value instanceof Uint8Array) return value.slice();
  if (Array.isArray(value)) return value.map(plainCopy);
  if (typeof value === "string") return Buffer.from(value).toString();
  if (typeof value === "bigint") return BigInt.asIntN(64, value + 0n);
  if (typeof value !== "object" || value === null) return value;
  return literalOf(Object.keys(value))(Object.values(value).map(plainCopy));
}

function kilobytes(bytes: number): string {
  return `${(bytes / 1024).toFixed(1)} KB`;
}
