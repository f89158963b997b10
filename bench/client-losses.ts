// Repeats on real Kafka the lost and duplicated records that the client checks find. A shipped adapter gets a job
// through the tap, and its results are compared with the log. Needs Java 25, Maven, Python and Go.
// Run: node bench/client-losses.ts [--measure [--release RELEASE]...] [NAME...]
//
// `--measure` counts the failures of each release and remedy, and writes them to `catalog/clients/trials/`.
// It runs the rows side by side, so name only a few on a small machine.
import { parseArgs } from "node:util";
import { Clusters } from "./client-losses/clusters.ts";
import { measureRelease } from "./client-losses/measure.ts";
import { listReleases } from "./client-losses/releases.ts";
import { REMEDIES } from "./client-losses/remedies.ts";
import { repeatHarm } from "./client-losses/repeat.ts";
import { ROWS } from "./client-losses/rows.ts";
import type { Row } from "./client-losses/trial.ts";

const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: { measure: { type: "boolean" }, release: { type: "string", multiple: true } },
});
// A problem's second row has no counts of its own.
const knownRows = values.measure ? ROWS.filter(({ name }) => name in REMEDIES) : ROWS;
const knownNames = knownRows.map(({ name }) => name);
checkChoices("names", names, knownNames);
const rows = knownRows.filter(({ name }) => names.length === 0 || names.includes(name));
const knownReleases = rows.flatMap(({ library }) => listReleases(library));
checkChoices("releases", values.release ?? [], knownReleases);
if (values.release && !values.measure) {
  console.error("--release needs --measure");
  process.exit(2);
}

await using clusters = new Clusters();
if (values.measure) {
  await Promise.all(rows.filter(({ runsAlone }) => !runsAlone).map(measureRow));
  for (const row of rows.filter(({ runsAlone }) => runsAlone)) await measureRow(row);
} else {
  for (const row of rows) await repeatHarm(clusters, row).catch(reportAs(`${row.name}: not repeated`));
}

async function measureRow(row: Row): Promise<void> {
  const releases = listReleases(row.library).filter((release) => values.release?.includes(release) ?? true);
  for (const release of releases)
    await measureRelease(clusters, row, release).catch(reportAs(`${row.name} ${release}: not measured`));
}

function reportAs(label: string): (error: Error) => void {
  return (error) => {
    console.log(`${label}: ${error.message}`);
    process.exitCode = 1;
  };
}

function checkChoices(kind: string, chosen: readonly string[], known: readonly string[]): void {
  const unknown = chosen.find((choice) => !known.includes(choice));
  if (unknown === undefined) return;
  console.error(`expected one of these ${kind}, got "${unknown}":\n  ${[...new Set(known)].join("\n  ")}`);
  process.exit(2);
}
