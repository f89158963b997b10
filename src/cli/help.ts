// The layout of every help: the examples come first, and what a newcomer doesn't need is behind `--all`.
import { type AddHelpTextContext, Command, type HelpContext, type Option } from "commander";
import { wrapHelp } from "./io/wrap-help.ts";

/** The commands that only `kwire help --all` lists. */
export const RARE_COMMANDS_GROUP = "Other commands:";
/** The flags for TLS and logins. Only `kwire help COMMAND --all` lists them all. */
export const CONNECTION_GROUP = "Connection:";
const COMMON_CONNECTION_FLAGS = ["--config", "--timeout"];
const CONNECTION_HINT = "For TLS, logins and more connection flags, see kwire help send --all.";
const EXAMPLES_HEADING = /^Examples?:\n/;

type WriteText = (context: AddHelpTextContext) => string;

/** A command whose added text is a part of its help, so that the examples can come before the options. */
export class KwireCommand extends Command {
  /** Whether the help leaves nothing out. */
  hasFullHelp = false;
  #addedText: WriteText = () => "";

  override createCommand(name?: string): KwireCommand {
    return new KwireCommand(name);
  }

  override addHelpText(_position: "after", text: string | WriteText): this {
    this.#addedText = typeof text === "string" ? () => text : text;
    return this;
  }

  /** Returns the paragraphs of details and examples, without wrapping them. */
  listParagraphs(): string[] {
    const hasConnection = this.options.some(isRareOption);
    const hint = hasConnection && !this.hasFullHelp ? CONNECTION_HINT : "";
    const addedText = this.#addedText({ error: false, command: this });
    return [hint, ...addedText.trim().split("\n\n")].filter(Boolean);
  }

  override helpInformation(context?: HelpContext): string {
    const width = this.configureOutput().getOutHelpWidth!();
    const paragraphs = this.listParagraphs().map((paragraph) => (width > 0 ? wrapHelp(paragraph, width) : paragraph));
    const examples = paragraphs.filter((paragraph) => EXAMPLES_HEADING.test(paragraph));
    const details = paragraphs.filter((paragraph) => !EXAMPLES_HEADING.test(paragraph));
    const [usage, description, ...lists] = this.#formatLists(context).trimEnd().split("\n\n");
    // The program's commands are what its reader came for.
    const body = this.parent ? [...examples, ...lists] : [...lists, ...examples];
    return `${[usage, description, ...body, ...details].join("\n\n")}\n`;
  }

  /** Only this helper hides anything, because completion and the site need all commands and options. */
  #formatLists(context: HelpContext | undefined): string {
    const helper = this.createHelp();
    helper.prepareContext({ ...context, helpWidth: this.configureOutput().getOutHelpWidth!() || 80 });
    if (this.hasFullHelp) return helper.formatHelp(this, helper);
    const options = helper.visibleOptions(this).filter((option) => this.parent && !isRareOption(option));
    const commands = helper.visibleCommands(this).filter((command) => this.parent || !isRareCommand(command));
    helper.visibleOptions = () => options;
    helper.visibleCommands = () => commands;
    return helper.formatHelp(this, helper);
  }
}

/** Returns the innermost command that arguments call, or the program itself. */
export function findCommand(parent: Command, [name, ...rest]: readonly string[]): Command {
  const child = parent.commands.find((command) => command.name() === name);
  return child ? findCommand(child, rest) : parent;
}

function isRareCommand(command: Command): boolean {
  return command.helpGroup() === RARE_COMMANDS_GROUP || command.name() === "help";
}

function isRareOption({ helpGroupHeading, long }: Option): boolean {
  return helpGroupHeading === CONNECTION_GROUP && !COMMON_CONNECTION_FLAGS.includes(long!);
}
