// Repeats on real Kafka the lost and duplicated records that the client checks find. A shipped adapter gets a job
// through the tap, and its results are compared with the log. Needs Java 17, Maven, Python 3 and Go.
// Run: node bench/client-losses.ts [NAME...]
import { requests } from "../src/core/messages/index.ts";
import { startTap } from "../src/public/live.ts";
import { LIBRARIES } from "../test/e2e/clients/libraries.ts";
import { Cluster, until } from "../test/e2e/kafka/cluster.ts";
import { ask } from "../test/troubleshoot/tap/sockets.ts";
import { ROWS } from "./client-losses/rows.ts";
import { type Row, Trial } from "./client-losses/trial.ts";

const DEFAULT_TRANSACTION_VERSION = 2;
const UPGRADE = 1;
const SAFE_DOWNGRADE = 2;

const names = process.argv.slice(2);
const unknown = names.find((name) => !ROWS.some((row) => row.name === name));
if (unknown) {
  console.error(`expected one of these names, got "${unknown}":\n${ROWS.map(({ name }) => `  ${name}`).join("\n")}`);
  process.exit(2);
}

await using cluster = new Cluster();
// `moveLeader` moves two partitions.
await cluster.startThree(["offsets.topic.num.partitions=2"]);
await cluster.kill(3);
await until(
  "node 3 to leave",
  async () => (await ask(cluster.address(), requests.Metadata(12), {})).brokers.length === 2,
);
for (const row of ROWS.filter(({ name }) => names.length === 0 || names.includes(name))) {
  await repeatHarm(row).catch((error: Error) => {
    console.log(`${row.name}: not repeated: ${error.message}`);
    process.exitCode = 1;
  });
}

/** Prints the first try that shows the row's harm, or throws. */
async function repeatHarm(row: Row): Promise<void> {
  const { name, library, harm, transactionVersion = DEFAULT_TRANSACTION_VERSION, tries = 1 } = row;
  const command = await LIBRARIES.find((shipped) => shipped.name === library)!.prepare();
  await setTransactionVersion(transactionVersion);
  for (let tryNumber = 1; tryNumber <= tries; tryNumber++) {
    await using tap = await startTap({ to: cluster.address() });
    await using trial = new Trial(cluster, tap, row, command);
    const harmed = await trial.findHarmedRecords();
    const unused = tap.faults.list().find(({ hits }) => hits === 0);
    if (unused) throw new Error(`this rule never hit: ${unused.rule}`);
    if (harmed.length === 0) continue;
    console.log(`${name}: repeated in try ${tryNumber}\n  Records ${harm}: ${harmed.join(", ")}`);
    for (const { rule } of tap.faults.list()) console.log(`  Tap: ${rule}`);
    for (const line of trial.listErrors()) console.log(`  ${line}`);
    return;
  }
  throw new Error(`no record was ${harm}`);
}

async function setTransactionVersion(level: number): Promise<void> {
  const feature = "transaction.version";
  const upgradeType = level < DEFAULT_TRANSACTION_VERSION ? SAFE_DOWNGRADE : UPGRADE;
  const featureUpdates = [{ feature, maxVersionLevel: level, upgradeType }];
  await ask(cluster.address(), requests.UpdateFeatures(1), { featureUpdates });
  const software = { clientSoftwareName: "kwire", clientSoftwareVersion: "1" };
  for (const node of [1, 2])
    await until(`${feature} ${level}`, async () => {
      const { finalizedFeatures } = await ask(cluster.address("plain", node), requests.ApiVersions(4), software);
      return finalizedFeatures.some(({ name, maxVersionLevel }) => name === feature && maxVersionLevel === level);
    });
}
