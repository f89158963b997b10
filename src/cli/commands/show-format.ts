import type { MessageLayout } from "../../core/layout/index.ts";
import { joinBytes } from "../../core/wire/index.ts";
import {
  type FormatPage,
  type FormatSample,
  type FormatSection,
  listContentsIn,
  listFormats,
  traceSample,
} from "../../inspect/formats/index.ts";
import { gridTitle, regionLeaves, renderHexGrid, renderTree } from "../../inspect/render/index.ts";
import { paintRegion, style, UNBROKEN } from "../io/style.ts";
import { table } from "../io/table.ts";
import { prose } from "../io/wrap.ts";
import { usage } from "./arguments.ts";
import { formatRuleList, formatSourceLinks } from "./guide.ts";

/** A wider table becomes a paragraph for each row. */
const MAX_TABLE_WIDTH = 80;

/** Lists the formats, each with the command that shows it. */
export function renderFormatList(): string {
  return listFormats()
    .map(({ slug, about }) => `${style("bold", `kwire show ${slug}`)}\n  ${prose(about)}\n`)
    .join("\n");
}

/**
 * Renders the page of a format.
 * @param part the flag that selects a part of the page: `tree`
 */
export function renderFormat(page: FormatPage, part: string | undefined): string | Uint8Array {
  const samples = page.sections.flatMap(({ sample }) => sample ?? []);
  if (samples.length === 0 && part && part !== "rules")
    throw usage("show", `--${part} needs a page with bytes, got ${page.slug}`);
  if (part === "bytes") return joinBytes(samples.map((sample) => traceSample(sample).bytes));
  if (part === "hex" || part === "tree") return samples.map((sample) => renderSample(sample)[part]).join("\n");
  const rules = `${formatRuleList(page.rules, true)}\n${formatSourceLinks(page.rules)}`;
  const hasRules = page.rules.length > 0;
  if (part === "rules") return hasRules ? rules : `No rules are listed for ${page.slug}.\n`;
  if (part) throw usage("show", `--${part} needs an API or a message, got ${page.slug}`);
  const opening = `${style("bold", page.title)}\n\n${prose(page.about)}\n`;
  const ending = hasRules ? [`${style("bold", "Rules")}\n`, rules] : [];
  return [opening, ...page.sections.flatMap(renderSection), ...ending].join("\n");
}

/** Says what the `bytes` fields of a message contain. Empty if it has none. */
export function renderBytesFields(layout: MessageLayout): string {
  const paragraphs = listContentsIn(layout).map(({ content: { about, links }, names }) => {
    const commands = links.map((name) => `  kwire show ${name}\n`).join("");
    return `\n${style("bold", `Inside ${names.join(", ")}`)}\n  ${prose(about)}\n${commands}`;
  });
  return paragraphs.join("");
}

function renderSection({ title, texts, sample, table, code }: FormatSection): string[] {
  const blocks = [`${style("bold", title)}\n`, ...texts.map((text) => `${prose(text)}\n`)];
  if (sample) {
    const { caption, hex, tree } = renderSample(sample);
    blocks.push(caption, hex, tree);
  }
  if (table) blocks.push(renderTable(table));
  if (code) blocks.push(code.map((line) => `${UNBROKEN}${line}\n`).join(""));
  return blocks;
}

function renderSample(sample: FormatSample): { caption: string; hex: string; tree: string } {
  const { bytes, root } = traceSample(sample);
  return {
    caption: `${gridTitle(bytes.length)}, written by ${sample.writer}\n`,
    hex: renderHexGrid(bytes, regionLeaves(root, "body"), paintRegion),
    tree: renderTree(root),
  };
}

function renderTable({ columns, rows }: NonNullable<FormatSection["table"]>): string {
  const text = table(
    rows.map((row) => Object.fromEntries(row.map((cell, i) => [columns[i], cell.replaceAll("`", "")]))),
  );
  if (text.split("\n").every(({ length }) => length <= MAX_TABLE_WIDTH)) return text;
  const label = (cell: string, i: number): string => prose(i === 0 ? cell : `${columns[i]}: ${cell}`);
  return rows.map((row) => `${row.map(label).join("\n  ")}\n`).join("");
}
