// `node bench/captures.ts KIND FILE… [--port N] [--pairs N]`: `kwire capture` next to tshark, and `kwire log` next to Kafka's
// dump tool. KIND is a name in COMPARISONS. It compares elapsed time and CPU time in pairs of runs. They differ, because V8
// compiles on another core. Use files of 100 MB or more. You need the built package, GNU time,
// and for logs Kafka's jars in CLASSPATH.
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { cpuTime } from "./cpu-time.ts";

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
  const pairs = Array.from({ length: Number(values.pairs) }, () => ({
    own: measure([process.execPath, COMMAND, ...comparison[0].split(" "), file]),
    other: measure([...comparison[1].split(" "), file]),
  }));
  const ratioOf = (time: "elapsed" | "seconds"): string => {
    const ratios = pairs.map(({ own, other }) => other[time] / own[time]).sort((a, b) => a - b);
    return `${ratios[(ratios.length - 1) >> 1]!.toFixed(1)} × (${ratios[0]!.toFixed(1)} to ${ratios.at(-1)!.toFixed(1)})`;
  };
  const { own, other } = pairs.at(-1)!;
  console.log(`${kind}, ${basename(file)}: ${ratioOf("elapsed")}, by CPU time ${ratioOf("seconds")}`);
  console.log(`  last pair: kwire ${own.text}; other ${other.text}`);
}

/** Runs a program whose output goes through a pipe. GNU time reports its memory. */
function measure(command: readonly string[]): { seconds: number; elapsed: number; text: string } {
  const { seconds, elapsed, stdout, stderr } = cpuTime(["env", "time", "-f", "%M", ...command], "", "| wc -c");
  const kibibytes = Number(stderr.split("\n").at(-1));
  const [memory, output] = [kibibytes * 1024, Number(stdout)].map((bytes) => (bytes / 1e6).toFixed(0));
  return { seconds, elapsed, text: `${elapsed.toFixed(3)} s, ${memory} MB of memory, ${output} MB of output` };
}
