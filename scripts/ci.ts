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

/** What a test would have to wait for. Each runs at most once. */
const PREPARATIONS = {
  package: buildPackage,
  site: async () =>
    (await runStep("types of the site", { command: "tsc", args: ["-p", "site"] })) &&
    (await buildSite()) &&
    packBuiltSite(),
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
} satisfies Record<string, () => Promise<boolean>>;

type Preparation = keyof typeof PREPARATIONS;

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

const prepared = new Set<Preparation>();

/** Calls a test's own installer, so that two tests never install the same packages at once. */
function install(title: string, module: string, installer: string): Promise<boolean> {
  const code = `await (await import("./test/e2e/${module}")).${installer}()`;
  return runStep(title, { command: NODE, args: ["--input-type=module", "--eval", code] });
}

async function runPart(part: string): Promise<Tally[]> {
  const tallies: Tally[] = [];
  for (const preparation of FOLDERS[part] ?? []) {
    if (!prepared.has(preparation)) tallies.push(tallyStep(await PREPARATIONS[preparation]()));
    prepared.add(preparation);
  }
  if (part === "check") return [...tallies, await runStaticChecks(OTHER_CHECKS)];
  return [...tallies, await runVitest(part === "slow" ? [] : [...E2E_CONFIG, `test/e2e/${part}/`], TIER)];
}

const tallies: Tally[] = [];
for (const part of process.argv.slice(2)) {
  const startedAt = Date.now();
  const tally = sumTallies(await runPart(part));
  console.log(`The part ${part} took ${Math.round((Date.now() - startedAt) / 1000)} s, with ${tally.failed} failed.`);
  tallies.push(tally);
}
const sum = sumTallies(tallies);
console.log(formatTally(sum));
process.exitCode = sum.failed === 0 ? 0 : 1;
