// Checks that the tap loses nothing: 100 runs of four idempotent producers under retriable faults, then a killed broker
// that restarts and leads again. Needs Java, Maven, Python and Go. Run: node bench/tap-soak.ts
import { isDeepStrictEqual } from "node:util";
import { Cluster } from "../test/e2e/kafka/cluster.ts";
import { CLIENT_NAMES, startClients } from "../test/e2e/troubleshoot/tap/clients.ts";
import { INTACT, produceDuring, produceUnder, RETRIABLE } from "../test/e2e/troubleshoot/tap/experiments.ts";

await using cluster = new Cluster();
using clients = await startClients();
await cluster.start(1);

const cases = CLIENT_NAMES.flatMap((name) => RETRIABLE.map((rule) => ({ name, rule })));
let intactCount = 0;
for (let round = 1; round <= 5; round++) {
  const runs = await Promise.all(cases.map(({ name, rule }) => produceUnder(cluster, clients, name, rule)));
  for (const [i, { result, hits }] of runs.entries())
    if (isDeepStrictEqual(result, INTACT) && hits === 3) intactCount++;
    else console.log(cases[i], result, hits);
  console.log(`${intactCount} of ${round * cases.length} runs have each record once and in order, and 3 hits`);
}

await Promise.all([cluster.start(2), cluster.start(3)]);
const moved = await produceDuring(cluster, clients, 1400, async (topics) => {
  const moveAll = () => Promise.all(topics.map((topic) => cluster.moveLeader(topic, [3, 2, 1])));
  await moveAll();
  await cluster.kill(3);
  await cluster.start(3);
  await moveAll();
});
console.table(moved.map(({ result, ...run }) => ({ ...run, ...result })));
// While the leader is dead, kafkajs runs out of retries and reports one send as failed. It does that without the tap too.
const hasStayed = moved.every(
  ({ name, result, bypassed, wentOn }) =>
    isDeepStrictEqual(result, { ...INTACT, failed: name === "kafkajs" ? result.failed : 0 }) &&
    bypassed === 0 &&
    wentOn,
);
process.exitCode = hasStayed && intactCount === 5 * cases.length ? 0 : 1;
