import { escapeHtml } from "../lib/html.ts";
import { catalog } from "./message.ts";

const MARKS =
  /`(?<code>[^`]+)`|\*\*(?<strong>[^*]+)\*\*|\*(?<em>[^*]+)\*|\[(?<text>[^[\]]+)\]\((?<target>[^()]+)\)|\b(?<error>[A-Z]+(?:_[A-Z]+)+)\b/g;
const errors = new Set(catalog.errors.map(({ name }) => name));

/** A guide's text as HTML. `root` is the way from the page to the site's root. */
export function inlineHtml(text: string, root: string): string {
  let html = "";
  let at = 0;
  for (const match of text.matchAll(MARKS)) {
    html += escapeHtml(text.slice(at, match.index)) + markHtml(match.groups!, root);
    at = match.index + match[0].length;
  }
  return html + escapeHtml(text.slice(at));
}

function markHtml(mark: Record<string, string | undefined>, root: string): string {
  const { code, strong, em, text, target, error } = mark;
  if (code !== undefined) return `<code>${escapeHtml(code)}</code>`;
  if (strong !== undefined) return `<strong>${inlineHtml(strong, root)}</strong>`;
  if (em !== undefined) return `<em>${inlineHtml(em, root)}</em>`;
  if (text !== undefined) return `<a href="${addressOf(target!, root)}">${inlineHtml(text, root)}</a>`;
  return errors.has(error!) ? `<a href="${root}errors/#${error}">${error}</a>` : error!;
}

function addressOf(target: string, root: string): string {
  return escapeHtml(target.startsWith("#") ? target : `${root}${target}`);
}

/** A guide's text as Markdown next to its page. Only the page has the IDs that links lead to. */
export function inlineMarkdown(text: string, root: string): string {
  return text.replace(/`[^`]+`|\]\((#?)/g, (mark, hash?: string) => {
    if (hash === undefined) return mark;
    return `](${hash ? "./#" : root}`;
  });
}

/** A guide's text without its marks. */
export function plainText(text: string): string {
  return text.replace(MARKS, (mark, ...rest) => {
    const { code, strong, em, text } = rest.at(-1) as Record<string, string | undefined>;
    return code ?? strong ?? em ?? text ?? mark;
  });
}

/** What a text leads to: addresses from the site's root, and the errors that it names. */
export function targetsOf(text: string): string[] {
  return [...text.matchAll(MARKS)].flatMap(({ groups }) => {
    const { strong, em, target, error } = groups!;
    if (target !== undefined) return [target];
    if (error !== undefined) return errors.has(error) ? [`errors/#${error}`] : [];
    return targetsOf(strong ?? em ?? "");
  });
}
