import { execFile } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { CLIENT_ENV } from "../clients.ts";
import type { Truth } from "./truth.ts";

const KWIRE = join(import.meta.dirname, "../../../../../dist/bin/kwire.cjs");
const TIMEOUT_MS = 150_000;

/** The part of the file of `--report` that the tests check. */
interface Report {
  verdict: "passed" | "failed" | "unknown" | "untested";
  basis: "log" | "wire";
  reasons: string[];
  records: Record<keyof Truth, number>;
  faults: { rule: string; hits: number }[];
}

interface Ended {
  exitCode: number;
  stdout: string;
  stderr: string;
}

/** What the tap says about a program. */
export interface TapRun extends Ended {
  report: Report;
  /** The path of the tap's recording. */
  recording: string;
}

type LineListener = (line: string) => void;

/** Runs the built command. `onLine` gets each line of its standard output. */
export function kwire(args: string[], onLine?: LineListener): Promise<Ended> {
  const options = { env: CLIENT_ENV, timeout: TIMEOUT_MS, maxBuffer: Infinity };
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [KWIRE, ...args], options, (_, stdout, stderr) =>
      resolve({ exitCode: child.exitCode ?? -1, stdout, stderr }),
    );
    if (onLine) createInterface({ input: child.stdout! }).on("line", onLine);
  });
}

/** Runs a program through `kwire tap`, and saves the output, report and recording in a folder. */
export async function runTap(
  folder: string,
  flags: string[],
  program: string[],
  onLine?: LineListener,
): Promise<TapRun> {
  const [reportFile, recording] = [join(folder, "report.json"), join(folder, "tap.pcapng")];
  mkdirSync(folder, { recursive: true });
  const usual = ["--listen", "127.0.0.1:0", "--quiet", "--report", reportFile, "--write", recording];
  const ended = await kwire(["tap", ...usual, ...flags, "--", ...program], onLine);
  writeFileSync(join(folder, "output.txt"), ended.stdout + ended.stderr);
  const report = existsSync(reportFile) && readFileSync(reportFile, "utf8");
  if (!report) throw new Error(`the tap wrote no report, exit code ${ended.exitCode}\n${ended.stderr.slice(-1000)}`);
  return { ...ended, report: JSON.parse(report), recording };
}
