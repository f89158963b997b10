// Runs everything that CI needs after `npm test`: the slow tests next to the builds, then the tests that need
// Java, Python, Chromium, tshark and the network.
import { RELEASES } from "../test/e2e/oracle/client.ts";
import { buildPackage, buildSite, packBuiltSite } from "./lib/build-steps.ts";
import { NODE } from "./lib/repository.mjs";
import { runStep } from "./lib/step.ts";
import { formatTally, sumTallies, tallyStep } from "./lib/tally.ts";
import { CI_CONFIG, runVitest } from "./lib/vitest.ts";

async function build(): Promise<boolean[]> {
  return [
    await buildPackage(),
    await runStep("types of the site", { command: "tsc", args: ["-p", "site"] }),
    (await buildSite()) && (await packBuiltSite()),
  ];
}

/** Downloads and compiles what a test would have to wait for. */
async function prepareTools(): Promise<boolean[]> {
  const goPackages = ["build", "-C", "test/e2e/troubleshoot/tap/clients", "-buildvcs=false", "./..."];
  const oracles: boolean[] = [];
  for (const release of RELEASES)
    oracles.push(
      await runStep(`oracle ${release}`, { command: "oracle/oracle", args: ["--kafka", release, "schemas"] }),
    );
  return [
    ...oracles,
    await runStep("newest tshark", { command: "test/e2e/tools/wireshark/tshark.sh", args: ["fetch"] }),
    await runStep("Kafka's jars", { command: "test/e2e/kafka/broker.sh", args: ["resolve"] }),
    await runStep("Go clients", { command: "go", args: goPackages }),
    await runStep("packages for tests", { command: NODE, args: ["scripts/install-test-packages.ts"] }),
  ];
}

/** Takes one step at a time, so that the tests next to it get most of the machine. */
async function prepare(): Promise<boolean[]> {
  return [...(await prepareTools()), ...(await build())];
}

const [slowTests, steps] = await Promise.all([runVitest([], "slow"), prepare()]);
const tallies = [slowTests, ...steps.map(tallyStep), await runVitest(CI_CONFIG)];

const sum = sumTallies(tallies);
console.log(formatTally(sum));
process.exitCode = sum.failed === 0 ? 0 : 1;
