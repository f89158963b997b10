// `npm run bench -- uses [--only PATTERN]`: checks that the table of uses has the recorded outcomes of the real libraries.
// A proxy before Kafka 4.4 repeats each recorded change for kwire's imitations. A cell can still differ, because its
// script judges the response too. `--only` keeps the changes that match a regular expression. You need Java 25 and Maven.
import { parseArgs } from "node:util";
import { USE_CHECKS } from "../src/conformance/broker/uses/uses.ts";
import { findLibraryOutcome, isSentByKafka, type Oddity } from "../src/core/library-outcomes/index.ts";
import recording from "../src/core/library-outcomes/recorded.json" with { type: "json" };
import { OddValueEdit } from "../test/e2e/clients/uses/odd-value-edit.ts";
import { startWatchingProxy } from "../test/e2e/clients/uses/watching-proxy.ts";
import { Cluster } from "../test/e2e/kafka/cluster.ts";
import { CellTally } from "./uses/cell-tally.ts";
import { imitate } from "./uses/imitate.ts";

/** Most of them only wait for a problem to last. */
const CONCURRENT_CELLS = 30;

const { only } = parseArgs({ options: { only: { type: "string", default: "" } } }).values;
const trials = Object.keys(recording.outcomes)
  .filter((change) => new RegExp(only).test(change))
  .flatMap((change) => USE_CHECKS.map((check) => ({ change, check })))
  .entries();
await using kafka = new Cluster();
await kafka.start(1);
const tally = new CellTally();
let unseenCount = 0;

async function compareCells(): Promise<void> {
  for (const [number, { change, check }] of trials) {
    const [path, oddity] = change.split(" ") as [string, Oddity];
    const outcome = findLibraryOutcome(path, oddity, check.profile.id, check.use.name);
    if (!outcome) continue;
    const isSwap = oddity !== "negative" && isSentByKafka(path, oddity === "null" ? "empty" : "null");
    const oddValue = new OddValueEdit(
      change,
      `${number}-${check.profile.id}-${check.use.name}`,
      isSwap ? "swap" : "all",
    );
    using proxy = await startWatchingProxy(kafka.address(), (response, { header }) => {
      if (header.clientId !== "kwire") oddValue.edit(response);
    });
    const cells = await imitate([check], proxy.to, `${number}`);
    if (oddValue.isApplied) tally.add(change, cells, [{ isFinished: outcome === "finishes" }]);
    else unseenCount++;
  }
}

await Promise.all(Array.from({ length: CONCURRENT_CELLS }, compareCells));
console.log(`${tally} In ${unseenCount} more, the imitation got no response with that field.`);
