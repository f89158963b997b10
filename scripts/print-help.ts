// Prints the help of every command as JSON, for the site's pages on commands.
import type { CommandHelp } from "../site/src/manual/help-markdown.ts";
import type { KwireCommand } from "../src/cli/help.ts";
import { Terminal } from "../src/cli/io/terminal.ts";
import { createProgram } from "../src/cli/program.ts";

const { stdin, stdout, stderr } = process;
const program = await createProgram(new Terminal({ stdin, stdout, stderr, colours: false }), undefined);
console.log(JSON.stringify(readHelp(program, [])));

function readHelp(command: KwireCommand, path: string[]): CommandHelp {
  command.hasFullHelp = true;
  const help = command.createHelp();
  return {
    path,
    group: command.helpGroup(),
    description: command.description(),
    usage: help.commandUsage(command),
    parameters: [
      ...help.visibleArguments(command).map((argument) => ({
        group: "Arguments:",
        term: help.argumentTerm(argument),
        description: help.argumentDescription(argument),
      })),
      ...help
        .visibleOptions(command)
        .filter((option) => command.options.includes(option))
        .map((option) => ({
          group: option.helpGroupHeading ?? "Options:",
          term: help.optionTerm(option),
          description: help.optionDescription(option),
        })),
    ],
    text: command.listParagraphs().join("\n\n"),
    commands: help
      .visibleCommands(command)
      .filter((child) => command.commands.includes(child))
      .map((child) => readHelp(child as KwireCommand, [...path, child.name()])),
  };
}
