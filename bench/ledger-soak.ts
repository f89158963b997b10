// `nice node bench/ledger-soak.ts [SEEDS [FIRST_SEED]]`: compares the ledger with simulated clusters, for 2,000 seeds by
// default. It prints each wrong number with its seed, and the share of the numbers that are exact. No number may be
// wrong: if the traffic fits two histories, the ledger must mark the number as inexact.
import { type Comparison, compareSeed, exactShare, faultText } from "../test/troubleshoot/ledger/simulation/compare.ts";

const [seeds = 2000, first = 1] = process.argv.slice(2).map(Number);
const all: Comparison[] = [];
for (let seed = first; seed < first + seeds; seed++)
  for (const comparison of await compareSeed(seed)) {
    all.push(comparison);
    if (comparison.isWrong) console.log(faultText(comparison));
  }
const faults = all.filter(({ isWrong }) => isWrong).length;
const percent = (comparisons: Comparison[]): string => `${(100 * exactShare(comparisons)).toFixed(1)} %`;
const whole = all.filter(({ isDamaged }) => !isDamaged);
console.log(`${seeds} seeds, ${all.length} numbers, ${faults} wrong.`);
console.log(
  `Exact: ${percent(whole)} in whole captures, ${percent(all.filter(({ isDamaged }) => isDamaged))} in damaged ones.`,
);
for (const key of new Set(whole.map((own) => own.key)))
  console.log(`  ${key}: ${percent(whole.filter((own) => own.key === key))}`);
const losses = whole.filter(({ key, expected }) => key === "lost" && expected);
for (const incident of new Set(losses.map((own) => own.incident)))
  console.log(
    `  lost, if records are lost (${incident}): ${percent(losses.filter((own) => own.incident === incident))}`,
  );
process.exitCode = Number(faults > 0);
