// Prepares and runs the parts of `.ci/run` that follow `npm test`, and prints the time of each.
import { RELEASES } from "../test/e2e/oracle/client.ts";
import type { Tier } from "../test/tiers.ts";
import { buildPackage, buildSite, packBuiltSite } from "./lib/build-steps.ts";
import { NODE } from "./lib/repository.mjs";
import { OTHER_CHECKS, runStaticChecks } from "./lib/static-checks.ts";
import { runStep } from "./lib/step.ts";
import { formatTally, sumTallies, type Tally, tallyStep } from "./lib/tally.ts";
import { E2E_CONFIG, runVitest } from "./lib/vitest.ts";

const TIER: Tier = process.env.KWIRE_TIER === "all" ? "all" : "slow";

/** What the tests need from this checkout. */
const BUILDS = {
  package: buildPackage,
  site: async () =>
    (await runStep("types of the site", { command: "tsc", args: ["-p", "site"] })) &&
    (await buildSite()) &&
    packBuiltSite(),
};

/** What the tests need from others. Maven and pip must not install the same package twice at once. */
const INSTALLATIONS = {
  async oracles() {
    for (const release of RELEASES)
      if (!(await runStep(`oracle ${release}`, { command: "oracle/oracle", args: ["--kafka", release, "schemas"] })))
        return false;
    return true;
  },
  kafka: () => runStep("Kafka's jars", { command: "test/e2e/kafka/broker.sh", args: ["resolve"] }),
  tshark: () => runStep("newest tshark", { command: "test/e2e/tools/wireshark/tshark.sh", args: ["fetch"] }),
  goClients: () =>
    runStep("Go clients", {
      command: "go",
      args: ["build", "-C", "test/e2e/troubleshoot/tap/clients", "-buildvcs=false", "./..."],
    }),
  tapClients: () => install("the tap's clients", "troubleshoot/tap/clients.ts", "installLibraries"),
  adviceClients: () => install("other clients", "troubleshoot/advice/libraries.ts", "install"),
  serializers: () => install("serializers", "clients/python/payloads/python.ts", "installLibraries"),
  registry: () => install("Apicurio Registry", "clients/python/payloads/apicurio.ts", "fetchApicurio"),
  engines: () => install("DuckDB and Spark", "tools/analytics/engines.ts", "installEngines"),
};

type Preparation = keyof typeof BUILDS | keyof typeof INSTALLATIONS;

/** Each folder of `test/e2e/` is a part. `.ci/run` installs their programs. */
const FOLDERS: Record<string, Preparation[]> = {
  kafka: ["package", "kafka"],
  oracle: ["package", "kafka", "oracles"],
  troubleshoot: ["package", "kafka", "goClients", "tapClients", "adviceClients"],
  clients: ["package", "kafka", "tapClients", "adviceClients", "serializers", "registry"],
  tools: ["package", "tshark", "engines"],
  browser: ["package", "site"],
  package: ["package", "site"],
};

/** Calls a test's own installer, so that two tests never install the same packages at once. */
function install(title: string, module: string, installer: string): Promise<boolean> {
  const code = `await (await import("./test/e2e/${module}")).${installer}()`;
  return runStep(title, { command: NODE, args: ["--input-type=module", "--eval", code] });
}

/** Runs the steps that the parts need, one after the other. */
async function runNeeded(steps: Record<string, () => Promise<boolean>>, parts: readonly string[]): Promise<Tally[]> {
  const needed = new Set<string>(parts.flatMap((part) => FOLDERS[part] ?? []));
  const tallies: Tally[] = [];
  for (const [name, step] of Object.entries(steps)) if (needed.has(name)) tallies.push(tallyStep(await step()));
  return tallies;
}

/** Builds and installs side by side, because each mostly uses one core. No test runs meanwhile. */
async function prepare(parts: readonly string[]): Promise<Tally> {
  return sumTallies((await Promise.all([runNeeded(BUILDS, parts), runNeeded(INSTALLATIONS, parts)])).flat());
}

function runPart(part: string): Promise<Tally> {
  if (part === "check") return runStaticChecks(OTHER_CHECKS);
  return runVitest(part === "slow" ? [] : [...E2E_CONFIG, `test/e2e/${part}/`], TIER);
}

async function runTimed(title: string, run: () => Promise<Tally>): Promise<Tally> {
  const startedAt = Date.now();
  const tally = await run();
  console.log(`${title} took ${Math.round((Date.now() - startedAt) / 1000)} s, with ${tally.failed} failed.`);
  return tally;
}

const parts = process.argv.slice(2);
const firstFolder = parts.find((part) => part in FOLDERS);
const tallies: Tally[] = [];
for (const part of parts) {
  // The parts before it show that they need no build.
  if (part === firstFolder) tallies.push(await runTimed("The preparation", () => prepare(parts)));
  tallies.push(await runTimed(`The part ${part}`, () => runPart(part)));
}
const sum = sumTallies(tallies);
console.log(formatTally(sum));
process.exitCode = sum.failed === 0 ? 0 : 1;
