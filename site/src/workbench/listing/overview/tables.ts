import { grouped } from "../../../../../src/core/text/index.ts";
import {
  countText,
  flowDelayText,
  type PartitionFigures,
  readerText,
} from "../../../../../src/troubleshoot/ledger/index.ts";
import { make } from "../../dom.ts";
import type { Figures } from "../listing.ts";
import { longName } from "../long-name.ts";
import type { Scope } from "../scope.ts";
import { seenCount, sizeText } from "./amounts.ts";
import type { ScopeButtons } from "./scope-buttons.ts";
import { SortableTable, type TableColumn } from "./sortable-table.ts";

/** A row of the table of clients. */
export type ClientRow = Figures["clients"][number];

/** A partition, and one of its readers if it has any. */
export interface PartitionRow {
  partition: PartitionFigures;
  reader: PartitionFigures["readers"][number] | undefined;
}

/** Makes the table of clients, with the one that sends most at the top. */
export function clientTable(buttons: ScopeButtons): SortableTable<ClientRow> {
  const nameOf = ({ clientId, host }: ClientRow): string => clientId || host;
  const count = (title: string, key: "exchanges" | "failed"): TableColumn<ClientRow> => ({
    title,
    isAmount: true,
    keyOf: (row) => row[key],
    cellOf: (row) => make("span", { className: key === "failed" && row[key] ? "no" : "" }, grouped(row[key])),
  });
  const size = (title: string, key: "requestBytes" | "responseBytes"): TableColumn<ClientRow> => ({
    title,
    isAmount: true,
    hasBar: true,
    keyOf: (row) => row[key],
    cellOf: (row) => sizeText(row[key]),
  });
  const columns: TableColumn<ClientRow>[] = [
    { title: "Client", keyOf: nameOf, cellOf: (row) => linkOf(buttons, { clientId: nameOf(row) }, nameOf(row)) },
    { title: "Host", keyOf: ({ host }) => host, cellOf: ({ host }) => host },
    { title: "Library", keyOf: ({ software }) => software ?? undefined, cellOf: ({ software }) => software ?? "-" },
    count("Exchanges", "exchanges"),
    count("Failed", "failed"),
    size("Sent", "requestBytes"),
    size("Received", "responseBytes"),
  ];
  return new SortableTable("Clients", columns, "Sent");
}

/** Makes the table of partitions, with the highest lag at the top. */
export function partitionTable(buttons: ScopeButtons): SortableTable<PartitionRow> {
  const nameOf = ({ partition: { topic, partition } }: PartitionRow): string => `${topic}-${partition}`;
  const ofPartition = (title: string, key: "confirmed" | "end"): TableColumn<PartitionRow> => ({
    title,
    isAmount: true,
    keyOf: ({ partition }) => seenCount(partition, key),
    cellOf: ({ partition }) => countText(partition, key),
  });
  const ofReader = (title: string, key: "fetched" | "committed" | "lag"): TableColumn<PartitionRow> => ({
    title,
    isAmount: true,
    keyOf: ({ reader }) => reader && seenCount(reader, key),
    cellOf: ({ reader }) => (reader ? countText(reader, key) : "-"),
  });
  const partitionCell = (row: PartitionRow): Node =>
    linkOf(buttons, { topic: row.partition.topic, partition: row.partition.partition }, nameOf(row));
  const readerCell = ({ reader }: PartitionRow): Node | string => {
    if (!reader) return "-";
    const scope = reader.group === null ? { clientId: reader.clientId! } : { group: reader.group };
    return linkOf(buttons, scope, readerText(reader));
  };
  const columns: TableColumn<PartitionRow>[] = [
    { title: "Partition", keyOf: nameOf, cellOf: partitionCell },
    { title: "Group", keyOf: ({ reader }) => reader && readerText(reader), cellOf: readerCell },
    ofPartition("Confirmed", "confirmed"),
    ofReader("Read", "fetched"),
    ofPartition("End", "end"),
    ofReader("Commit", "committed"),
    { ...ofReader("Lag", "lag"), hasBar: true },
    {
      title: "Delay",
      isAmount: true,
      keyOf: ({ reader }) => reader?.delayMs ?? undefined,
      cellOf: ({ reader }) => (reader ? flowDelayText(reader) : "-"),
    },
  ];
  return new SortableTable("Partitions", columns, "Lag");
}

/** Returns a row for each reader of each partition. */
export function partitionRowsOf(partitions: readonly PartitionFigures[]): PartitionRow[] {
  return partitions.flatMap((partition) =>
    (partition.readers.length > 0 ? partition.readers : [undefined]).map((reader) => ({ partition, reader })),
  );
}

function linkOf(buttons: ScopeButtons, scope: Scope, name: string): HTMLElement {
  return buttons.make(scope, "link", longName(name, 12));
}
