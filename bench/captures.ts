// `node bench/captures.ts [KIND [INPUT…]] [--megabytes N] [--pairs N] [--port N]… [--against PATH|tenth|busy]`: kwire next to tshark
// and to Kafka's dump tool, by CPU time in pairs of runs. `--against` compares with another `kwire.cjs`, with a tenth of the input,
// or with the recording of a busy cluster. KIND is a name in COMPARISONS. INPUT is a name in `busy-inputs.ts` or `capture-inputs.ts`,
// which make the file, or a file of your own.
// You need the built package, GNU time and tshark; for logs, Java and Maven; for the recording, what `record-busy.sh` needs.
//
// The first run records the input `busy`, which needs root. For `log-records`, name an input: `segment-lz4` has JSON of
// 100 B, and `segment-zstd` of 1 KB. tshark 4.0 only decodes the records of older clients.
// `ipv6`, `connections`, `tenth` and `contains` compare kwire with itself. They print ratios of speed, not of time.
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { BUSY_PORTS, busyInput, isBusy } from "./busy-inputs.ts";
import { inputFile, WORK } from "./capture-inputs.ts";
import { cpuTime } from "./cpu-time.ts";
import { KEY_LOG, tlsInput } from "./tls-input.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    port: { type: "string", multiple: true, default: ["9092", ...BUSY_PORTS.map(String)] },
    pairs: { type: "string", default: "3" },
    megabytes: { type: "string", default: "1000" },
    against: { type: "string" },
  },
});
const KWIRE = fileURLToPath(new URL("../dist/bin/kwire.cjs", import.meta.url));
const TSHARK = `tshark ${decodeAs("tcp", "kafka")}`;
const FIELDS = "-Y kafka -T fields -e frame.number -e kafka.correlation_id";
const FIVE_FIELDS = `${FIELDS} -e kafka.api_key -e kafka.client_id -e kafka.topic_name`;
const TSHARK_TABLE = `${TSHARK} ${FIVE_FIELDS} -r`.split(" ");
// Without this, the script would turn off the optimizing compiler.
process.env.KAFKA_JVM = "";
const DUMP = [
  fileURLToPath(new URL("../test/e2e/kafka/broker.sh", import.meta.url)),
  "java",
  "org.apache.kafka.tools.DumpLogSegments",
];

/** Our arguments, the other command, and the inputs by default. The file follows both commands. */
const COMPARISONS: Record<string, [own: string[], other: string[] | "busy" | "tenth" | undefined, inputs: string[]]> = {
  table: [["capture"], TSHARK_TABLE, ["busy", "batches", "batches-1448", "requests"]],
  ipv6: [["capture"], "busy", ["busy-ipv6"]],
  connections: [["capture"], "busy", ["busy-2000"]],
  tenth: [["capture"], "tenth", ["busy"]],
  key: [["capture", "--key", "user-29405"], [process.execPath, KWIRE, "capture"], ["busy"]],
  contains: [["capture", "--contains", "no such text"], [process.execPath, KWIRE, "capture"], ["busy"]],
  // tshark 4.0 only decodes the records of older versions.
  records: [
    ["capture", "--ndjson", "--records"],
    `${TSHARK} ${FIELDS} -e kafka.offset -e kafka.message_key -e kafka.message_value -r`.split(" "),
    ["old"],
  ],
  tls: [
    ["capture", "--keylog", KEY_LOG],
    [
      ...`tshark ${decodeAs("tcp", "tls")} ${decodeAs("tls", "kafka")} ${FIVE_FIELDS}`.split(" "),
      "-o",
      `tls.keylog_file:${KEY_LOG}`,
      "-r",
    ],
    ["tls"],
  ],
  diagnose: [["diagnose"], TSHARK_TABLE, ["busy", "requests"]],
  "diagnose-memory": [["diagnose"], undefined, ["partitions", "clients"]],
  parquet: [["capture", "--parquet", `${WORK}/tables`], undefined, ["requests"]],
  log: [["log"], [...DUMP, "--files"], ["segment"]],
  "log-records": [["log", "--records"], [...DUMP, "--print-data-log", "--files"], []],
};

/** The input `clients` has more clients than a diagnosis follows, so its result is incomplete. */
const EXIT_CODES: Record<string, number[]> = { clients: [1] };

const [wanted, ...given] = positionals;
if (wanted && !COMPARISONS[wanted])
  throw new Error(`expected one of ${Object.keys(COMPARISONS).join(", ")}, got "${wanted}"`);
for (const [kind, [own, other, inputs]] of Object.entries(COMPARISONS))
  if (kind === (wanted ?? kind))
    for (const input of given.length > 0 ? given : inputs) {
      const command = [process.execPath, KWIRE, ...own, await fileOf(input)];
      const rival = await rivalOf(command, input, values.against ?? other);
      const exitCodes = EXIT_CODES[input];
      const result = rival ? compare(command, rival, exitCodes) : measure(command, exitCodes).text;
      console.log(`${kind}, ${basename(input)}: ${result}`);
    }

function decodeAs(layer: string, protocol: string): string {
  return values.port.map((port) => `-d ${layer}.port==${port},${protocol}`).join(" ");
}

async function fileOf(input: string, share: 1 | 0.1 = 1): Promise<string> {
  if (isBusy(input)) return busyInput(share === 1 ? input : "busy-tenth");
  return await (input === "tls" ? tlsInput : inputFile)(input, Number(values.megabytes) * share);
}

async function rivalOf(command: string[], input: string, other?: string[] | string): Promise<string[] | undefined> {
  if (other === "tenth") return command.with(-1, await fileOf(input, 0.1));
  if (other === "busy") return command.with(-1, busyInput("busy"));
  return typeof other === "string" ? command.with(1, other) : other && [...other, command.at(-1)!];
}

function compare(ownCommand: string[], otherCommand: string[], exitCodes?: number[]): string {
  const pairs = Array.from({ length: Number(values.pairs) }, () => ({
    own: measure(ownCommand, exitCodes),
    other: measure(otherCommand, exitCodes),
  }));
  const ratios = pairs.map(({ own, other }) => other.seconds / own.seconds).sort((a, b) => a - b);
  const [median, lowest, highest] = [(ratios.length - 1) >> 1, 0, -1].map((i) => ratios.at(i)!.toPrecision(3));
  return `${median} × (${lowest} to ${highest})\n  last pair: kwire ${pairs.at(-1)!.own.text}; other ${pairs.at(-1)!.other.text}`;
}

/** Runs a program whose output goes through a pipe. GNU time reports its memory. */
function measure(command: readonly string[], exitCodes?: number[]): { seconds: number; text: string } {
  const { seconds, stdout, stderr } = cpuTime(["env", "time", "-f", "%M", ...command], "", "| wc -c", exitCodes);
  const kibibytes = Number(stderr.split("\n").at(-1));
  const [memory, output] = [kibibytes * 1024, Number(stdout)].map((bytes) => (bytes / 1e6).toFixed(0));
  return { seconds, text: `${seconds.toFixed(2)} s, ${memory} MB of memory, ${output} MB of output` };
}
