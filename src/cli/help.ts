// The layout of every help: the examples come first, and what a newcomer doesn't need is behind `--all`.
import { type AddHelpTextPosition, Command, Help, type HelpContext, Option } from "commander";
import { wrapHelp } from "./io/wrap-help.ts";

/** The commands that only `kwire help --all` lists. */
export const RARE_COMMANDS_GROUP = "Other commands:";
/** The flags for TLS and logins. Only `kwire help COMMAND --all` lists them all. */
export const CONNECTION_GROUP = "Connection:";
const COMMON_CONNECTION_FLAGS = ["--config", "--timeout"];
const CONNECTION_HINT = "For TLS, logins and more connection flags, see kwire help send --all.";
const EXAMPLES_HEADING = /^Examples?:\n/;

/** A command whose added text is a part of its help, so that the examples can come before the options. */
export class KwireCommand extends Command {
  /** Whether the help leaves nothing out. */
  hasFullHelp = false;
  #addedText: () => string = () => "";

  override createCommand(name?: string): KwireCommand {
    return new KwireCommand(name);
  }

  override addHelpText(_position: AddHelpTextPosition, text: string | ((context: never) => string)): this {
    this.#addedText = typeof text === "string" ? () => text : (text as () => string);
    return this;
  }

  /** Returns the paragraphs of details and examples, without wrapping them. */
  listParagraphs(): string[] {
    const hasConnection = this.options.some((option) => isRare(option));
    const hint = hasConnection && !this.hasFullHelp ? CONNECTION_HINT : "";
    return [hint, ...this.#addedText().trim().split("\n\n")].filter(Boolean);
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

  /** It leaves `visibleOptions` and `visibleCommands` alone, because completion and the site use them. */
  #formatLists(context: HelpContext | undefined): string {
    const helper = this.createHelp();
    const isShown = (item: Command | Option): boolean => this.hasFullHelp || !this.#isHidden(item);
    helper.prepareContext({ ...context, helpWidth: this.configureOutput().getOutHelpWidth!() || 80 });
    helper.groupItems = (all, visible, findGroup) =>
      Help.prototype.groupItems.call(helper, all, visible.filter(isShown), findGroup as never) as never;
    return helper.formatHelp(this, helper);
  }

  #isHidden(item: Command | Option): boolean {
    if (item instanceof Option) return !this.parent || isRare(item);
    return !this.parent && (item.helpGroup() === RARE_COMMANDS_GROUP || item.name() === "help");
  }
}

function isRare({ helpGroupHeading, long }: Option): boolean {
  return helpGroupHeading === CONNECTION_GROUP && !COMMON_CONNECTION_FLAGS.includes(long!);
}
