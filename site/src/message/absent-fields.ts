import type { AbsentField } from "../../../src/inspect/render/index.ts";
import { escapeHtml } from "../lib/html.ts";
import { escapeMarkdown } from "../lib/markdown.ts";

/**
 * Lists the fields that a sample lacks in the columns of its tree; empty if it lacks none.
 * @param id starts the rows' IDs, as in the tree
 */
export function absentFieldsHtml(
  absent: readonly AbsentField[],
  id: string,
  renderText: (text: string) => string,
): string {
  if (absent.length === 0) return "";
  const renderItem = (entry: AbsentField): string => {
    const { field, path, facts, fields } = entry;
    const parent = absent.includes(entry) && path.includes(".") ? path.slice(0, path.lastIndexOf(".")) : "";
    const place = parent && ` <i>in ${escapeHtml(parent).replaceAll(".", ".<wbr>")}</i>`;
    const row = [
      `<span class="k"><b>${escapeHtml(field.name)}</b>${place}</span>`,
      `<span class="v"><i>${escapeHtml(facts)}</i></span>`,
      `<span class="d">${renderText(field.schema.about)}</span>`,
    ].join(" ");
    const classes = field.tag === undefined ? "n" : "n tagged";
    const below = fields.length > 0 ? `<ol>${fields.map(renderItem).join("")}</ol>` : "";
    return `<li><div class="${classes}" id="${id}.${escapeHtml(path)}">${row}</div>${below}</li>`;
  };
  const heading = `<div class="sub"><h3>${chooseTitle(absent).toLowerCase()}</h3></div>`;
  return `${heading}<ol class="tree">${absent.map(renderItem).join("\n")}</ol>`;
}

/** Lists the fields that a sample lacks as Markdown; empty if it lacks none. */
export function absentFieldsMarkdown(absent: readonly AbsentField[]): string {
  const renderLines = ({ field, path, facts, fields }: AbsentField): string[] => [
    `- ${escapeMarkdown(`\`${path}\` (\`${facts}\`): ${field.schema.about}`)}`,
    ...fields.flatMap(renderLines).map((line) => `  ${line}`),
  ];
  return absent.length === 0 ? "" : `${chooseTitle(absent)}\n\n${absent.flatMap(renderLines).join("\n")}`;
}

function chooseTitle(absent: readonly AbsentField[]): string {
  return `${absent.every(({ field }) => field.tag !== undefined) ? "Tagged fields" : "Fields"} not in this sample`;
}
