// Runs `kwire test client` on the libraries with a shipped adapter, and writes the data of the site's pages.
// Needs Java 25, Maven, Python and Go. With names or --only, the other libraries and checks keep their results.
// Run: node bench/clients.ts [--only ID]... [LIBRARY...]
//
// Each failure and timeout needs its cause in `catalog/clients/confirmations.json`, or the site doesn't build. Write a
// title that says what a user sees, a place in the source of that version, and one neutral sentence. `results.ts` in
// that folder describes the format. If you can't find a cause, suspect the adapter or the check.
// Some failures are races. If a known one is gone, repeat its check with --only before you publish the pass.
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import {
  type ClientResults,
  listUnconfirmed,
  needsConfirmation,
  type Outcome,
  type TestedCheck,
  type TestedLibrary,
} from "../site/src/clients/results.ts";
import { describeShippedAdapter } from "../src/conformance/client/explore/shipped-adapter.ts";
import { CLIENT_CHECKS } from "../src/conformance/client/index.ts";
import { listFolder } from "../src/live/folders/index.ts";
import { type ClientLibrary, LIBRARIES } from "../test/e2e/clients/libraries.ts";

/** What `--json` prints. */
interface Report {
  counts: Record<string, number>;
  checks: ({ id: string; ruleId: string } & ({ result: "pass" } | Outcome))[];
  error: string | null;
}

const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: { only: { type: "string", multiple: true, default: ["*"] } },
});
const ROOT = join(import.meta.dirname, "..");
const RESULTS = "catalog/clients/results.json";
const CONFIRMATIONS = "catalog/clients/confirmations.json";
const readText = (path: string): string => readFileSync(join(ROOT, path), "utf8");

async function runChecks(library: ClientLibrary): Promise<Report> {
  const args = [
    join(ROOT, "src/cli/main.ts"),
    "test",
    "client",
    ...values.only.flatMap((pattern) => ["--only", pattern]),
    "--json",
    "--",
  ];
  const { stdout } = spawnSync(process.execPath, [...args, ...(await library.prepare())], {
    encoding: "utf8",
    maxBuffer: 16 << 20,
    stdio: ["ignore", "pipe", "inherit"],
  });
  const report: Report = JSON.parse(stdout || '{"error": "kwire printed no results"}');
  if (report.error) throw new Error(`${library.name}: ${report.error}`);
  return report;
}

function readCommands(name: string): Pick<TestedLibrary, "setup" | "adapter"> {
  const file = listFolder(join(ROOT, "adapters/client")).find((candidate) => candidate.startsWith(`${name}.`))!;
  const { setup, command } = describeShippedAdapter(file, readText(`adapters/client/${file}`));
  return { setup, adapter: command };
}

function shortenResult(reported: Report["checks"][number], checkRuleId: string): "pass" | Outcome {
  if (reported.result === "pass") return "pass";
  const { result, reason, lackedFeature, hasMissedFault, ruleId, harm = "other", exchanges = [] } = reported;
  return {
    result,
    reason: reason.replaceAll(/127\.0\.0\.1:\d+/g, "HOST:PORT"),
    lackedFeature,
    hasMissedFault,
    ...(ruleId !== checkRuleId && { ruleId }),
    ...(needsConfirmation(reported) && { harm, exchanges }),
  };
}

/** Replaces one library's results. The file has a line for each library and each check. */
function saveReport({ name, version }: ClientLibrary, report: Report): void {
  const saved: ClientResults = JSON.parse(readText(RESULTS));
  const date = new Date().toISOString().slice(0, 10);
  const tested = [{ name, version, date, ...readCommands(name) }, ...saved.libraries];
  const libraries = LIBRARIES.flatMap((shipped) => tested.find((library) => library.name === shipped.name) ?? []);
  const checks = CLIENT_CHECKS.map(({ id, rule, story, isLatent = false }): TestedCheck => {
    const reported = report.checks.find((check) => check.id === id);
    const results = {
      ...saved.checks.find((check) => check.id === id)?.results,
      ...(reported && { [name]: shortenResult(reported, rule) }),
    };
    return { id, ruleId: rule, story, latent: isLatent, results };
  });
  const formatList = (entries: object[]): string =>
    `[\n${entries.map((entry) => JSON.stringify(entry)).join(",\n")}\n]`;
  writeFileSync(join(ROOT, RESULTS), `{"libraries":${formatList(libraries)},"checks":${formatList(checks)}}\n`);
}

const knownNames = LIBRARIES.map(({ name }) => name);
const unknown = names.find((name) => !knownNames.includes(name));
if (unknown) {
  console.error(`expected one of ${knownNames.join(", ")}, got "${unknown}"`);
  process.exit(2);
}
for (const library of LIBRARIES.filter(({ name }) => names.length === 0 || names.includes(name))) {
  const report = await runChecks(library);
  saveReport(library, report);
  console.log(`${library.name} ${library.version}: ${JSON.stringify(report.counts)}`);
}
const unconfirmed = listUnconfirmed(JSON.parse(readText(RESULTS)), JSON.parse(readText(CONFIRMATIONS)));
if (unconfirmed.length > 0) {
  console.error(`The site won't build until ${CONFIRMATIONS} has a cause for each of these results:`);
  console.error(unconfirmed.join("\n"));
  process.exitCode = 1;
}
