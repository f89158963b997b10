// `npm run bench -- uses [--count N] [--seed N] [--except-seed N] [--only PATTERN]`: compares the table of uses with the
// real libraries, on a Kafka 4.4 behind a proxy that changes one field of its responses. It draws the changes at random.
// Each `--except-seed` leaves out those of an earlier run, and `--only` keeps those that match a regular expression.
// You need Java 17, Maven, Python and Go.
//
// For the README's figure, add `--seed 3 --except-seed 1 --except-seed 2`, which leaves out the changes used for
// tuning. ApiVersions is never changed, and the use `two members` isn't tried.
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import type { UseCheck } from "../src/conformance/broker/uses/uses.ts";
import { changeField } from "../test/e2e/clients/uses/change-field.ts";
import { startWatchingProxy } from "../test/e2e/clients/uses/watching-proxy.ts";
import { Cluster } from "../test/e2e/kafka/cluster.ts";
import { Dice } from "../test/troubleshoot/ledger/simulation/dice.ts";
import { shuffled } from "./mutants/shuffled.ts";
import { CellTally, imitate, playReal } from "./uses/compare.ts";
import { listChanges } from "./uses/list-changes.ts";

/** By then, most libraries that are still running only wait. So the next change can start. */
const HEAD_START_MS = 15_000;

const { values } = parseArgs({
  options: {
    count: { type: "string", default: "30" },
    seed: { type: "string", default: "1" },
    "except-seed": { type: "string", multiple: true, default: [] },
    only: { type: "string", default: "" },
  },
});
await using kafka = new Cluster();
await kafka.start(1);
const tally = new CellTally();

async function compare(change: string, checks: readonly UseCheck[]): Promise<void> {
  using proxy = await startWatchingProxy(kafka.address(), changeField(change));
  const [cells, outcomes] = await Promise.all([imitate(checks, proxy.to), playReal(checks, kafka.address(), proxy.to)]);
  tally.add(change, cells, outcomes);
}

const changes = await listChanges(kafka.address());
const count = Number(values.count);
let unseen = changes.filter(([change]) => new RegExp(values.only).test(change));
let drawn: typeof changes = [];
for (const seed of [...values["except-seed"], values.seed]) {
  drawn = shuffled(changes, new Dice(Number(seed)))
    .filter((entry) => unseen.includes(entry))
    .slice(0, count);
  unseen = unseen.filter((entry) => !drawn.includes(entry));
}
console.log(`Trying ${drawn.length} of ${changes.length} changes.`);
const comparisons: Promise<void>[] = [];
for (const [change, checks] of drawn) {
  comparisons.push(compare(change, checks));
  await Promise.race([comparisons.at(-1), sleep(HEAD_START_MS, undefined, { ref: false })]);
}
await Promise.all(comparisons);
console.log(`${tally}`);
