import { type Command, InvalidArgumentError } from "commander";
import { FILTERS, parseDuration } from "../../../traffic/analysis/index.ts";
import { collect } from "../arguments.ts";

/** Adds an option for each filter. */
export function addFilterOptions(command: Command): Command {
  for (const kind of FILTERS) {
    const flags = kind.form === "switch" ? `--${kind.word}` : `--${kind.word} <${kind.placeholder}>`;
    if (kind.form === "list") command.option(flags, kind.help, collect);
    else if (kind.form === "duration") command.option(flags, kind.help, parseMilliseconds);
    else command.option(flags, kind.help);
  }
  return command;
}

function parseMilliseconds(text: string): number {
  const ms = parseDuration(text);
  if (ms === undefined) throw new InvalidArgumentError("expected a number of milliseconds, or a time such as 2s");
  return ms;
}
