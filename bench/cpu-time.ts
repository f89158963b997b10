import { spawnSync } from "node:child_process";

/**
 * Runs a program and measures its CPU time and how long it takes. Bash's `time` has milliseconds.
 * @param output where its output goes, in Bash's syntax
 * @param exitCodes the exit codes to accept. 3 means that a check has found something
 * @throws Error if the program fails
 */
export function cpuTime(
  command: readonly string[],
  input = "",
  output = ">/dev/null",
  exitCodes: readonly number[] = [0, 3],
): { seconds: number; elapsed: number; stdout: string; stderr: string } {
  const script = `set -o pipefail; TIMEFORMAT="%U %S %R"; { time "$@"; } ${output}`;
  const { status, stdout, stderr } = spawnSync("bash", ["-c", script, "bash", ...command], { input, encoding: "utf8" });
  if (!exitCodes.includes(status!)) throw new Error(`${command.join(" ")} failed:\n${stderr}`);
  const lines = stderr.trim().split("\n");
  const [user, system, elapsed] = lines.pop()!.split(" ");
  return { seconds: Number(user) + Number(system), elapsed: Number(elapsed), stdout, stderr: lines.join("\n") };
}
