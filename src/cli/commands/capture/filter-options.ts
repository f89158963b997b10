import { type Command, InvalidArgumentError } from "commander";
import { collect } from "../arguments.ts";

/** Adds an option for each property of a `Filter`. */
export function addFilterOptions(command: Command): Command {
  return command
    .option("--api <name>", "only this API: its name or key", collect)
    .option("--client-id <id>", "only this client ID", collect)
    .option("--topic <name>", "only this topic", collect)
    .option("--group <id>", "only exchanges that name this group", collect)
    .option("--address <address>", "only this client or broker: IP, IP:PORT or :PORT", collect)
    .option("--since <time>", "only from this time on, in UTC: 14:05:30, or with a date")
    .option("--until <time>", "only before this time")
    .option("--errors", "only exchanges that failed")
    .option("--slow <ms>", "only exchanges that took at least this long", parseNumber);
}

/** Reads an argument that must be 0 or more. */
export function parseNumber(text: string): number {
  const number = Number(text);
  if (text.trim() === "" || !(number >= 0)) throw new InvalidArgumentError("expected a number");
  return number;
}
