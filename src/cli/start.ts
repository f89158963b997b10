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
    if (error.code === "EPIPE") return endIfListing(process, terminal);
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

/** Nobody reads the output any more, as after `| head`. Only a listing ends here: other runs finish without it. */
function endIfListing(process: NodeJS.Process, terminal: Terminal): void {
  const { listing, exitCode } = terminal;
  if (!listing) return;
  if (exitCode === 0 && !listing.hasFoundError()) process.exit(0);
  terminal.note("The output was closed after kwire had found an error. Read all of it to see why.");
  process.exit(exitCode || BAD_INPUT);
}

function mayBeTerminal(file: number): boolean {
  return fstatSync(file).isCharacterDevice();
}
