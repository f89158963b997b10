// `node bench/fuzz-captures.ts packets|tls [MINUTES [SEED]]`: reads mutated captures for that much CPU time, 10 minutes by
// default. It stops at the first crash, and prints the seed.
import { samplesOf, tryMutation } from "../test/fuzz/mutated-captures.ts";

const [kind, minutes = "10", first = "1"] = process.argv.slice(2);
if (kind !== "packets" && kind !== "tls") throw new Error(`expected packets or tls, got ${kind}`);
const samples = samplesOf(kind);
const seconds = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1e6;
const slowest = { seconds: 0, seed: 0 };
let [count, exchanges] = [0, 0];
for (let seed = Number(first); seconds() < 60 * Number(minutes); seed++, count++) {
  const start = seconds();
  exchanges += await tryMutation(samples, seed);
  if (seconds() - start > slowest.seconds) Object.assign(slowest, { seconds: seconds() - start, seed });
}
console.log(`${count} captures with ${exchanges} exchanges, no crash.`);
console.log(`Slowest: ${slowest.seconds.toFixed(2)} s, seed ${slowest.seed}.`);
console.log(`Peak memory: ${Math.round(process.resourceUsage().maxRSS * 0.001024)} MB.`);
