import type { BrokerCause, UseEntry } from "../../../../conformance/broker/index.ts";
import { groupsByKey } from "../../../../core/collections/index.ts";
import { counted } from "../../../../core/text/index.ts";
import { oneLine, style } from "../../../io/style.ts";
import { prose, wrap } from "../../../io/wrap.ts";
import { padCells } from "../overview/overview-table.ts";

const CELL_COLOURS = { passes: "green", stops: "red", unclear: "yellow", skipped: "gray" } as const;
const GAP = "  ";

/** Returns the table of clients and uses. A cell that doesn't pass has the number of its cause. Empty without uses. */
export function formatUses(
  entries: readonly UseEntry[],
  causes: readonly BrokerCause[],
  columns: number | undefined,
): string {
  if (entries.length === 0) return "";
  const unexplained = entries.filter(
    ({ cell, check }) => ["stops", "unclear"].includes(cell) && (!check.obstacle || check.isKnown),
  );
  const reasons = [
    ...groupsByKey(unexplained, ({ cell, check }) => `${check.isKnown ? "known" : cell}: ${check.reason}.`).keys(),
  ];
  return [
    wrap(prose(`${countCells(entries)}. kwire imitates the libraries, and doesn't run them.`), columns),
    ...formatTable(entries, causes),
    ...reasons.map((reason) => wrap(prose(oneLine(reason)), columns)),
  ].join("\n");
}

/** Says how many uses pass. */
export function countCells(entries: readonly UseEntry[]): string {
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

function formatTable(entries: readonly UseEntry[], causes: readonly BrokerCause[]): string[] {
  const uses = [...new Set(entries.map(({ use }) => use))];
  const clientColumns = [...groupsByKey(entries, ({ profile }) => profile)].map(([{ name, release }, ofClient]) => {
    const cells = uses.map((use) => {
      const entry = ofClient.find((candidate) => candidate.use === use);
      if (!entry) return { text: "" };
      const number = causes.findIndex((cause) => cause.uses.some(({ id }) => id === entry.id)) + 1;
      const remark = number > 0 ? ` (${number})` : entry.cell === "stops" && entry.check.isKnown ? " (known)" : "";
      return { text: entry.cell + remark, colour: CELL_COLOURS[entry.cell] };
    });
    return padCells([{ text: name, colour: "bold" }, { text: release }, ...cells]);
  });
  const titles = padCells(["", "", ...uses.map(({ title }) => title)].map((text) => ({ text })));
  return titles.map((title, row) => [title, ...clientColumns.map((column) => column[row])].join(GAP).trimEnd());
}
