// `npm run bench -- applications 127.0.0.1:PORT`: runs real applications against a broker, and prints which ones work.
// They are Kafka Streams, Connect, Flink and Kafka's tools. Each run checks its records or its output.
// You need Java 25 and Maven. Use a broker whose data you can delete, because the runs leave topics and groups.
//
//   --only NAMES   Runs or their first words, such as `streams,flink-timestamp`. applications/runs.ts lists them.
//   --seconds N    The time limit of each run. The default is 90. Raise it on a busy machine.
//   --logs FOLDER  The folder for each run's log and for results.json. The default is a new temporary folder.
//   --json         Prints the results as JSON.
//
// The exit code is 1 if a run fails.
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { type Outcome, play } from "./applications/play.ts";
import { selectRuns } from "./applications/runs.ts";

const { values, positionals } = parseArgs({
  options: {
    only: { type: "string", multiple: true },
    seconds: { type: "string", default: "90" },
    logs: { type: "string" },
    json: { type: "boolean" },
  },
  allowPositionals: true,
});
const [address = ""] = positionals;
if (!/^(127\.0\.0\.1|localhost|\[::1\]):\d+$/.test(address))
  throw new Error(`expected a loopback address such as 127.0.0.1:9092, got "${address}"`);
if (!/^[1-9]\d*$/.test(values.seconds))
  throw new Error(`--seconds: expected a positive integer, got "${values.seconds}"`);
const runs = selectRuns(values.only?.flatMap((names) => names.split(",")));
const folder = resolve(values.logs ?? mkdtempSync(join(tmpdir(), "kwire-applications-")));
mkdirSync(folder, { recursive: true });

function formatOutcome({ name, works, seconds, error, logged }: Outcome): string {
  const lines = [`${works ? "works" : "fails"}  ${name} (${seconds} s)`, error, logged && `Log: ${logged}`];
  return lines.filter(Boolean).join("\n       ");
}

const outcomes: Outcome[] = [];
for await (const outcome of play(runs, { address, folder, limitSeconds: Number(values.seconds) })) {
  outcomes.push(outcome);
  if (!values.json) console.log(formatOutcome(outcome));
}
const json = JSON.stringify(outcomes, undefined, 2);
writeFileSync(join(folder, "results.json"), `${json}\n`);
const working = outcomes.filter(({ works }) => works).length;
console.log(values.json ? json : `${working} of ${runs.length} runs work. The logs are in ${folder}.`);
process.exitCode = working === runs.length ? 0 : 1;
