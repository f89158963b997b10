import { posix } from "node:path";
import { Marked } from "marked";
import { gfmHeadingId } from "marked-gfm-heading-id";
import { escapeHtml } from "../lib/html.ts";
import { codeHtml } from "../lib/library/code-html.ts";
import { examples } from "../lib/library/examples.ts";

/** A Markdown file of `docs/` as a page. */
export interface RenderedPage {
  /** Everything after the title. */
  html: string;
  /** The title with the introduction, then each section. Their IDs are the same as on GitHub. */
  sections: { id: string; title: string; text: string }[];
  /** The other files of the repository that the page links to. */
  files: string[];
}

/** A file of `docs/` links to a page that only the site has by its address in `kwire serve`. */
const SERVED_SITE = "http://127.0.0.1:4321/";

/** Returns the address of a linked file below `docs/files/`. As `.txt`, browsers show source code instead of saving it. */
export function publishedName(file: string): string {
  return file.replace(/^\./, "").replace(/\.(?:md|ts|mjs|py|sh|yml)$/, "$&.txt");
}

/**
 * Renders a file of `docs/`, and points its links to the site.
 * @param root the way from the page to the site's root
 */
export function renderPage(markdown: string, root: string): RenderedPage {
  const files: string[] = [];
  const addressOf = (href: string): string => {
    const [path, hash = ""] = href.split(/(?=#)/);
    const file = posix.join("docs", path!);
    if (/^docs\/[\w-]+\.md$/.test(file)) return `${file.slice(0, -3)}/${hash}`;
    const example = examples.find(({ id }) => file === `examples/${id}.ts`);
    if (example) return `library/${example.entry}/#example-${example.id}`;
    files.push(file);
    return `docs/files/${publishedName(file)}`;
  };
  const marked = new Marked(gfmHeadingId(), {
    walkTokens(token) {
      if (token.type !== "link" && token.type !== "image") return;
      if (token.href.startsWith(SERVED_SITE)) token.href = root + token.href.slice(SERVED_SITE.length);
      else if (!/^(?:\w+:|#)/.test(token.href)) token.href = root + addressOf(token.href);
    },
    renderer: {
      code: ({ text, lang }) =>
        `<pre class="code ts" tabindex="0"><code>${lang === "ts" ? codeHtml(text) : escapeHtml(text)}</code></pre>\n`,
      html: ({ text }) => escapeHtml(text),
    },
  });
  const html = marked.parse(markdown, { async: false }).replaceAll("<table>", '<table class="stack">');
  const sections = html.split(/(?=<h2 )/).map((section) => {
    const [heading, id, title] = /^<h\d id="([^"]*)">(.*)/.exec(section)!;
    return { id: id!, title: textOf(title!), text: textOf(section.slice(heading.length)) };
  });
  return { html: html.replace(/^<h1.*/, ""), sections, files };
}

const ENTITIES: Readonly<Record<string, string>> = {
  "&lt;": "<",
  "&gt;": ">",
  "&quot;": '"',
  "&#39;": "'",
  "&amp;": "&",
};

function textOf(html: string): string {
  return html
    .replace(/<[^<>]*>/g, "")
    .replace(/&#?\w+;/g, (entity) => ENTITIES[entity] ?? " ")
    .replace(/\s+/g, " ")
    .trim();
}
