import type { ChildProcess } from "node:child_process";
import { startProgress } from "./progress.ts";
import { run } from "./run.ts";

/** A program to run as a step, and its options. */
export interface StepCommand {
  command: string;
  args: readonly string[];
  cwd?: string;
  env?: Record<string, string>;
  /** Returns a summary of the output so far: `210 pages`. */
  progress?: (output: string) => string;
  onStart?: ((child: ChildProcess) => void) | undefined;
}

/**
 * Runs a step and prints a line with its duration. The program's output is only shown if it fails; otherwise, only
 * warnings are.
 * @returns whether it succeeded
 */
export async function runStep(
  title: string,
  { command, args, cwd, env, progress, onStart }: StepCommand,
): Promise<boolean> {
  let soFar = "";
  const finish = startProgress(title, () => progress?.(soFar) ?? "");
  const { code, output } = await run(command, args, {
    capture: true,
    onStart,
    onOutput: (text: string) => {
      soFar += text;
    },
    ...(cwd === undefined ? {} : { cwd }),
    ...(env === undefined ? {} : { env }),
  });
  const seconds = finish();
  const shown = code === 0 ? warningsOf(output) : output.trimEnd();
  if (shown !== "") console.log(shown);
  const detail = progress?.(output);
  console.log(`${code === 0 ? "✓" : "✗"} ${title}  ${seconds}${detail ? `, ${detail}` : ""}`);
  if (code !== 0) console.log(`  ${command} ${args.join(" ")} ended with exit code ${code}`);
  return code === 0;
}

function warningsOf(output: string): string {
  const warnings = output.split("\n").filter((line) => /\bwarn(ing)?\b/i.test(line));
  return warnings.map((line) => `  ${line.trim()}`).join("\n");
}
