import type { Tokens } from "marked";
import { escapeHtml } from "../lib/html.ts";
import { codeHtml } from "../lib/library/code-html.ts";
import { outputHtml } from "../lib/output-html.ts";

/** A command after its prompt. A backslash continues it in the next line. */
const COMMAND = /^\$ ((?:\\\n|.)*)/m;

/** Renders a fenced block, below its `title="…"` if it has one. The Copy button takes the `code` elements. */
export function renderCode({ text, lang: info = "" }: Tokens.Code): string {
  const title = /^\w+ title="(.*)"$/.exec(info)?.[1];
  const titleHtml = title ? `<div class="snippet-title">${escapeHtml(title)}</div>\n` : "";
  const content = renderContent(text, info.split(" ")[0]!);
  return `<div class="snippet">${titleHtml}<pre class="code ts" tabindex="0">${content}</pre></div>\n`;
}

function renderContent(text: string, language: string): string {
  if (language === "console" && COMMAND.test(text)) return renderCommands(text);
  if (language === "diff") return renderDiff(text);
  return `<code>${language === "ts" || language === "js" ? codeHtml(text) : escapeHtml(text)}</code>`;
}

function renderCommands(text: string): string {
  return text
    .split(COMMAND)
    .map((part, i) => (i % 2 === 1 ? `$ <code>${escapeHtml(part)}</code>` : part && `<samp>${outputHtml(part)}</samp>`))
    .join("");
}

/** A diff can't be pasted as a whole, so it has no `code`. A selection leaves out its signs. */
function renderDiff(text: string): string {
  return escapeHtml(text)
    .replace(/^\+(.*)/gm, "<ins><span>+</span>$1</ins>")
    .replace(/^-(.*)/gm, "<del><span>-</span>$1</del>")
    .replace(/^@@.*/gm, "<i>$&</i>");
}
