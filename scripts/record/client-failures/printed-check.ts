import { execFile } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { split } from "shlex";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { CLIENT_FILE } from "../../../src/troubleshoot/situations/index.ts";
import { ROOT } from "../../lib/repository.mjs";
import type { Job } from "./job.ts";

/** What came of the check that `explain` prints for a client's log. */
export interface CheckResult {
  outcome: "named" | "not named" | "no check" | "no log";
  command?: string;
  /** Whether the reader has to fill in a topic or a group. */
  hasPlaceholder?: boolean;
  /** The first problem that `diagnose` reported, or its error. */
  said?: string;
}

/**
 * Runs the first step of the answer to a log, as its reader would: with the client's settings in a file.
 * @param named what the first problem must match, as `ID: summary details`
 */
export async function runPrintedCheck(log: string, job: Job, named: RegExp, directory: string): Promise<CheckResult> {
  if (log.trim() === "") return { outcome: "no log" };
  const { situation, lead } = explain(defaultCatalog(), log).verdicts[0]!;
  const step = (situation ?? lead)?.steps[0];
  const command = step?.isCheck ? step.code[0] : undefined;
  if (command === undefined) return { outcome: "no check" };

  const folder = mkdtempSync(join(directory, "check-"));
  writeFileSync(join(folder, CLIENT_FILE), settingsOf(job, directory).join("\n"));
  const placeholders: Record<string, string> = { TOPIC: job.topic, GROUP: job.group };
  const words = split(command).slice(1);
  const said = await firstProblem(
    words.map((word) => placeholders[word] ?? word),
    folder,
  );
  const hasPlaceholder = words.some((word) => word in placeholders);
  return { outcome: named.test(said) ? "named" : "not named", command, hasPlaceholder, said };
}

/** Prints how many results have each outcome. */
export function printCounts(results: readonly CheckResult[]): void {
  for (const [outcome, own] of Map.groupBy(results, (result) => result.outcome))
    console.log(`${outcome}: ${own.length} of ${results.length}`);
  console.log(`with a topic or a group to fill in: ${results.filter(({ hasPlaceholder }) => hasPlaceholder).length}`);
}

/** The job's settings in kcat's format. */
function settingsOf({ bootstrap, tls, caFile, sasl, action, transactionalId }: Job, directory: string): string[] {
  const protocol = `${sasl ? "SASL_" : ""}${tls ? "SSL" : "PLAINTEXT"}`;
  return [
    `bootstrap.servers=${bootstrap}`,
    `security.protocol=${protocol}`,
    ...(caFile ? [`ssl.ca.location=${resolve(directory, caFile)}`] : []),
    ...(sasl
      ? [`sasl.mechanism=${sasl.mechanism}`, `sasl.username=${sasl.username}`, `sasl.password=${sasl.password}`]
      : []),
    ...(action === "transact" ? [`transactional.id=${transactionalId}`] : []),
  ];
}

function firstProblem(args: readonly string[], cwd: string): Promise<string> {
  return new Promise((done) => {
    execFile(process.execPath, [join(ROOT, "src/cli/main.ts"), ...args, "--json"], { cwd }, (_, stdout, stderr) => {
      const findings: { id: string; severity: string; summary: string; details: string[] }[] = stdout
        ? JSON.parse(stdout).findings
        : [];
      const problem = findings.find(({ severity }) => severity === "problem");
      done(problem ? `${problem.id}: ${problem.summary} ${problem.details.join(" ")}` : stderr.trim() || "no problem");
    });
  });
}
