// The sentences of the site that the search can show as answers.
import { guideFacts } from "../../../src/inspect/render/index.ts";
import type { Cell, Part } from "../guides/guide.ts";
import { plainText } from "../guides/inline.ts";
import { catalog, type Subject } from "../lib/catalog.ts";
import { historyOf } from "../lib/history.ts";
import type { ShownFormat } from "../lib/shown-format.ts";
import type { Passage } from "./entry.ts";

/** Shorter texts are labels, which say nothing without their page. */
const SHORTEST_PASSAGE = 40;
/** Labels of the usage notes that need more words away from their page. */
const LABELS: Readonly<Record<string, string>> = { Where: "Where to send it" };

/** Lists the usage notes of an API, its errors, and what its versions changed. */
export function listApiPassages(subject: Subject): Passage[] {
  const { name, newest } = subject;
  const guide = catalog.guideOf(name);
  const passages = [
    ...(guide ? guideFacts(guide) : []).map(
      ({ label, value }): Passage => [`${LABELS[label] ?? label}: ${value}`, "#using"],
    ),
    ...catalog
      .errorsOf(name, newest)
      .map(({ error, cause, action }): Passage => [`${error.name}: ${cause} ${action}`.trim(), "#errors"]),
    ...historyOf(subject).flatMap(({ version: changed, note }): Passage[] =>
      note ? [[`New in v${changed}: ${note}`, `../v${changed}/#using`]] : [],
    ),
  ];
  return passages.map(removeBackticks);
}

/** Lists the paragraphs, rows and rules of a format's page. */
export function listFormatPassages({ sections, rules }: ShownFormat): Passage[] {
  const passages = [
    ...sections.flatMap(({ id, texts, table }) =>
      [...texts, ...(table?.rows.map(joinCells) ?? [])].map((text): Passage => [text, `#${id}`]),
    ),
    // A rule with a page of its own is found there.
    ...rules
      .filter((rule) => !("page" in rule))
      .map(({ id, text, effect = "" }): Passage => [`${text} ${effect}`.trim(), `#${id}`]),
  ];
  return passages.map(removeBackticks);
}

function removeBackticks([text, link]: Passage): Passage {
  return [text.replaceAll("`", ""), link!];
}

/** Lists the paragraphs, steps and rows of a guide's parts. */
export function listGuidePassages(parts: readonly Part[]): Passage[] {
  return parts
    .flatMap(listTexts)
    .map(plainText)
    .filter((text) => text.length >= SHORTEST_PASSAGE)
    .map((text) => [text]);
}

function listTexts(part: Part): readonly string[] {
  switch (part.kind) {
    case "chapter":
      return [part.text, ...part.blocks.flatMap(listTexts)];
    case "talk":
      return part.isHidden
        ? []
        : [...part.steps.map(([, title, , text]) => joinCells([title, text])), part.after ?? ""];
    case "excerpt":
      return part.texts;
    case "faults":
      return part.faults.map(({ title, text }) => joinCells([title, text]));
    case "text":
      return [part.text];
    case "table":
      return part.rows.map(joinCells);
    case "codes":
      return part.rows.map(([, name, text]) => joinCells([name, text]));
    case "names":
      return part.rows.map(([name, text]) => joinCells([name, text]));
    case "pair":
      return [...part.blocks.flatMap(listTexts), ...part.texts];
    default:
      return [];
  }
}

function joinCells(cells: readonly Cell[]): string {
  return cells
    .flat()
    .filter((cell) => typeof cell === "string" && cell !== "")
    .join(": ");
}
