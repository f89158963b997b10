import type { MessageLayout } from "../../../src/core/layout/index.ts";
import type { Node } from "../../../src/core/trace/index.ts";
import {
  type BytesContent,
  findBytesContent,
  listContentsIn,
  listFormats,
} from "../../../src/inspect/formats/index.ts";
import { gridTitle, regionLeaves, renderHexGrid, renderTree } from "../../../src/inspect/render/index.ts";
import { subjects } from "./catalog.ts";
import { escapeHtml, prose } from "./html.ts";
import { fence, joinParagraphs, markdownTable } from "./markdown.ts";
import { recordFormats } from "./record-formats.ts";
import { formatEvidence } from "./rules.ts";
import { type ShownFormat, type ShownSample, type ShownSection, showFormat } from "./shown-format.ts";

/** The pages of all formats, in the order of the site. */
export const formats: readonly ShownFormat[] = [...recordFormats, ...listFormats().map(showFormat)];

/** A page, with its address from the site's root. */
interface PageLink {
  text: string;
  href: string;
}

const GUIDES: Readonly<Record<string, PageLink>> = {
  "record-batches": { text: "the guide to record batches", href: "guides/record-batches/" },
  authentication: { text: "Authentication guide", href: "guides/authentication/" },
};

/** Links formats, APIs, messages and guides by name. A site with other schemas leaves out the messages that it lacks. */
export function linkPages(names: readonly string[]): PageLink[] {
  return names.flatMap((name) => {
    const format = formats.find(({ slug, title }) => slug === name || title === name);
    if (format) return { text: format.title, href: `formats/${format.slug}/` };
    const subject = subjects.find((other) => [other, ...other.schemas].some((named) => named.name === name));
    return subject ? { text: name, href: `${subject.name}/v${subject.defaultVersion}/` } : (GUIDES[name] ?? []);
  });
}

/** Finds the place that says what a `bytes` field contains, from the site's root. */
export function findContentPage({ of }: Node): string | undefined {
  const content = of.kind === "field" ? findBytesContent(of) : undefined;
  return content && `formats/#${content.id}`;
}

/** Says what a `bytes` field contains, with links, as HTML. */
export function renderContentHtml({ about, links }: BytesContent, root: string): string {
  const anchors = linkPages(links).map(({ text, href }) => `<a href="${root}${href}">${escapeHtml(text)}</a>`);
  return `${prose(about)}${anchors.length > 0 ? ` See ${anchors.join(", ")}.` : ""}`;
}

/** Says what the `bytes` fields of a message contain, as Markdown. */
export function renderContentsMarkdown(layout: MessageLayout): string {
  return joinParagraphs(
    listContentsIn(layout).map(({ content, names }) =>
      `**Inside ${names.join(", ")}:** ${content.about} ${renderLinks(content.links)}`.trimEnd(),
    ),
  );
}

/** Writes the page of a format as Markdown. */
export function renderFormatMarkdown({ title, about, sections, rules, related }: ShownFormat): string {
  const items = rules.map(({ id, text, effect, sources }) =>
    [`- **${id}**:`, text, effect, formatEvidence({ id, sources })].filter(Boolean).join(" "),
  );
  return `${joinParagraphs(`# ${title}`, about, sections.map(renderSection), "## Rules", items.join("\n"), renderLinks(related))}\n`;
}

function renderLinks(names: readonly string[]): string {
  const links = linkPages(names).map(({ text, href }) => `[${text}](../../${href}index.md)`);
  return links.length > 0 ? `See ${links.join(", ")}.` : "";
}

function renderSection({ title, texts, sample, table, code }: ShownSection): string {
  return joinParagraphs(
    `## ${title}`,
    texts,
    sample && renderSample(sample),
    table && markdownTable(table.columns, table.rows),
    code && fence("python", code.join("\n")),
  );
}

function renderSample({ bytes, root, origin }: ShownSample): string[] {
  return [
    `${gridTitle(bytes.length)}, ${origin}`,
    fence("", renderHexGrid(bytes, regionLeaves(root, "body"))),
    fence("", renderTree(root)),
  ];
}
