// `npm run bench -- encoder-speed RELEASE [truncated]`: times `kwire explain` on frames of 1 MB: a wrong one against a valid
// one, and the valid one against the built checkout RELEASE. Build the package first.
//
// With `truncated`, it compares the CPU time of the library's `explain` for a truncated Metadata response. That needs no build.
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { readRecordings } from "../scripts/record/exchanges/recordings.ts";
import type * as Library from "../src/public/index.ts";
import { writeProduceResponse } from "../test/inspect/recognize/wrong-encoders.ts";
import { cpuTime } from "./cpu-time.ts";

const PAIRS = 7;
const PRINT_MEMORY = "data:text/javascript,process.on('exit',()=>console.error(process.resourceUsage().maxRSS))";

/** The shares of a frame that are left. */
const CUTS = [0.1, 0.3, 0.5, 0.7, 0.9];

type Run = [checkout: string, file: string];

const [release, part] = process.argv.slice(2);
if (release === undefined) throw new Error("Usage: npm run bench -- encoder-speed RELEASE [truncated]");
using folder = mkdtempDisposableSync(join(tmpdir(), "kwire-speed-"));
if (part === "truncated") await compareTruncated(release);
else compareLarge(release);

function compareLarge(checkout: string): void {
  writeFileSync(
    join(folder.path, "small"),
    writeProduceResponse(2, () => "ffff"),
  );
  writeFileSync(
    join(folder.path, "valid"),
    writeProduceResponse(28_000, () => "ffff"),
  );
  const wrong = writeProduceResponse(29_650, () => "", true);
  writeFileSync(join(folder.path, "wrong"), wrong);
  writeFileSync(join(folder.path, "unsized"), wrong.subarray(4));

  compare("wrong against valid", [".", "wrong"], [".", "valid"]);
  compare("wrong without its size against valid", [".", "unsized"], [".", "valid"]);
  compare("valid against the release", [".", "valid"], [checkout, "valid"]);
  compare("small and valid against the release", [".", "small"], [checkout, "small"]);
}

/** Both checkouts run in this process, because starting the command takes longer than the answer. */
async function compareTruncated(checkout: string): Promise<void> {
  const [timeOwn, timeRelease] = [await loadTimer("."), await loadTimer(checkout)];
  const recording = readRecordings().find(({ api, version }) => api === "Metadata" && version === 12)!;
  const frame = Buffer.from(recording.response, "hex");
  for (const share of CUTS) {
    const bytes = frame.subarray(0, Math.floor(share * frame.length));
    // The first pair only warms up.
    const [, ...ratios] = Array.from({ length: PAIRS + 1 }, () => timeOwn(bytes) / timeRelease(bytes));
    console.log(`${bytes.length} of ${frame.length} bytes, CPU time against the release: ${describeRatios(ratios)}`);
  }
}

/** Returns a function that measures the CPU time for a truncated Metadata v12 response. */
async function loadTimer(checkout: string): Promise<(bytes: Uint8Array) => number> {
  const library: typeof Library = await import(pathToFileURL(resolve(checkout, "src/public/index.ts")).href);
  const catalog = library.defaultCatalog();
  const as = { name: "Metadata", version: 12, direction: "response" } as const;
  return (bytes) => {
    const before = process.cpuUsage();
    const { verdicts } = library.explain(catalog, bytes, { as });
    const { user, system } = process.cpuUsage(before);
    if (!verdicts[0]!.faults[0]?.startsWith("Truncated")) throw new Error(`${checkout} misses the truncation`);
    return user + system;
  };
}

function describeRatios(ratios: readonly number[]): string {
  const sorted = ratios.toSorted((a, b) => a - b);
  const [lowest, median, highest] = [0, PAIRS >> 1, PAIRS - 1].map((index) => sorted[index]!.toFixed(2));
  return `${median} times as long (${lowest} to ${highest})`;
}

/** Without the tree, because only the valid frame has a large one to print. */
function measure([checkout, file]: Run): ReturnType<typeof cpuTime> {
  const command = [process.execPath, "--import", PRINT_MEMORY, join(checkout, "dist/bin/kwire.cjs")];
  return cpuTime([...command, "explain", "--no-tree", "--as", "Produce 8 response", join(folder.path, file)]);
}

function compare(title: string, run: Run, other: Run): void {
  const pairs = Array.from({ length: PAIRS }, () => [measure(run), measure(other)] as const);
  const ratios = pairs.map(([first, second]) => first.elapsed / second.elapsed);
  const megabytes = Math.round(Math.max(...pairs.map(([{ stderr }]) => Number(stderr))) / 1024);
  console.log(`${title}: ${describeRatios(ratios)}, in at most ${megabytes} MB`);
}
