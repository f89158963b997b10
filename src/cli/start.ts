import { fstatSync } from "node:fs";
import { blockingOutput } from "./io/blocking-output.ts";
import { BAD_INPUT } from "./io/report.ts";
import { Terminal } from "./io/terminal.ts";
import { run } from "./run.ts";

/** Runs the command that a process was started for, and sets its exit code. */
export async function start(process: NodeJS.Process): Promise<void> {
  const { argv, env } = process;
  const stderr = mayBeTerminal(2) ? process.stderr : blockingOutput(2, () => {});
  const onError = (error: NodeJS.ErrnoException): void => {
    if (error.code === "EPIPE") {
      // Nobody reads the rest, as with `| head`. Only a listing can do without finishing.
      const exitCode = terminal.endListing();
      if (exitCode !== undefined) process.exit(exitCode);
      return;
    }
    stderr.write(`cannot write to standard output: ${error.message}\n`);
    process.exit(BAD_INPUT);
  };
  const stdout = mayBeTerminal(1) ? process.stdout.on("error", onError) : blockingOutput(1, onError);
  const terminal = new Terminal({
    // Node opens standard input as soon as this is used.
    get stdin() {
      return process.stdin;
    },
    stdout,
    stderr,
    colours: env.NO_COLOR === undefined && env.TERM !== "dumb",
  });
  process.exitCode = await run(argv.slice(2), terminal);
}

function mayBeTerminal(file: number): boolean {
  return fstatSync(file).isCharacterDevice();
}
