import { spawn } from "node:child_process";
import { createInterface } from "node:readline";

/** Gets the output of a running program. */
export interface ProgramListener {
  onLine(line: string): void;
  onErrors(text: string): void;
  onEnd(): void;
}

/** Starts a program with its standard input. Returns a function that ends it. */
export type Launch = (command: readonly string[], input: string, listener: ProgramListener) => () => void;

/** Starts a program as a process of its own. */
export const launchProcess: Launch = ([program, ...args], input, { onLine, onErrors, onEnd }) => {
  const child = spawn(program!, args).on("close", onEnd);
  child.stderr.setEncoding("utf8").on("data", onErrors);
  child.stdin.on("error", () => {}).end(input);
  createInterface(child.stdout).on("line", onLine);
  return () => void child.kill("SIGKILL");
};
