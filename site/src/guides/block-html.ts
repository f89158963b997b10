import { breakable, escapeHtml } from "../lib/html.ts";
import { chipHtml } from "./chip-html.ts";
import type { Arrow, Block, Cell, CodeRow, TimeRow } from "./guide.ts";

type Inline = (text: string) => string;

/** What a chapter has below its text, as HTML. */
export function blockHtml(block: Block, inline: Inline): string {
  switch (block.kind) {
    case "text":
      return `<p${block.isQuiet ? ' class="stages small"' : ""}>${inline(block.text)}</p>`;
    case "code":
      return `<pre class="code" tabindex="0">${escapeHtml(block.text)}</pre>`;
    case "table":
      return tableHtml(block.head, block.rows, inline);
    case "codes":
      return codesHtml(block.rows, block.title, inline);
    case "names":
      return `<dl class="files">${block.rows.map(([name, text, place]) => `<div${place ? ' class="in"' : ""}><dt>${escapeHtml(name)}</dt><dd>${inline(text)}</dd></div>`).join("")}</dl>`;
    case "time":
      return `<table class="time" aria-label="${escapeHtml(block.label)}"><tbody>${block.rows.map((row) => timeHtml(row, inline)).join("")}</tbody></table>`;
    case "sequence":
      return sequenceHtml(block.nodes, block.rows, inline);
    case "pair": {
      const sheet = block.blocks.map((inner) => blockHtml(inner, inline)).join("\n");
      const texts = block.texts.map((text) => `<p>${inline(text)}</p>`).join("");
      return `<div class="pair"><div class="bytes sheet">${sheet}</div><div class="text">${texts}</div></div>`;
    }
  }
}

function cellHtml(cell: Cell, inline: Inline): string {
  if (typeof cell === "string") return inline(cell);
  return "bytes" in cell ? chipHtml(cell) : cell.map((part) => cellHtml(part, inline)).join(" ");
}

function tableHtml(head: readonly string[] | undefined, rows: readonly (readonly Cell[])[], inline: Inline): string {
  const titles = head?.map((title) => `<th scope="col">${inline(title)}</th>`).join("");
  const body = rows.map(([first, ...rest]) => {
    const cells = rest.map((cell) => `<td>${cellHtml(cell, inline)}</td>`).join("");
    return `<tr><th scope="row">${cellHtml(first!, inline)}</th>${cells}</tr>`;
  });
  return `<table>${titles === undefined ? "" : `<thead><tr>${titles}</tr></thead>`}<tbody>${body.join("\n")}</tbody></table>`;
}

function codesHtml(rows: readonly CodeRow[], title: string, inline: Inline): string {
  const items = rows.map(([code, name, text]) => {
    const isError = /^[A-Z]+(?:_[A-Z]+)*$/.test(name);
    const link = inline(name).replace(`>${name}<`, `><code>${breakable(name)}</code><`);
    return `<tr><td>${code}</td><th scope="row">${isError ? link : inline(name)}</th><td>${inline(text)}</td></tr>`;
  });
  const caption = title === "" ? "" : `<caption>${inline(title)}</caption>`;
  return `<table class="codes">${caption}<tbody>${items.join("\n")}</tbody></table>`;
}

function sequenceHtml(nodes: readonly string[], rows: readonly (Arrow | string)[], inline: Inline): string {
  const items = rows.map((row) => {
    if (typeof row === "string") return `<li class="event">${inline(row)}</li>`;
    const [from, to, id, text] = row;
    const classes = `${from < to ? "out" : "in"} between-${Math.min(from, to)}-${Math.max(from, to)}`;
    const direction = `<span class="sr">${inline(`${nodes[from - 1]} to ${nodes[to - 1]}`)}: </span>`;
    return `<li class="${classes}"><a href="#${id}">${direction}<span>${inline(text)}</span></a></li>`;
  });
  const ends = `<p class="ends">${nodes.map((node) => `<b>${inline(node)}</b>`).join(" ")}</p>`;
  return `<div class="sequence">${ends}<ol aria-label="Messages">${items.join("\n")}</ol></div>`;
}

function timeHtml([who, ...spans]: TimeRow, inline: Inline): string {
  const cells = spans.map(([columns, text, kind]) => {
    const span = columns > 1 ? ` colspan="${columns}"` : "";
    return `<td${span}${kind ? ` class="${kind}"` : ""}>${inline(text)}</td>`;
  });
  return `<tr><th scope="row">${who}</th>${cells.join("")}</tr>`;
}
