import { Readable } from "node:stream";
import type { Command } from "commander";
import { Terminal } from "../../src/cli/io/terminal.ts";
import { createProgram } from "../../src/cli/program.ts";

/** Lists each command and its flags, also those that the help hides: `flag kwire log: --key <text>`. */
export async function listFlags(): Promise<string[]> {
  const { stdout, stderr } = process;
  const terminal = new Terminal({ stdin: Readable.from([]), stdout, stderr, colours: false });
  return listCommand(await createProgram(terminal, undefined), "kwire");
}

function listCommand(command: Command, path: string): string[] {
  const flags = command.options.map((option) => `flag ${path}: ${option.flags}`);
  const children = command.commands.flatMap((child) => listCommand(child, `${path} ${child.name()}`));
  return [`command ${path}`, ...flags, ...children];
}
