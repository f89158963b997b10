import { InvalidArgumentError, Option } from "commander";
import { collect } from "../arguments.ts";

/** Returns `--key` and `--contains`, which choose the same records in every command. */
export function searchOptions(): Option[] {
  return [
    new Option("--key <text>", "only records with this key: a text, a number, or 0x and hex").argParser(collect),
    new Option("--contains <text>", "only records with this text in their key, value or headers").argParser(
      collectText,
    ),
  ];
}

function collectText(text: string, earlier: string[] = []): string[] {
  if (text === "") throw new InvalidArgumentError("--contains needs a text. To list all records, use --records");
  return collect(text, earlier);
}
