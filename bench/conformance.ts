// Counts the false alarms of `kwire test broker` on real Kafka, and times it. Needs Java 25 and Maven.
// Each release gets a new cluster of one node, and one of three. Every second run goes through `kwire tap`,
// and every third has 8 jobs.
// Run: node bench/conformance.ts [RELEASES=3.9.2,NEWEST] [NODES=1,3] [RUNS=5]

import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { NEWEST_RELEASE } from "../scripts/catalog/releases.ts";
import { Cluster } from "../test/e2e/kafka/cluster.ts";

const [releases = `3.9.2,${NEWEST_RELEASE.jars}`, nodeCounts = "1,3", runs = "5"] = process.argv.slice(2);
const KWIRE = join(import.meta.dirname, "../src/cli/main.ts");

/** Prints a line for a run, and one for each false alarm. */
async function run(title: string, to: string, ...flags: string[]): Promise<void> {
  const start = performance.now();
  const args = [KWIRE, "test", "broker", to, "--allow-changes", "--json", ...flags];
  const report = await new Promise<string>((resolve) =>
    execFile(process.execPath, args, { maxBuffer: 1 << 26 }, (error, stdout, stderr) => {
      if (error) process.exitCode = 1;
      process.stderr.write(stderr);
      resolve(stdout);
    }),
  );
  const seconds = ((performance.now() - start) / 1000).toFixed(1);
  const { counts, checks, leftovers, uses = [] } = JSON.parse(report);
  const passingUses = uses.filter(({ cell }: { cell: string }) => cell === "passes").length;
  console.log(
    `${title}: ${seconds} s, ${JSON.stringify(counts)}, ${passingUses} uses pass, ${leftovers.length} leftovers`,
  );
  for (const { id, result, field, reason } of checks)
    if (result === "fail" || result === "note") console.log(`  ${id}, ${field}: ${reason}`);
}

async function runBehindTap(title: string, to: string): Promise<void> {
  const args = [KWIRE, "tap", "--to", to, "--listen", "0", "--ready-json", "--quiet"];
  const tap = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "ignore"] });
  try {
    const [ready] = await once(createInterface(tap.stdout), "line");
    await run(`${title}, behind the tap`, JSON.parse(ready).bootstrap);
  } finally {
    tap.kill();
  }
}

for (const release of releases.split(","))
  for (const nodes of nodeCounts.split(",")) {
    await using cluster = new Cluster({ KAFKA_VERSION: release });
    // With two replicas, a partition has a leader, a follower, and a broker that is neither.
    await (nodes === "1" ? cluster.start(1) : cluster.startThree(["default.replication.factor=2"]));
    for (let i = 1; i <= Number(runs); i++) {
      const title = `Kafka ${release}, cluster of ${nodes}, run ${i}`;
      if (i % 3 === 0) await run(`${title}, 8 jobs`, cluster.address(), "--jobs", "8");
      else await (i % 2 ? run : runBehindTap)(title, cluster.address());
    }
  }

{
  await using cluster = new Cluster();
  await cluster.start(1, ["group.initial.rebalance.delay.ms=3000"]);
  await run("Only the uses, on a new Kafka with the default rebalance delay", cluster.address(), "--only", "uses");
}
