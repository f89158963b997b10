import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TapReport } from "../../../src/public/live.ts";
import { MAIN } from "../../built.ts";
import { startExample } from "../../live/client/brokers.ts";

/** Node's arguments for a program that sends one record until a broker confirms it. */
export const PRODUCER: readonly string[] = [join(import.meta.dirname, "producer.ts")];

/** Runs a Node program with `kwire tap` in front of a new example broker. Returns the exit code and the file of `--report`. */
export async function runBehindTap(
  flags: readonly string[],
  program: readonly string[],
): Promise<{ code: number; report: TapReport }> {
  using folder = mkdtempDisposableSync(join(tmpdir(), "kwire-report-"));
  using broker = await startExample();
  const file = join(folder.path, "report.json");
  const tapArgs = ["tap", "--to", broker.to, "--quiet", "--seed", "7", "--report", file, ...flags];
  const tap = spawn(process.execPath, [MAIN, ...tapArgs, "--", process.execPath, ...program], { stdio: "ignore" });
  const [code] = await once(tap, "exit");
  return { code, report: JSON.parse(readFileSync(file, "utf8")) };
}
