// `node bench/size.ts`: what one partition costs in messages of 10 to 10,000 of them: it should cost the same in all.

import { defaultCatalog } from "../src/core/catalog/index.ts";
import { compile } from "../src/core/codec/index.ts";
import { decodeMessage } from "../src/core/protocol/index.ts";
import { largeMessages } from "./large-messages.ts";

const SIZES = [10, 100, 1_000, 10_000];
const ROUNDS = 9;
const PARTITIONS_A_ROUND = 100_000;
const catalog = defaultCatalog();

for (const { name, version, make } of largeMessages) {
  const layout = catalog.layout(name, version);
  const codec = compile(layout);
  console.log(`\n${name} v${version}, ns for each partition (ratio to ${SIZES[1]})`);
  const inputs = SIZES.map((size) => {
    const value = make(size);
    return { size, value, bytes: codec.encode(value) };
  });
  const work: [string, (input: (typeof inputs)[number]) => unknown][] = [
    ["decode", ({ bytes }) => codec.decode(bytes)],
    ["encode", ({ value }) => codec.encode(value)],
    ["decode with its trace", ({ bytes }) => decodeMessage(catalog, layout, bytes)],
  ];
  for (const [title, run] of work) {
    const found = costs(inputs.map((input) => () => run(input)));
    const cells = found.map((ns, i) => `${SIZES[i]}: ${ns.toFixed(0)} (${(ns / found[1]!).toFixed(2)})`);
    console.log(`  ${title.padEnd(24)}${cells.map((cell) => cell.padStart(20)).join("")}`);
  }
}

/** ns of CPU time for each partition, by size: the median of rounds that the sizes take in turns, after one to warm up. */
function costs(runs: readonly (() => unknown)[]): number[] {
  const found = runs.map((): number[] => []);
  for (let round = -1; round < ROUNDS; round++)
    for (const [i, run] of runs.entries()) {
      const size = SIZES[i]!;
      const times = Math.max(1, Math.round(PARTITIONS_A_ROUND / size));
      const start = process.cpuUsage();
      for (let n = 0; n < times; n++) run();
      const { user, system } = process.cpuUsage(start);
      if (round >= 0) found[i]!.push(((user + system) * 1e3) / times / size);
    }
  return found.map((list) => list.sort((a, b) => a - b)[ROUNDS >> 1]!);
}
