import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { ROOT } from "../lib/library/module.ts";
import { COMMAND_INDEX } from "./contents.ts";
import { type CommandHelp, formatCommand, listCommands, renderHelpMarkdown, toCommandSlug } from "./help-markdown.ts";
import type { ManualPage } from "./pages.ts";
import { renderPage } from "./render-page.ts";

// The package doesn't export the command, so the site can't import it.
const HELP_SCRIPT = "scripts/print-help.ts";
const program: CommandHelp = JSON.parse(
  execFileSync(process.execPath, [join(ROOT, HELP_SCRIPT)], { encoding: "utf8" }),
);

/** The index of commands, then a page for each command and sub-command. */
export const commandPages: readonly ManualPage[] = listCommands(program).map((help) => {
  const isIndex = help === program;
  const link = isIndex
    ? COMMAND_INDEX
    : { slug: toCommandSlug(help), name: formatCommand(help), about: help.description };
  const markdown = `# ${link.name}\n\n${renderHelpMarkdown(help)}\n`;
  return {
    ...link,
    file: HELP_SCRIPT,
    markdown,
    ...renderPage(markdown, HELP_SCRIPT, isIndex ? "../../" : "../../../"),
  };
});
