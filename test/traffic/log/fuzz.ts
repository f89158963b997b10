import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { KwireError } from "../../../src/core/error/index.ts";
import { readLog } from "../../../src/public/traffic.ts";
import { kwire } from "../../cli/run.ts";
import { damaged, randomOf } from "../../random.ts";
import { damage, ENDINGS, filesOf, LOGS, writeCase } from "./damage.ts";

const OPTIONS = [
  "",
  "--deep",
  "--records",
  "--ndjson --records",
  "--parquet",
  "--tree 4",
  "--offset 3-9",
  "--key key-3 --since 12:00",
];

/**
 * Damages a file several times, and reads it in one of the command's ways and with the library.
 * @returns what went wrong: a crash, output that isn't JSON, or control characters
 */
export async function fuzzOnce(seed: number): Promise<string | undefined> {
  const random = randomOf(Math.imul(seed, 0x9e3779b1) ^ (seed << 1));
  const pick = <T>(list: readonly T[]): T => list[Math.floor(random() * list.length)]!;
  const name = pick(filesOf(random() < 0.6 ? pick([".log", ".log", ".checkpoint"]) : pick(ENDINGS)));
  let bytes: Buffer = readFileSync(join(LOGS, name));
  for (let rounds = pick([1, 1, 2, 4, 12]); rounds > 0; rounds--)
    bytes = random() < 0.85 ? damage(name, bytes, random).bytes : Buffer.from(damaged(Uint8Array.from(bytes), random));
  const folder = mkdtempSync(join(tmpdir(), "kwire-fuzz-"));
  const options = pick(OPTIONS);
  const args = ["log", join(folder, pick(["", name])), ...options.split(" ").filter(Boolean)];
  if (options === "--parquet") args.push(join(folder, "tables"));
  try {
    writeCase(folder, name, bytes);
    const { code, stdout, stderr } = await kwire(args);
    if (code !== 0 && code !== 1) throw new Error(stderr);
    if (/[^\P{Cc}\t\n]/u.test((options.includes("ndjson") ? "" : stdout) + stderr))
      throw new Error("control characters");
    if (options.includes("ndjson")) for (const line of stdout.split("\n")) if (line) JSON.parse(line);
    if (name.endsWith(".log"))
      for await (const batch of readLog(bytes)) if (!batch.problems.includes("wrong-crc")) batch.records();
  } catch (error) {
    if (!(error instanceof KwireError)) return `seed ${seed}, ${name} ${options}: ${(error as Error).stack}`;
  } finally {
    rmSync(folder, { recursive: true });
  }
  return undefined;
}
