import type { BrokerReport, UseEntry } from "../../../../conformance/broker/index.ts";
import { groupsByKey } from "../../../../core/collections/index.ts";
import { counted } from "../../../../core/text/index.ts";
import { formatMistakes } from "../../../io/mistakes-text.ts";
import { oneLine, style } from "../../../io/style.ts";
import { widest } from "../../../io/table.ts";
import { prose, wrap } from "../../../io/wrap.ts";
import { formatToCopy } from "../report-parts.ts";

const CELL_COLOURS = { passes: "green", stops: "red", unclear: "yellow", skipped: "gray" } as const;
const GAP = "  ";

/** Returns the table of clients and uses, with a numbered reason for each cell that doesn't pass. Empty without uses. */
export function formatUses(report: BrokerReport, columns: number | undefined): string {
  const entries = report.listUses();
  if (entries.length === 0) return "";
  const problems = ["stops", "unclear"].flatMap((kind) => entries.filter(({ cell }) => cell === kind));
  const reasons = [...groupsByKey(problems, ({ cell, check }) => `${cell} ${check.reason}`).values()];
  const parts = [
    wrap(prose(`${report.address}: ${countCells(entries)}`), columns),
    wrap("kwire imitated each client's requests. It didn't run the libraries.", columns),
    "",
    ...formatTable(entries, reasons),
    ...(reasons.length > 0 ? [""] : []),
    ...reasons.map((sharing, index) => formatReason(sharing, index + 1, columns)),
    ...(problems.length > 0 && entries.length > 1
      ? ["", "To play one use again:", formatToCopy(problems[0]!.check.checkCommand)]
      : []),
  ];
  return `${parts.join("\n")}\n\n`;
}

function countCells(entries: readonly UseEntry[]): string {
  const count = (kind: UseEntry["cell"]): number => entries.filter(({ cell }) => cell === kind).length;
  const [stops, unclear, skipped] = [count("stops"), count("unclear"), count("skipped")];
  const parts = [
    `${count("passes")} of ${counted(entries.length, "use")} ${count("passes") === 1 || entries.length === 1 ? "passes" : "pass"}`,
    stops > 0 && `${stops} ${stops === 1 ? "stops" : "stop"}`,
    unclear > 0 && `${unclear} ${unclear === 1 ? "is" : "are"} unclear`,
    skipped > 0 && `${skipped} skipped`,
  ];
  return style(stops > 0 ? "red" : unclear > 0 ? "yellow" : "green", parts.filter(Boolean).join(", "));
}

function formatTable(entries: readonly UseEntry[], reasons: readonly (readonly UseEntry[])[]): string[] {
  const uses = [...new Set(entries.map(({ use }) => use))];
  const formatColumn = (cells: readonly { text: string; colour?: Parameters<typeof style>[0] }[]): string[] => {
    const width = widest(cells.map(({ text }) => text));
    return cells.map(({ text, colour }) => (colour ? style(colour, text) : text) + " ".repeat(width - text.length));
  };
  const clientColumns = [...groupsByKey(entries, ({ profile }) => profile)].map(([{ name, release }, ofClient]) => {
    const cells = uses.map((use) => {
      const entry = ofClient.find((candidate) => candidate.use === use);
      const number = reasons.findIndex((sharing) => sharing.includes(entry!)) + 1;
      return entry
        ? { text: entry.cell + (number > 0 ? ` (${number})` : ""), colour: CELL_COLOURS[entry.cell] }
        : { text: "" };
    });
    return formatColumn([{ text: name, colour: "bold" }, { text: release }, ...cells]);
  });
  const titles = formatColumn(["", "", ...uses.map(({ title }) => title)].map((text) => ({ text })));
  return titles.map((title, row) => [title, ...clientColumns.map((column) => column[row])].join(GAP).trimEnd());
}

function formatReason(sharing: readonly UseEntry[], number: number, columns: number | undefined): string {
  const clients = [...new Set(sharing.map(({ profile }) => profile.name))].join(", ");
  const known = sharing.every(({ check }) => check.isKnown) ? " This is a known failure." : "";
  const label = `${number}. `.padStart(4);
  const text = prose(`${clients}: ${oneLine(sharing[0]!.check.reason!)}.${known}`);
  const indent = " ".repeat(label.length);
  const { mistakes } = sharing[0]!.check;
  const lines = [indent + text, ...(mistakes ? [formatMistakes(mistakes, indent)] : [])];
  return label + wrap(lines.join("\n"), columns).trimStart();
}
