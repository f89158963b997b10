/** The columns of the report. Each fault has a check for each. */
export const FAILOVER_COLUMNS = {
  records: "An acknowledged or delivered record is there once, at its offset.",
  transactions: "A transaction is whole or invisible, and a replaced producer can't commit.",
  commits: "A group's committed offset doesn't go back.",
  failover: "Writes, reads and commits resume within the limit, and no node exits.",
} as const;

/** A column's part of a check's ID. */
export type FailoverColumn = keyof typeof FAILOVER_COLUMNS;

/** Why a column's checks have no verdict. */
export type ColumnGaps = Partial<Record<FailoverColumn, { result: "absent" | "skipped"; reason: string }>>;

/** Gives a column no result. Its first reason stays. */
export function skipColumn(gaps: ColumnGaps, column: FailoverColumn, reason: string): void {
  gaps[column] ??= { result: "skipped", reason };
}

/** What a client of the load does. */
export type LoadActivity = "writes" | "reads" | "transactions" | "commits";

/** What can go wrong. */
export type FailoverSymptom =
  | "lost"
  | "moved"
  | "duplicated"
  | "torn"
  | "leaked"
  | "unfenced"
  | "hidden"
  | "rewound"
  | "crash"
  | `${LoadActivity}-stop`;

/** How the report shows a symptom. `unit` is what it counts. */
interface SymptomText {
  column: FailoverColumn;
  cell: string;
  unit: string;
  title: string;
}

// biome-ignore format: a table
/** The worst comes first. */
export const FAILOVER_SYMPTOMS: Readonly<Record<FailoverSymptom, SymptomText>> = {
  lost: { column: "records", cell: "lost", unit: "record", title: "Records are gone" },
  moved: { column: "records", cell: "moved", unit: "record", title: "Records aren't at the offset that a client was told" },
  duplicated: { column: "records", cell: "twice", unit: "record", title: "Records are stored twice" },
  torn: { column: "transactions", cell: "torn", unit: "transaction", title: "Committed transactions aren't whole" },
  leaked: { column: "transactions", cell: "leaked", unit: "transaction", title: "Consumers get what aborted transactions wrote" },
  unfenced: { column: "transactions", cell: "unfenced", unit: "producer", title: "A replaced producer can commit" },
  hidden: { column: "transactions", cell: "hidden", unit: "partition", title: "An open transaction never ends" },
  rewound: { column: "commits", cell: "lost", unit: "commit", title: "A group's committed offset goes back" },
  crash: { column: "failover", cell: "crash", unit: "node", title: "A node exits by itself" },
  "writes-stop": { column: "failover", cell: "stuck", unit: "partition", title: "Writes don't resume" },
  "reads-stop": { column: "failover", cell: "stuck", unit: "partition", title: "Reads don't resume" },
  "transactions-stop": { column: "failover", cell: "stuck", unit: "producer", title: "Transactions don't resume" },
  "commits-stop": { column: "failover", cell: "stuck", unit: "group", title: "Commits don't resume" },
};
