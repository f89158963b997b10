// `node bench/explain-speed.ts [--pairs N]`: the CPU time of `kwire explain` next to `kwire decode` for small frames, in pairs of
// runs, and the CPU time of `explain` for 1 MB of hard inputs. Build the package first.
import { parseArgs } from "node:util";
import { defaultCatalog } from "../src/core/catalog/index.ts";
import { encodeBatch } from "../src/core/records/index.ts";
import { explain } from "../src/inspect/recognize/index.ts";
import { randomOf } from "../test/random.ts";
import { cpuTime } from "./cpu-time.ts";

const { values } = parseArgs({ options: { pairs: { type: "string", default: "21" } } });
const COMMAND = new URL("../dist/bin/kwire.cjs", import.meta.url).pathname;
const REQUEST = "0000001b001200030000000700096b61666b612d636c6900026b04312e3200";
const RESPONSE = "000000130a95c1bf000002001200000004000000000000";
const SIZE = 1_000_000;

compare("request", REQUEST, []);
compare("response", RESPONSE, ["ApiVersions", "4", "--response"]);

const random = randomOf(1);
const noise = Buffer.from(Uint8Array.from({ length: SIZE }, () => 256 * random()));
const inputs = new Map<string, string | Uint8Array>([
  ["random bytes", noise],
  ["random bytes as hex", noise.toString("hex", 0, SIZE / 2)],
  ["random bytes as base64", noise.toString("base64", 0, SIZE * 0.75)],
  ["zeros", new Uint8Array(SIZE)],
  ["small numbers", noise.map((byte) => byte % 3)],
  ["requests", Buffer.alloc(SIZE, REQUEST, "hex")],
  ["responses", Buffer.alloc(SIZE, RESPONSE, "hex")],
  ["requests and responses", Buffer.alloc(SIZE, REQUEST + RESPONSE.replace("0a95c1bf", "00000007"), "hex")],
  [
    "frames of small numbers",
    Buffer.alloc(SIZE, Buffer.concat([Buffer.of(0, 0, 0x40, 0), noise.subarray(0, 0x4000).map((byte) => byte % 3)])),
  ],
  ["batches", Buffer.alloc(SIZE, encodeBatch({ records: [{ key: null, value: null }] }))],
]);
const PIECES = [
  "the broker is not a line of a log\n",
  "00000000: 0001 0203\n",
  "00 ",
  "0,",
  "a ",
  "A",
  "\\x00",
  "[",
  "'a'",
  "\n",
  "00\n\n",
  "x\n",
  "(a)",
  "[1]",
  `0000 ${"00  ".repeat(490)}\n`,
];
for (const piece of PIECES) inputs.set(JSON.stringify(piece.slice(0, 34)), piece.repeat(SIZE / piece.length));
for (const [name, input] of inputs) {
  const before = process.threadCpuUsage();
  const [verdict] = explain(defaultCatalog(), input).verdicts;
  const { user, system } = process.threadCpuUsage(before);
  console.log(
    `${name.padEnd(40)}${((user + system) / 1000).toFixed(0).padStart(6)} ms  ${verdict!.title.slice(0, 60)}`,
  );
}

function compare(name: string, hex: string, message: readonly string[]): void {
  const ratios = Array.from(
    { length: Number(values.pairs) },
    () => cpuSeconds(["explain"], hex) / cpuSeconds(["decode", ...message], hex),
  );
  console.log(`${name}: ${ratios.sort((a, b) => a - b)[ratios.length >> 1]?.toFixed(2)} times the CPU time of decode`);
}

function cpuSeconds(args: readonly string[], input: string): number {
  return cpuTime([process.execPath, COMMAND, ...args], input).seconds;
}
