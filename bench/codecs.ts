// Runs `kwire test codec` on nine libraries, and says whether it finds their known bugs.
// Needs `npm run build -- --package`, GNU time, Python, Go and Rust.
// Run: node bench/codecs.ts [LIBRARY...] [--baseline COMMAND]
// With --baseline, kwire and that command take five turns each, and you get the ratio of their median times.
//
// A bug counts as found if the expected test vector fails in the expected way.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { CODEC_NAMES, type CodecReport, prepareCodec } from "../test/e2e/clients/codecs.ts";

const KNOWN_BUGS: Record<string, [bug: string, vectorId: string, symptom: RegExp][]> = {
  aiokafka: [
    ["DescribeGroups v3 is read as v2", "DescribeGroups/v3/response/plain", /can't read/],
    ["ListOffsets has a 64-bit leader epoch", "ListOffsets/v4/request/plain", /unpack/],
    ["DescribeAcls v2 isn't flexible", "DescribeAcls/v2/request/plain", /underrun/],
  ],
  kafkajs: [
    ["a tag's size is off by one", "AlterPartitionReassignments/v0/response/unknown-tag/responses", /got null/],
  ],
  kio: [
    ["unknown tags throw", "Heartbeat/v4/response/unknown-tag", /Unknown tagged field/],
    ["a time of -1 throws", "CreateDelegationToken/v3/response/negative/expiryTimestampMs", /negative timestamp/],
    ["unknown error codes throw", "Heartbeat/v4/response/unknown-error/errorCode", /not a valid ErrorCode/],
  ],
  platformatic: [["unknown error codes throw", "Heartbeat/v4/response/unknown-error/errorCode", /protocolErrors/]],
  "kafka-go": [
    ["the DescribeAcls filter has its own tag count", "DescribeAcls/v2/request/plain", /varint/],
    ["an array's empty string becomes null", "Metadata/v8/request/empty/topics.name", /got null/],
  ],
  sarama: [["null records are rejected", "Fetch/v11/response/null/responses.partitions.records", /byteslice length/]],
  "kafka-protocol": [["it lists versions that it can't decode", "OffsetCommit/v10/request/plain", /not supported/]],
};

const KWIRE = join(import.meta.dirname, "../dist/bin/kwire.cjs");
const COMMAND = [process.execPath, KWIRE, "test", "codec"];
const ROUNDS = 5;

interface Run {
  stdout: string;
  seconds: number;
  /** The peak of the largest process. */
  megabytes: number;
}

function measure(command: string[]): Run {
  const { error, status, stdout, stderr } = spawnSync("time", ["-f", "\n%e %M", ...command], {
    encoding: "utf8",
    maxBuffer: 2 ** 28,
  });
  if (error) throw error;
  // 3 means that a check has failed.
  if (status !== 0 && status !== 3) throw new Error(`${command.join(" ")} failed:\n${stderr}`);
  const [seconds, kibibytes] = stderr.trimEnd().split("\n").at(-1)!.split(" ");
  return { stdout, seconds: Number(seconds), megabytes: (Number(kibibytes) * 1024) / 1e6 };
}

/** Prints the median time and the highest peak, and returns that time. */
function printCost(label: string, runs: Run[]): number {
  const median = runs.map(({ seconds }) => seconds).sort((a, b) => a - b)[Math.floor(runs.length / 2)]!;
  const peak = Math.max(...runs.map(({ megabytes }) => megabytes));
  console.log(`  ${label}: ${median.toFixed(2)} s, ${peak.toFixed(0)} MB`);
  return median;
}

/** Runs both in turns, so that other load on the machine slows them alike. */
function compareWithBaseline(adapter: string[], baseline: string): void {
  const kwireRuns: Run[] = [];
  const baselineRuns: Run[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    kwireRuns.push(measure([...COMMAND, "--", ...adapter]));
    baselineRuns.push(measure(["sh", "-c", baseline]));
  }
  const ratio = printCost("with text output", kwireRuns) / printCost("baseline", baselineRuns);
  console.log(`  ratio to the baseline's time: ${ratio.toFixed(2)}`);
}

const { values, positionals } = parseArgs({ options: { baseline: { type: "string" } }, allowPositionals: true });
const names = positionals.length > 0 ? positionals : CODEC_NAMES;
const unknown = names.find((name) => !CODEC_NAMES.includes(name));
if (unknown) {
  console.error(`expected one of ${CODEC_NAMES.join(", ")}, got "${unknown}"`);
  process.exit(2);
}
const bugs = { found: 0, missed: 0 };
for (const name of names) {
  const adapter = await prepareCodec(name);
  const run = measure([...COMMAND, "--json", "--", ...adapter]);
  const { error, counts, causes, checks }: CodecReport = JSON.parse(run.stdout);
  if (error) throw new Error(`${name}: ${error}`);
  console.log(`${name}: ${JSON.stringify(counts)}`);
  for (const { result, id, count, reason } of causes) console.log(`  ${result} ${id} (${count}): ${reason}`);
  for (const [bug, vectorId, symptom] of KNOWN_BUGS[name] ?? []) {
    const check = checks.find(({ id }) => id === vectorId);
    const outcome = check?.result === "fail" && symptom.test(check.reason!) ? "found" : "missed";
    bugs[outcome]++;
    console.log(`  ${outcome}: ${bug} (${vectorId})`);
  }
  printCost("with --json", [run]);
  if (values.baseline) compareWithBaseline(adapter, values.baseline);
}
console.log(`Found ${bugs.found} of ${bugs.found + bugs.missed} known bugs.`);
if (bugs.missed > 0) process.exitCode = 1;
