import { highest } from "../../../../src/core/collections/index.ts";
import { formatMs, grouped } from "../../../../src/core/text/index.ts";
import { make } from "../dom.ts";
import type { Entry } from "./listing.ts";
import { longName } from "./long-name.ts";
import type { Column } from "./row-list.ts";
import type { SortKey } from "./sorting.ts";

/** A column of the list of exchanges or batches. */
export interface EntryColumn extends Column<Entry> {
  keyOf(entry: Entry): SortKey;
  /** Whether the highest values are the interesting ones. */
  isAmount?: boolean;
}

/** The columns for a capture. */
export const EXCHANGE_COLUMNS: readonly EntryColumn[] = [
  { title: "No.", name: "number", keyOf: ({ number }) => number, cellOf: ({ number }) => String(number) },
  { title: "Time, s", name: "time", keyOf: ({ start }) => start, cellOf: ({ start }) => (start / 1000).toFixed(3) },
  {
    title: "Client",
    name: "client",
    keyOf: ({ lane }) => lane,
    cellOf: ({ lane }) => [longName(lane, 7)],
  },
  { title: "API", name: "api", keyOf: ({ title }) => title, cellOf: apiCell },
  {
    title: "What happened",
    name: "what",
    keyOf: ({ problems, summary }) => problems[0] ?? (summary || undefined),
    cellOf: (entry) => [...problemCell(entry), entry.summary],
  },
  {
    title: "Latency, ms",
    name: "latency",
    isAmount: true,
    keyOf: ({ row }) => row!.latencyMs ?? undefined,
    cellOf: latencyCell,
  },
  amountColumn("Bytes", "size", ({ row }) => row!.requestBytes + (row!.responseBytes ?? 0)),
];

/** The columns for a segment. */
export const BATCH_COLUMNS: readonly EntryColumn[] = [
  { ...amountColumn("Position", "position", ({ batch }) => batch!.position), isAmount: false },
  amountColumn("Records", "count", ({ batch }) => batch!.count),
  textColumn("Time, UTC", "date", ({ batch }) => batch!.time),
  { ...textColumn("Offsets", "offsets", ({ batch }) => batch!.offsets), keyOf: ({ start }) => start },
  textColumn("Format", "format", ({ batch }) => batch!.format),
  amountColumn("Bytes", "size", ({ batch }) => batch!.sizeInBytes),
  {
    ...textColumn("First records, as key: value", "preview", ({ summary }) => summary),
    cellOf: (entry) => [...problemCell(entry), entry.summary],
  },
];

/** Gives the styles the length of the longest number in each column, as `--size-length`. */
export function fitNumbers(list: HTMLElement, columns: readonly EntryColumn[], entries: readonly Entry[]): void {
  const [first] = entries;
  for (const { name, keyOf, cellOf } of columns) {
    if (!first || typeof keyOf(first) !== "number" || typeof cellOf(first) !== "string") continue;
    const longest = highest(entries, (entry) => Number(keyOf(entry)))!;
    list.style.setProperty(`--${name}-length`, `${cellOf(longest).length}ch`);
  }
}

function amountColumn(title: string, name: string, keyOf: (entry: Entry) => number): EntryColumn {
  return { title, name, isAmount: true, keyOf, cellOf: (entry) => grouped(keyOf(entry)) };
}

function textColumn(title: string, name: string, textOf: (entry: Entry) => string): EntryColumn {
  return { title, name, keyOf: (entry) => textOf(entry) || undefined, cellOf: textOf };
}

function apiCell({ title }: Entry): (Node | string)[] {
  const at = title.lastIndexOf(" ");
  return [make("b", {}, title.slice(0, at)), title.slice(at)];
}

/** The bar grows with each digit, so 1 ms and 5 s both show. That of a long poll is faint. */
function latencyCell({ row, length }: Entry): (Node | string)[] {
  if (row!.latencyMs === null) return [];
  const bar = make("i", { className: row!.maxWaitMs > 0 ? "poll" : "" });
  bar.style.setProperty("--share", Math.min(Math.log10(1 + length) / 4, 1).toFixed(2));
  return [formatMs(row!.latencyMs), bar];
}

/** The rule of an injected fault is too long for a row. */
function problemCell({ problems, hasFailed, row }: Entry): (Node | string)[] {
  const text = problems.filter((problem) => !problem.startsWith("injected (")).join(", ");
  return [
    ...(row?.injected === undefined ? [] : [make("small", {}, "injected"), " "]),
    ...(text === "" ? [] : [make("em", { className: hasFailed ? "no" : "" }, text), " "]),
  ];
}
