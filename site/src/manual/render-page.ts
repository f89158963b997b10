import { posix } from "node:path";
import { Marked, type Parser, type Tokens } from "marked";
import { gfmHeadingId } from "marked-gfm-heading-id";
import { highest } from "../../../src/core/collections/index.ts";
import { escapeHtml } from "../lib/html.ts";
import { examples } from "../lib/library/examples.ts";
import { PAGES } from "./contents.ts";
import { renderCode } from "./render-code.ts";

/** A Markdown file as a page. */
export interface RenderedPage {
  /** Everything after the title. */
  html: string;
  /** The Markdown, with links that work on the site. */
  linkedMarkdown: string;
  /** The title with the introduction, then each section. Their IDs are the same as on GitHub. */
  sections: { id: string; title: string; text: string; firstParagraph: string }[];
  /** The other files of the repository that the page links to. */
  files: string[];
}

/** Returns the address of a linked file below `docs/files/`. As `.txt`, browsers show source code instead of saving it. */
export function publishedName(file: string): string {
  return file.replace(/^\./, "").replace(/\.(?:md|ts|mjs|py|sh|yml)$/, "$&.txt");
}

/**
 * Renders Markdown, and points its links to the site. To link to a page that has no Markdown file, put its address
 * in the link's title: `"/rules/"`. GitHub follows the link's normal target, which should say how to open the site.
 * @param source the path of its file in the repository
 * @param root the way from the page to the site's root
 */
export function renderPage(markdown: string, source: string, root: string): RenderedPage {
  const files: string[] = [];
  const addresses = new Map<string, string>();
  const addressOf = (href: string): string => {
    const [path, hash = ""] = href.split(/(?=#)/);
    const file = posix.join(posix.dirname(source), path!);
    const page = PAGES.find((listed) => listed.file === file);
    if (page) return `docs/${page.slug}/${hash}`;
    const example = examples.find(({ id }) => file === `examples/${id}.ts`);
    if (example) return `library/${example.entry}/#example-${example.id}`;
    files.push(file);
    return `docs/files/${publishedName(file)}`;
  };
  const marked = new Marked(gfmHeadingId(), {
    walkTokens(token) {
      if (token.type !== "link" && token.type !== "image") return;
      const written = token.title ? `${token.href} "${token.title}"` : token.href;
      if (token.title?.startsWith("/")) Object.assign(token, { href: root + token.title.slice(1), title: null });
      else if (!/^(?:\w+:|#)/.test(token.href)) token.href = root + addressOf(token.href);
      addresses.set(written, token.href);
    },
    renderer: {
      code: renderCode,
      table(table) {
        return renderTable(table, this.parser);
      },
      html: ({ text }) => escapeHtml(text),
    },
  });
  const html = marked.parse(markdown, { async: false });
  const sections = html.split(/(?=<h2 )/).map((section) => {
    const [heading, id, title] = /^<h\d id="([^"]*)">(.*)/.exec(section)!;
    const text = textOf(section.slice(heading.length));
    const firstParagraph = textOf(/<p>.*?<\/p>/s.exec(section)?.[0] ?? "");
    return { id: id!, title: textOf(title!), text, firstParagraph };
  });
  const linkedMarkdown = markdown.replace(/(?<=\]\()[^()\n]+/g, (written) => addresses.get(written) ?? written);
  return { html: html.replace(/^<h1.*/, ""), linkedMarkdown, sections, files };
}

/** The characters of a table's row that fit on a phone. */
const PHONE_ROW_LENGTH = 30;

/** On a phone, the cells of a wide table are stacked, and each shows its column's heading. */
function renderTable({ header, rows }: Tokens.Table, parser: Parser): string {
  const headings = header.map(({ tokens }) => parser.parseInline(tokens));
  const renderCell = ({ tokens }: Tokens.TableCell, column: number): string =>
    `<td data-heading="${escapeHtml(textOf(headings[column]!))}">${markCodeWords(parser.parseInline(tokens))}</td>\n`;
  const hasLongRow = [header, ...rows].some((row) => row.map(({ text }) => text).join("").length > PHONE_ROW_LENGTH);
  const longestWords = header.map((_, column) =>
    findLongestWord(
      rows.map((row) => row[column]!),
      parser,
    ),
  );
  const isStacked = header.length > 2 ? hasLongRow : longestWords.join("").length > PHONE_ROW_LENGTH;
  return `<table${isStacked ? ' class="stack"' : ""}>
<thead><tr>${headings.map((heading) => `<th scope="col">${heading}</th>\n`).join("")}</tr></thead>
<tbody>${rows.map((row) => `<tr>${row.map(renderCell).join("")}</tr>`).join("")}</tbody>
</table>\n`;
}

/** Returns the word that decides how narrow a column can be. */
function findLongestWord(cells: readonly Tokens.TableCell[], parser: Parser): string {
  const words = cells.flatMap(({ tokens }) => textOf(parser.parseInline(tokens)).split(" "));
  return highest(words, ({ length }) => length) ?? "";
}

/** Gives each word of code an element, so that the stylesheet can keep it on one line. */
function markCodeWords(html: string): string {
  return html.replace(/(?<=<code>)[^<]+/g, (code) => code.replace(/\S+/g, "<span>$&</span>"));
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
