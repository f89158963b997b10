// `node bench/error-lists.ts [--missing]`: the share of each library's own errors that `explain` knows.
// `--missing` also lists the others, with the library's doc comments. It downloads the libraries with npm, pip, Go and Maven.
import { parseArgs } from "node:util";
import { type LocalError, readLocalErrors } from "../scripts/catalog/local-errors.ts";
import { defaultCatalog } from "../src/core/catalog/index.ts";
import { explain } from "../src/troubleshoot/explain/index.ts";

const { values } = parseArgs({ options: { missing: { type: "boolean" } } });
const catalog = defaultCatalog();

const lists = Object.entries(readLocalErrors()).map(([library, errors]) => {
  if (errors.length === 0) throw new Error(`no errors found in ${library}`);
  return { library, count: errors.length, missing: errors.filter((error) => !isKnown(error)) };
});

console.log(`${"".padEnd(24)} errors  known   share`);
for (const { library, count, missing } of lists) printShare(library, count, missing.length);
const total = lists.reduce((sum, { count }) => sum + count, 0);
printShare("all", total, lists.flatMap(({ missing }) => missing).length);

if (values.missing) for (const { library, missing } of lists) printMissing(library, missing);

function isKnown({ text }: LocalError): boolean {
  const [first] = explain(catalog, text).verdicts;
  return first?.kind === "log-line" && (first.certainty === "certain" || first.certainty === "likely");
}

function printShare(library: string, count: number, missingCount: number): void {
  const known = count - missingCount;
  const share = `${((100 * known) / count).toFixed(0)} %`;
  console.log(library.padEnd(24), String(count).padStart(6), String(known).padStart(6), share.padStart(7));
}

function printMissing(library: string, missing: readonly LocalError[]): void {
  if (missing.length > 0) console.log(`\n${library}`);
  for (const { name, text, comment } of missing) {
    console.log(text.includes(name) ? `  ${text}` : `  ${text}  (${name})`);
    if (comment) console.log(`      ${comment}`);
  }
}
