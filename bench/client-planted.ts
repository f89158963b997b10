// Plants each bug of client-planted/plant.cjs in kafkajs, and prints the checks that only fail with it.
// Run: node bench/client-planted.ts [BUG...]
import { CLIENT_CHECKS } from "../src/conformance/client/index.ts";
import { runClientChecks } from "../src/conformance/client/run-checks.ts";
import { preparePlanting } from "./client-planted/prepare.ts";

/** The IDs of the checks that concern each bug. */
const RELATED_CHECKS: Readonly<Record<string, RegExp>> = {
  "timeout-is-success": /^producer\/lost-with-leader\//,
  "extra-record": /^producer\/records\/plain$/,
  "gzip-length": /^producer\/records\/gzip$/,
  "first-offsets": /^consumer\/(handover\/classic\/other-member|overlap\/classic\/heartbeat-slow)$/,
  "keeps-partitions": /^consumer\/handover\/classic\/other-member$/,
};

const makeCommand = await preparePlanting();

/** Returns the reason of each failure, by the ID of its check. */
async function listFailures(bug: string, pattern: RegExp): Promise<Map<string, string | undefined>> {
  const failures = new Map<string, string | undefined>();
  const checks = CLIENT_CHECKS.filter(({ id }) => pattern.test(id));
  await runClientChecks(checks, {
    command: makeCommand([bug]),
    timeoutMs: 20_000,
    jobs: 4,
    signal: new AbortController().signal,
    onResult({ check, result, reason }) {
      if (result === "fail") failures.set(check.id, reason);
    },
  });
  return failures;
}

const chosen = process.argv.slice(2);
for (const [bug, pattern] of Object.entries(RELATED_CHECKS)) {
  if (chosen.length > 0 && !chosen.includes(bug)) continue;
  const withoutBug = await listFailures("none", pattern);
  const caught = [...(await listFailures(bug, pattern))].filter(([id]) => !withoutBug.has(id));
  console.log(`${bug}: ${caught.length > 0 ? "caught" : "missed"}`);
  for (const [id, reason] of caught) console.log(`  ${id}: ${reason}`);
  if (caught.length === 0) process.exitCode = 1;
}
