// Runs `kwire conformance --codec` on nine libraries, and says whether it finds their known bugs.
// Needs Python 3.11, Go and Rust.
// Run: node bench/codecs.ts [LIBRARY...]
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { CODEC_NAMES, type CodecReport, prepareCodec } from "../test/live-clients/codecs.ts";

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
  sarama: [
    ["null records are rejected", "Fetch/v11/response/null/responses.partitions.records", /byteslice length/],
    ["the last tag count is missing", "IncrementalAlterConfigs/v1/response/plain", /can't read/],
  ],
  "kafka-protocol": [["it lists versions that it can't decode", "OffsetCommit/v10/request/plain", /not supported/]],
};

async function runChecks(name: string): Promise<CodecReport> {
  const args = [
    join(import.meta.dirname, "../src/cli/main.ts"),
    "conformance",
    "--codec",
    "--suite",
    "latest",
    "--json",
  ];
  const { stdout } = spawnSync(process.execPath, [...args, "--", ...(await prepareCodec(name))], {
    encoding: "utf8",
    stdio: ["ignore", "pipe", "inherit"],
    maxBuffer: 2 ** 28,
  });
  const report: CodecReport = JSON.parse(stdout || '{"error": "kwire printed no results"}');
  if (report.error) throw new Error(`${name}: ${report.error}`);
  return report;
}

const names = process.argv.length > 2 ? process.argv.slice(2) : CODEC_NAMES;
const unknown = names.find((name) => !CODEC_NAMES.includes(name));
if (unknown) {
  console.error(`expected one of ${CODEC_NAMES.join(", ")}, got "${unknown}"`);
  process.exit(2);
}
const bugs = { found: 0, missed: 0 };
for (const name of names) {
  const { counts, causes, checks } = await runChecks(name);
  console.log(`${name}: ${JSON.stringify(counts)}`);
  for (const { result, id, count, reason } of causes) console.log(`  ${result} ${id} (${count}): ${reason}`);
  for (const [bug, vectorId, symptom] of KNOWN_BUGS[name] ?? []) {
    const check = checks.find(({ id }) => id === vectorId);
    const outcome = check?.result === "fail" && symptom.test(check.reason!) ? "found" : "missed";
    bugs[outcome]++;
    console.log(`  ${outcome}: ${bug} (${vectorId})`);
  }
}
console.log(`Found ${bugs.found} of ${bugs.found + bugs.missed} known bugs.`);
if (bugs.missed > 0) process.exitCode = 1;
