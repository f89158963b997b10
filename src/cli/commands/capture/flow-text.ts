import { counted } from "../../../core/text/index.ts";
import {
  countText,
  flowRowsOf,
  legendOf,
  type PartitionFigures,
  readerText,
  type TopicFlow,
} from "../../../troubleshoot/ledger/index.ts";
import { oneLine } from "../../io/style.ts";
import { table, widest } from "../../io/table.ts";

const MAX_ROWS = 60;
const WIDTH = 80;
const MIN_NAME = 16;

/** Writes the table of flows: how many records each topic got, and how each group keeps up. */
export function flowsText(flows: readonly TopicFlow[]): string {
  const legend = legendOf(flows);
  return shortTable(flowRowsOf(flows)) + (legend ? `${legend}\n` : "");
}

/** Writes the flows, and then the offsets of each partition. */
export function recordsText(flows: readonly TopicFlow[], partitions: readonly PartitionFigures[]): string {
  const rows = partitions.flatMap((own) =>
    (own.readers.length > 0 ? own.readers : [undefined]).map((reader, i) => ({
      Partition: i === 0 ? `${own.topic}-${own.partition}` : "",
      confirmed: i === 0 ? countText(own, "confirmed") : "",
      end: i === 0 ? countText(own, "end") : "",
      group: reader ? readerText(reader) : "-",
      fetched: reader ? countText(reader, "fetched") : "-",
      committed: reader ? countText(reader, "committed") : "-",
      lag: reader ? countText(reader, "lag") : "-",
    })),
  );
  return [flowsText(flows), shortTable(rows)].filter(Boolean).join("\n");
}

/** Writes at most 60 rows, and shortens long names to fit 80 columns. */
export function shortTable(rows: readonly Record<string, string>[]): string {
  const shown = rows.slice(0, MAX_ROWS);
  const titles = Object.keys(shown[0] ?? {});
  const widths = titles.map((title) => Math.min(widest([title, ...shown.map((row) => oneLine(row[title]!))]), WIDTH));
  // Only the columns with names get wide enough to be shortened.
  while (widths.reduce((sum, width) => sum + width + 2, -2) > WIDTH && widths.some((width) => width > MIN_NAME))
    widths[widths.findIndex((width) => widths.every((other) => other <= width))]!--;
  const cells = shown.map((row) =>
    Object.fromEntries(titles.map((title, i) => [title, shortened(oneLine(row[title]!), widths[i]!)])),
  );
  const more = rows.length - MAX_ROWS;
  return table(cells) + (more > 0 ? `… and ${counted(more, "more row")}. Add a filter, or use --json.\n` : "");
}

/** Generated names differ at their start and at their end. */
function shortened(name: string, width: number): string {
  const head = Math.floor(width / 3);
  return name.length <= width ? name : `${name.slice(0, head)}…${name.slice(head + 1 - width)}`;
}
