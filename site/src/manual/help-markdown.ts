// Turns the help of a command into a page of the manual.
import { groupsByKey } from "../../../src/core/collections/index.ts";
import { fence, joinParagraphs, markdownTable } from "../lib/markdown.ts";

/** What `--help` prints for a command. A `group` is a heading there, with its colon. */
export interface CommandHelp {
  /** The words after `kwire`. */
  path: string[];
  group: string;
  description: string;
  usage: string;
  /** Its arguments and flags. */
  parameters: { group: string; term: string; description: string }[];
  /** What follows the flags: paragraphs, lists in two columns, and examples. */
  text: string;
  commands: CommandHelp[];
}

const EXAMPLES_HEADING = /^Examples?:\n/;
/** The first column of a list, with the spaces around it. */
const LABEL = /^( *)\S.*? {2,}/;
/** A flag, a URL, or a character that has a meaning in Markdown. */
const MARKUP = /((?<![\w-])--[a-z][\w…-]*|https?:\/\/\S*\w)|[\\`*_<[~&@]|^[#>+-]/g;

/** Returns a command, and all commands below it. */
export function listCommands(help: CommandHelp): CommandHelp[] {
  return [help, ...help.commands.flatMap(listCommands)];
}

/** Returns what you type for a command: `kwire test broker`. */
export function formatCommand({ path }: CommandHelp): string {
  return ["kwire", ...path].join(" ");
}

/** Returns the address of a command's page below `docs/`. The page of `kwire` itself is the index. */
export function toCommandSlug({ path }: CommandHelp): string {
  return path.length > 0 ? `commands/${path.join("-")}` : "commands";
}

/** Writes the page of a command, without its title. */
export function renderHelpMarkdown(help: CommandHelp): string {
  const paragraphs = help.text.trim().split("\n\n").filter(Boolean);
  const details = paragraphs.filter((text) => !EXAMPLES_HEADING.test(text));
  const examples = paragraphs.filter((text) => EXAMPLES_HEADING.test(text));
  return joinParagraphs(
    renderText(help.description),
    fence("text", help.usage),
    [...groupsByKey(help.commands, ({ group }) => group || "Commands")].map(([group, commands]) =>
      renderSection(group, [renderCommands(commands)]),
    ),
    [...groupsByKey(help.parameters, ({ group }) => group)].map(([group, parameters]) =>
      renderSection(group, [renderParameters(parameters)]),
    ),
    renderSection("Details", details.map(renderParagraph)),
    renderSection("Examples", examples.flatMap(renderExamples)),
  );
}

function renderSection(heading: string, blocks: readonly string[]): string {
  return blocks.length > 0 ? joinParagraphs(`## ${heading.replace(/:$/, "")}`, blocks) : "";
}

function renderCommands(commands: readonly CommandHelp[]): string {
  const rows = commands
    .flatMap(listCommands)
    .map((command) => [
      `[\`${formatCommand(command)}\`](# "/docs/${toCommandSlug(command)}/")`,
      renderText(command.description),
    ]);
  return markdownTable(["command", "what it does"], rows);
}

function renderParameters(parameters: CommandHelp["parameters"]): string {
  const rows = parameters.map(({ term, description }) => [`\`${term}\``, renderText(description)]);
  return markdownTable(["name", "meaning"], rows);
}

/** Two columns become a list. Its first line sets the columns, and a line that is indented less ends it. */
function renderParagraph(paragraph: string): string {
  const lines = paragraph.split("\n");
  const start = lines.findIndex((line) => LABEL.test(line));
  if (start < 0) return lines.map(renderText).join("\n");
  const [{ length: labelWidth }, indent] = LABEL.exec(lines[start]!)!;
  const renderLine = (line: string, i: number): string => {
    if (i < start) return renderText(line);
    if (!line.startsWith(indent!) || line[labelWidth - 1] !== " ") return `\n${renderText(line)}`;
    const label = line.slice(0, labelWidth).trim();
    return (label ? `- \`${label}\`: ` : "  ") + renderText(line.slice(labelWidth));
  };
  return lines.map(renderLine).join("\n");
}

/** Each example gets its own block, so that you can copy it. The comment next to it becomes the title. */
function renderExamples(paragraph: string): string[] {
  const [, ...examples] = paragraph.split(/\n {2}(?=\S)/);
  return examples.map((example) => {
    // After a pipe, the next line continues the command.
    const [command, ...comment] = example.split(/(?<=[^\s|])\s{2,}/);
    return fence(comment.length > 0 ? `sh title="${comment.join(" ")}"` : "sh", command!);
  });
}

function renderText(text: string): string {
  return text.replace(MARKUP, (character, code) => (code ? `\`${code}\`` : `\\${character}`));
}
