// `node bench/captures.ts KIND FILE… [--port N] [--pairs N]`: `kwire capture` next to tshark, and `kwire log` next to Kafka's
// dump tool. KIND is a name in COMPARISONS. It compares CPU time in pairs of runs, because other programs change how long a
// run takes. Use files of 100 MB or more. You need the built package, GNU time, and for logs Kafka's jars in CLASSPATH.
import { spawnSync } from "node:child_process";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { port: { type: "string", default: "9092" }, pairs: { type: "string", default: "5" } },
});
const COMMAND = fileURLToPath(new URL("../dist/bin/kwire.cjs", import.meta.url));
const TSHARK = `tshark -d tcp.port==${values.port},kafka`;
const FIELDS = `${TSHARK} -Y kafka -T fields -e frame.number -e kafka.correlation_id`;
const DUMP = "java org.apache.kafka.tools.DumpLogSegments";

/** Our arguments, and the other command. The file follows both. */
const COMPARISONS: Record<string, [own: string, other: string]> = {
  table: ["capture", `${FIELDS} -e kafka.api_key -e kafka.client_id -e kafka.topic_name -r`],
  // tshark 4.0 only decodes the records of older clients, such as Java 2.1.
  records: ["capture --ndjson --records", `${FIELDS} -e kafka.offset -e kafka.message_key -e kafka.message_value -r`],
  // tshark's JSON has the network layers too.
  json: ["capture --ndjson", `${TSHARK} -T json -r`],
  "json-records": ["capture --ndjson --records", `${TSHARK} -T json -r`],
  log: ["log", `${DUMP} --files`],
  "log-records": ["log --records", `${DUMP} --print-data-log --files`],
};

const [kind = "", ...files] = positionals;
const comparison = COMPARISONS[kind];
if (!comparison) throw new Error(`expected one of ${Object.keys(COMPARISONS).join(", ")}, got "${kind}"`);

for (const file of files) {
  const pairs = Array.from({ length: Number(values.pairs) }, () => {
    const own = measure([process.execPath, COMMAND, ...comparison[0].split(" "), file]);
    const other = measure([...comparison[1].split(" "), file]);
    return { own, other, ratio: other.seconds / own.seconds };
  }).sort((a, b) => a.ratio - b.ratio);
  const { own, other, ratio } = pairs[(pairs.length - 1) >> 1]!;
  const range = `${pairs[0]!.ratio.toFixed(1)} to ${pairs.at(-1)!.ratio.toFixed(1)}`;
  console.log(`${kind}, ${basename(file)}: ${ratio.toFixed(1)} × (${range}); kwire ${own.text}; other ${other.text}`);
}

/** Runs a program whose output goes through a pipe. The shell's `time` has milliseconds, and GNU's has the memory. */
function measure(command: readonly string[]): { seconds: number; text: string } {
  const script = 'set -o pipefail; TIMEFORMAT="%U %S"; { time env time -f %M "$@"; } | wc -c';
  const { stdout, stderr, status } = spawnSync("bash", ["-c", script, "bash", ...command], { encoding: "utf8" });
  if (status !== 0) throw new Error(`${command.join(" ")} failed:\n${stderr}`);
  const [kibibytes, user, system] = stderr.trim().split(/\s/).slice(-3).map(Number);
  const seconds = user! + system!;
  const [memory, output] = [kibibytes! * 1024, Number(stdout)].map((bytes) => (bytes / 1e6).toFixed(0));
  return { seconds, text: `${seconds.toFixed(3)} s, ${memory} MB of memory, ${output} MB of output` };
}
