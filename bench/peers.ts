// `node bench/peers.ts`: how many times as fast kwire is as Java's own code, kafkajs and @platformatic/kafka, on the same
// bytes in one run. Kafka's code writes those bytes. Needs the built package, Java 25 and Maven.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { javaClassPath, WORK as work } from "./peers/install.ts";

/** Times as fast as Java. */
const GOALS: Readonly<Record<string, number>> = {
  "metadata-v6/decode": 0.95,
  "metadata-v6/encode": 0.85,
  "metadata-v12/decode": 0.95,
  "metadata-v12/encode": 0.85,
  "fetch-v17/decode": 0.65,
  "apiversions-v3/decode": 0.45,
  "heartbeat-v4/decode": 0.45,
  "vote-v2/decode": 0.45,
};

const USAGE = `usage: node bench/peers.ts [options]

  --only REGEX   workloads, such as 'metadata|heartbeat-v4/encode'; by default those that have a goal
  --node PATH    a Node to measure with, this one by default; you can give several
  --runs N       processes for each codec and workload, 3 by default
  --polluted     measure after each codec has handled all its other messages

With two Nodes, it takes about 6 minutes.`;

const { values } = parseArgs({
  options: {
    only: { type: "string" },
    node: { type: "string", multiple: true, default: [process.execPath] },
    runs: { type: "string", default: "3" },
    polluted: { type: "boolean" },
    help: { type: "boolean" },
  },
});
if (values.help) {
  console.log(USAGE);
  process.exit(0);
}

const classPath = javaClassPath();
onOneCore("java", ["-cp", classPath, "Peers", "gen", "data"]);
const pathOf = (name: string): string => join(import.meta.dirname, "peers", `${name}.mjs`);
const CODECS = {
  kwire: pathOf("kwire"),
  limit: pathOf("limit"),
  kafkajs: pathOf("kafkajs"),
  platformatic: pathOf("platformatic"),
};

/** The CPU time of one operation in ns, for each run. */
type Times = Record<keyof typeof CODECS, number[]>;

const workloads = new Map<string, string[]>();
for (const path of Object.values(CODECS)) workloads.set(path, await workloadsOf(path));

console.log("Times as fast, by CPU time: median (lowest-highest) of the runs. The limit is bench/peers/limit.mjs.\n");
printRow(
  "workload",
  "Node",
  "kwire",
  "goal",
  "kwire : Java",
  "limit : Java",
  "kwire : kafkajs",
  "kwire : platformatic",
);
for (const key of workloads.get(CODECS.kwire)!)
  if (values.only === undefined ? GOALS[key] : new RegExp(values.only).test(key)) compare(key);

/** The codecs take turns, so that each ratio is of times that were measured within seconds. */
function compare(key: string): void {
  const java: number[] = [];
  const rows = new Map<string, Times>(
    values.node.map((node) => [node, { kwire: [], limit: [], kafkajs: [], platformatic: [] }]),
  );
  for (let run = 0; run < Number(values.runs); run++) {
    java.push(timeJava(key));
    for (const [name, path] of Object.entries(CODECS))
      for (const [node, times] of rows)
        if (workloads.get(path)!.includes(key)) times[name as keyof Times].push(timeCodec(node, path, key));
  }
  for (const [node, { kwire, limit, kafkajs, platformatic }] of rows) {
    const ratios = [ratio(java, kwire), ratio(java, limit), ratio(kafkajs, kwire), ratio(platformatic, kwire)];
    printRow(key, onOneCore(node, ["--version"]).trim(), duration(median(kwire)), String(GOALS[key] ?? "–"), ...ratios);
  }
}

/** Lists what a codec can do, such as `metadata-v12/decode`. */
async function workloadsOf(path: string): Promise<string[]> {
  return Object.entries<Record<string, unknown>>((await import(path)).workloads).flatMap(([id, workload]) =>
    ["decode", "encode"].filter((operation) => workload[operation]).map((operation) => `${id}/${operation}`),
  );
}

function timeCodec(node: string, path: string, key: string): number {
  const child = [pathOf("measure"), path, key, ...(values.polluted ? ["--pollute"] : [])];
  return JSON.parse(onOneCore(node, ["--expose-gc", "--single-threaded-gc", ...child])).avg;
}

/** Returns NaN if Java doesn't have the workload. Like the codecs, Java gets a process for each. */
function timeJava(key: string): number {
  const options = ["-XX:+UseSerialGC", "-Xms1g", "-Xmx1g", "-Dwarm=2", "-Druns=3", "-Drun=0.3", "-cp", classPath];
  onOneCore("java", [...options, "Peers", "bench", "data", "java.json", `^${key}$`]);
  return JSON.parse(readFileSync(join(work, "java.json"), "utf8"))[key]?.median ?? Number.NaN;
}

function onOneCore(command: string, args: string[]): string {
  const options = { cwd: work, encoding: "utf8", stdio: "pipe" } as const;
  if (process.platform !== "linux") return execFileSync(command, args, options);
  return execFileSync("taskset", ["-c", process.env.CORE ?? "1", command, ...args], options);
}

function ratio(theirs: number[], ours: number[]): string {
  if (!theirs[0] || !ours[0]) return "–";
  const ratios = ours.map((time, run) => theirs[run]! / time).sort((a, b) => a - b);
  const text = (value: number): string => value.toFixed(value < 2 ? 2 : 1);
  return `${text(median(ratios))} (${text(ratios[0]!)}-${text(ratios.at(-1)!)})`;
}

function median(numbers: number[]): number {
  return numbers.toSorted((a, b) => a - b)[numbers.length >> 1]!;
}

function duration(ns: number): string {
  return ns < 1e3 ? `${ns.toFixed(0)} ns` : ns < 1e6 ? `${(ns / 1e3).toFixed(1)} µs` : `${(ns / 1e6).toFixed(2)} ms`;
}

function printRow(first: string, ...cells: string[]): void {
  console.log(first.padEnd(26) + cells.map((cell, i) => cell.padStart(i < 3 ? 10 : 22)).join(""));
}
