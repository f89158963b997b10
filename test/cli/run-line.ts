import { split } from "shlex";
import { runPipeline } from "./pipeline.ts";
import { kwire, type Run } from "./run.ts";

/** Runs a shell pipeline whose last command is `kwire`. Only that command may fail. */
export async function runLine(line: string): Promise<Run> {
  const commands = line.split(" | ");
  const [, ...args] = split(commands.pop()!);
  const input = commands.length > 0 ? await runPipeline(commands.join(" | ")) : "";
  return kwire(args, input);
}

/** Formats a run for a golden file: the line, its standard output and its exit code. */
export function formatTranscript(line: string, { stdout, code }: Run): string {
  return `$ ${line}\n${stdout}exit code ${code}\n`;
}
