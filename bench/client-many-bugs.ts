// Plants one bug and three random small faults in kafkajs, and counts what the report still names.
// Run: node bench/client-many-bugs.ts [--seed N] [--faults COUNT] [--kwire FILE]
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { Dice } from "../src/conformance/client/explore/dice.ts";
import { preparePlanting } from "./client-planted/prepare.ts";

type Role = "producer" | "consumer";

/** The keys of `--json` that have a report's entries. Release 0.7.0 has no `causes`. */
interface Report {
  checks: { harm?: string; ruleId: string; reason: string }[];
  causes?: { reason: string }[];
}

/** Each bug has a check that catches it alone, and the words by which an entry names it. */
// biome-ignore format: a table
const BUGS: [name: string, role: Role, check: string, words: RegExp][] = [
  ["timeout-is-success", "producer", "lost-with-leader/plain", /isn't in the log/],
  ["extra-record", "producer", "records/plain", /isn't in the job/],
  ["gzip-length", "producer", "records/gzip", /gzip/],
  ["negative-is-success", "producer", "results/negative-error", /isn't in the log/],
  ["renumbered-retry", "producer", "idempotence/stored-but-timed-out", /is stored \d times/],
  ["first-offsets", "consumer", "handover/classic/other-member", /again, although/],
  ["keeps-partitions", "consumer", "handover/classic/other-member", /had given up/],
  ["delivers-aborted", "consumer", "transactions/aborted-interleaved", /isn't committed/],
  ["delivers-markers", "consumer", "transactions/commit-marker", /marker/],
  ["skips-after-gap", "consumer", "compaction/gaps", /offset 4 was skipped/],
];

const SMALL_FAULTS: Readonly<Record<string, RegExp>> = {
  "early-timestamps": /the timestamp/,
  "no-headers": /the headers/,
  "null-as-empty": /the value "" instead of null/,
  "upper-case-keys": /the key/,
  "high-offsets": /is stored at offset|with the offset/,
};

/** To save time, a run only has these checks, which kafkajs passes, and the bug's own. */
const RECORD_CHECKS = ["records/plain", "records/null-and-empty", "records/headers", "records/timestamps-far-apart"];
const OTHER_CHECKS: Readonly<Record<Role, string[]>> = {
  producer: ["routing/node-zero", "routing/leader-moves", "idempotence/plain", "transactions/commit-abort-commit"],
  consumer: ["group/node-zero", "fetch/leader-moves", "offsets/resume", "compaction/gaps"],
};

const { values } = parseArgs({
  options: {
    seed: { type: "string", default: "1" },
    faults: { type: "string", default: "3" },
    kwire: { type: "string", default: join(import.meta.dirname, "../src/cli/main.ts") },
  },
});
const makeCommand = await preparePlanting();

function drawFaults(dice: Dice): string[] {
  const names = Object.keys(SMALL_FAULTS);
  const drawn = new Set<string>();
  while (drawn.size < Math.min(Number(values.faults), names.length)) drawn.add(dice.pick(names));
  return [...drawn];
}

/** Returns the reason of each entry that the text report has. */
function listEntries(planted: readonly string[], ids: readonly string[]): string[] {
  const flags = ["--client", "--suite", "3", "--json", "--jobs", "4", "--only", ids.join()];
  const words = [values.kwire, "conformance", ...flags, "--", ...makeCommand(planted)];
  const { stdout, stderr } = spawnSync(process.execPath, words, { encoding: "utf8" });
  if (!stdout || JSON.parse(stdout).error) throw new Error(stderr);
  const { checks, causes }: Report = JSON.parse(stdout);
  const distinct = new Map(checks.filter(({ harm }) => harm).map((check) => [check.ruleId + check.reason, check]));
  return (causes ?? [...distinct.values()]).map(({ reason }) => reason);
}

const totals = { namedBugs: 0, namedFaults: 0, entries: 0, consequences: 0 };
for (const [bug, role, check, words] of BUGS) {
  const faults = drawFaults(new Dice(`${values.seed} ${bug}`));
  const ids = [check, ...(faults.length > 0 ? [...RECORD_CHECKS, "records/binary", ...OTHER_CHECKS[role]] : [])];
  const entries = listEntries(
    [bug, ...faults],
    ids.map((id) => `${role}/${id}`),
  );
  const [ofBug, ...ofFaults] = [words, ...faults.map((fault) => SMALL_FAULTS[fault]!)].map((pattern) =>
    entries.findIndex((reason) => pattern.test(reason)),
  );
  // Only the first entry that names a planted bug or fault is needed.
  const consequences = entries.filter((_, index) => index !== ofBug && !ofFaults.includes(index));
  console.log(`${[bug, ...faults].join(" + ")}: ${ofBug === -1 ? "hidden" : "named"}, ${entries.length} entries`);
  for (const reason of consequences) console.log(`  consequence: ${reason}`);
  totals.namedBugs += Number(ofBug !== -1);
  totals.namedFaults += ofFaults.filter((index) => index !== -1).length;
  totals.entries += entries.length;
  totals.consequences += consequences.length;
}
console.log(`${totals.namedBugs} of ${BUGS.length} bugs and ${totals.namedFaults} small faults are named.`);
console.log(`${totals.consequences} of ${totals.entries} entries are only consequences.`);
