import { RootCommand, ShellCompDirective, type Command as TabCommand } from "@bomb.sh/tab";
import type { Argument, Command, Option } from "commander";
import { printedLines } from "./printed-lines.ts";
import { takesFiles, type ValuePlace, valuesAt } from "./values.ts";

/**
 * Lists what the last word can become, for the scripts: a line for each value, with its description after a tab. The
 * last line says whether the shell should offer files.
 * @param words the command line up to the cursor, without `kwire`
 */
export async function candidatesFor(program: Command, words: readonly string[]): Promise<string> {
  // A program follows the dashes.
  if (words.slice(0, -1).includes("--")) return `:${ShellCompDirective.ShellCompDirectiveDefault}\n`;
  const root = new RootCommand();
  root.optionLookupMode = "local";
  let place: ValuePlace | undefined;
  describe(root, root, program, (found) => {
    place = found;
  });
  const names = printedLines(() => root.parse([...words])).slice(0, -1);
  const typed = (words.at(-1) ?? "").replace(/^--[\w-]+=/, "");
  const values = place ? await valuesAt(place, typed, words.at(-2)) : [];
  const lines = [...names, ...values.filter((value) => value.startsWith(typed))];
  const offersFiles = lines.length === 0 && place !== undefined && takesFiles(place);
  const { ShellCompDirectiveDefault: files, ShellCompDirectiveNoFileComp: noFiles } = ShellCompDirective;
  return `${[...lines, `:${offersFiles ? files : noFiles}`].join("\n")}\n`;
}

/** Tells the library the options, arguments and sub-commands of a command. `onPlace` gets the one at the cursor. */
function describe(root: RootCommand, target: TabCommand, command: Command, onPlace: (place: ValuePlace) => void): void {
  const help = command.createHelp();
  const handlerOf =
    (of: Argument | Option, name: string): (() => void) =>
    () =>
      onPlace({ command, name, choices: of.argChoices });
  for (const option of help.visibleOptions(command)) {
    const { long, short, flags, description } = option;
    const required = option.required || long === "--print-adapter";
    const placeholder = flags.slice(flags.indexOf("<") + 1, -1);
    // An option can have two long names.
    for (const flag of [long, short].filter((flag) => flag?.startsWith("--")))
      target.option(flag!.slice(2), description, required ? handlerOf(option, `${long} ${placeholder}`) : undefined);
  }
  for (const argument of command.registeredArguments)
    target.argument(argument.name(), handlerOf(argument, argument.name()), argument.variadic);
  for (const child of help.visibleCommands(command))
    describe(root, root.command(`${target.value} ${child.name()}`.trim(), child.description()), child, onPlace);
}
