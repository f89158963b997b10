// Causes failures for eight client libraries, and writes what they print to test/troubleshoot/error-texts/logs/.
// Needs Linux with `unshare` and `ip`, Java, Maven, Python and Go. To record only some, name them:
//   npm run script -- record/client-failures [LIBRARY...] [FAILURE...]
// With --checks, it records nothing. While each lasting fault lasts, it runs the check that `explain` prints for the log,
// and counts how often that names the cause.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { startBroker } from "./client-failures/broker.ts";
import { cause, jobOf } from "./client-failures/cause.ts";
import { condense } from "./client-failures/condense.ts";
import { FAILURES, type Failure } from "./client-failures/failures.ts";
import { install, LIBRARIES, type Library } from "./client-failures/libraries.ts";
import { saveLog } from "./client-failures/log-files.ts";
import { isIsolated, runIsolated, setUpNetwork } from "./client-failures/network.ts";
import { type CheckResult, printCounts, runPrintedCheck } from "./client-failures/printed-check.ts";

/** How many clients run at once. Most of them only wait for a timeout. */
const PARALLEL_CLIENTS = 8;

const { values, positionals: names } = parseArgs({ allowPositionals: true, options: { checks: { type: "boolean" } } });
const known = [...LIBRARIES, ...FAILURES].map(({ id }) => id);
const unknown = names.find((name) => !known.includes(name));
if (unknown) throw new Error(`expected one of ${known.join(", ")}, got "${unknown}"`);

const results: CheckResult[] = [];

/** Returns the items that the arguments name, or all if they name none. */
function selected<Item extends { id: string }>(items: readonly Item[]): readonly Item[] {
  const named = items.filter(({ id }) => names.includes(id));
  return named.length > 0 ? named : items;
}

function applies({ only, except }: Failure, { id }: Library): boolean {
  return (only?.includes(id) ?? true) && !except?.includes(id);
}

async function recordOne(failure: Failure, library: Library, directory: string): Promise<void> {
  const isCaused = applies(failure, library);
  const log = isCaused ? condense(await cause(failure, library, directory), library, directory) : "";
  saveLog(library.id, failure.id, log);
  if (isCaused) console.log(`${library.id} ${failure.id}${log ? "" : ": printed nothing"}`);
}

async function checkOne(failure: Failure, library: Library, directory: string): Promise<void> {
  if (!failure.named || !applies(failure, library)) return;
  const log = condense(await cause(failure, library, directory), library, directory);
  const result = await runPrintedCheck(log, jobOf(failure, library), failure.named, directory);
  results.push(result);
  console.log(`${library.id} ${failure.id}: ${result.outcome}  ${result.command ?? ""}`);
  if (result.outcome === "not named") console.log(`  ${result.said}`);
}

async function record(directory: string): Promise<void> {
  await setUpNetwork(directory);
  await startBroker(directory);
  const pairs = selected(FAILURES).flatMap((failure) => selected(LIBRARIES).map((library) => ({ failure, library })));
  const queue = pairs.values();
  const work = async (): Promise<void> => {
    for (const { failure, library } of queue)
      await (values.checks ? checkOne : recordOne)(failure, library, directory).catch((error) => {
        console.error(`${library.id} ${failure.id}: ${error.message}`);
        process.exitCode = 1;
      });
  };
  await Promise.all(Array.from({ length: PARALLEL_CLIENTS }, work));
  if (values.checks) printCounts(results);
}

if (isIsolated()) {
  await record(process.cwd());
  // This also ends the broker and all other processes in the namespace.
  process.exit();
} else {
  await install();
  const directory = mkdtempSync(join(tmpdir(), "kwire-failures-"));
  process.exitCode = runIsolated([import.meta.filename, ...process.argv.slice(2)], directory);
  rmSync(directory, { recursive: true });
}
