// `node bench/explain-log.ts [--pairs N] [--against COMMAND]`: the CPU time and the memory of `kwire explain` for logs of 100 MB, next to reading
// their lines in Node. The logs repeat the recorded failures, so most lines are errors. Others show the memory
// for other languages and ways to save a log. Build the package first.
// With --against, the path of another build's kwire.cjs, it compares with that build instead.

import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";
import { listFolder } from "../src/live/folders/index.ts";
import { cpuTime } from "./cpu-time.ts";

const { values } = parseArgs({ options: { pairs: { type: "string", default: "5" }, against: { type: "string" } } });
const COMMAND = fileURLToPath(new URL("../dist/bin/kwire.cjs", import.meta.url));
const RECORDED = fileURLToPath(new URL("../test/troubleshoot/error-texts/logs/", import.meta.url));
const SIZE = 100_000_000;
const TIME = "2026-03-01T10:00:02+0000";
const CHINESE = "2026-03-01 10:00:01,200 信息 [主线程] 订单处理完成，库存已更新，正在等待下一批消息\n";
const FAILURE = "2026-03-01 10:00:02,200 ERROR org.apache.kafka.common.errors.ProducerFencedException\n";
const READ_LINES = `let count = 0;
  const lines = require("node:readline").createInterface({ input: require("node:fs").createReadStream(process.argv[1]) });
  (async () => { for await (const line of lines) count += line.length; })();`;
const PRINT_MEMORY = 'data:text/javascript,process.on("exit",()=>console.error(process.resourceUsage().maxRSS))';

const folder = mkdtempSync(join(tmpdir(), "kwire-log-"));
try {
  const all = recorded(...listFolder(RECORDED));
  measure("all programs", filled(all));
  for (const name of ["broker", "java", "librdkafka", "kafkajs"]) measure(name, filled(recorded(`${name}.txt`)));
  // kwire remembers lines that differ only in numbers. Here it can't.
  let count = 0;
  measure(
    "a new word in every line",
    filled(all)
      .replace(/\n/g, () => ` id${count++}\n`)
      .slice(0, SIZE),
  );

  const java = recorded("java.txt");
  const lines = java.split("\n");
  measure("Chinese", filled(CHINESE.repeat(1_000) + FAILURE));
  measure("debug lines with base64", filled(Array.from({ length: 20_000 }, debugLine).join("") + FAILURE));
  measure("java, with a prefix", filled(lines.map((line) => `${TIME} node1 java[812]: ${line}\n`).join("")));
  const records = lines.map((message) => `${JSON.stringify({ time: TIME, message })},`).join("");
  measure("java, as a JSON array on one line", `[${filled(records).slice(0, -1)}]`);
  measure("java, in gzip", filled(java), gzipSync);
} finally {
  rmSync(folder, { recursive: true });
}

function recorded(...names: string[]): string {
  return names.map((name) => readFileSync(RECORDED + name, "utf8").replace(/^=== .*\n/gm, "")).join("");
}

/** Repeats a text until it has the size of a log. */
function filled(text: string): string {
  return text.repeat(Math.round(SIZE / Buffer.byteLength(text)));
}

function debugLine(_: unknown, index: number): string {
  const value = createHash("shake128", { outputLength: 900 }).update(String(index)).digest("base64");
  return `2026-03-01 10:00:01,200 DEBUG ${value}\n`;
}

/** @param pack how the log is saved for kwire. Node reads the plain one */
function measure(title: string, log: string, pack?: (log: string) => Uint8Array): void {
  const plain = join(folder, "failures.log");
  const file = pack ? `${plain}.gz` : plain;
  writeFileSync(plain, log);
  if (pack) writeFileSync(file, pack(log));
  const other = values.against ? [values.against, "explain", file] : ["-e", READ_LINES, plain];
  const ratios: number[] = [];
  let mostKb = 0;
  for (let pair = 0; pair < Number(values.pairs); pair++) {
    const baseline = cpuTime([process.execPath, ...other]);
    const explaining = cpuTime([process.execPath, "--import", PRINT_MEMORY, COMMAND, "explain", file]);
    ratios.push(explaining.seconds / baseline.seconds);
    mostKb = Math.max(mostKb, Number(explaining.stderr));
  }
  const [lowest, median, highest] = [0, ratios.length >> 1, -1].map((at) =>
    ratios
      .toSorted((a, b) => a - b)
      .at(at)!
      .toFixed(2),
  );
  console.log(
    `${title}: ${median} × ${values.against ? "the other build" : "reading its lines"} (${lowest} to ${highest}), ${Math.round(mostKb * 1.024e-3)} MB`,
  );
}
