// Runs everything that CI needs after `npm test`: the slow tests, the builds, then the tests that need
// Java, Python, Chromium, tshark and the network.
import { buildPackage, buildSite } from "./lib/build-steps.ts";
import { runStep } from "./lib/step.ts";
import { formatTally, sumTallies, tallyStep } from "./lib/tally.ts";
import { CI_CONFIG, runVitest } from "./lib/vitest.ts";

async function build(): Promise<boolean[]> {
  return [
    await buildPackage(),
    await runStep("types of the site", { command: "tsc", args: ["-p", "site"] }),
    await buildSite(),
  ];
}

/** Downloads and compiles what a test would have to wait for. */
async function prepareTools(): Promise<boolean[]> {
  const goPackages = ["build", "-C", "test/live-tap/clients", "-buildvcs=false", "./..."];
  return [
    await runStep("oracle", { command: "oracle/oracle", args: ["versions"] }),
    await runStep("newest tshark", { command: "test/wireshark/tshark.sh", args: ["fetch"] }),
    await runStep("Kafka's jars", { command: "test/live-broker/broker.sh", args: ["resolve"] }),
    await runStep("Go clients", { command: "go", args: goPackages }),
  ];
}

const tallies = [await runVitest([], "slow")];
// The builds mostly use one core, so the tools get the other.
tallies.push(...(await Promise.all([build(), prepareTools()])).flat().map(tallyStep));
tallies.push(await runVitest(CI_CONFIG));

const sum = sumTallies(tallies);
console.log(formatTally(sum));
process.exitCode = sum.failed === 0 ? 0 : 1;
