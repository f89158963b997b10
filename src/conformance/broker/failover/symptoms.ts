/** The columns of the report. Each fault has a check for each. */
export const FAILOVER_COLUMNS = {
  records:
    "An acknowledged or delivered record is there once, at its offset, and a leader doesn't refuse a valid offset or batch.",
  transactions: "A transaction is whole or invisible, and a replaced producer can't commit.",
  commits: "A group's committed offset doesn't go back, even for a moment.",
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

/**
 * What can go wrong. These symptoms cover the following anomalies of Jepsen's Kafka workload:
 * - `lost-write` and `unseen`: `lost`, `torn` and `hidden`.
 * - `inconsistent-offsets`: `moved` and `lost`.
 * - `duplicate`: `duplicated`.
 * - `G1a`, and a `precommitted-read` whose transaction aborts: `leaked`.
 * - `poll-skip` and `int-poll-skip`: `skipped`.
 *
 * None covers `nonmonotonic-poll`, because the consumers drop the records before their position, and don't rebalance.
 * None covers `nonmonotonic-send`, because kwire doesn't compare the order of a producer's records. None covers
 * `int-send-skip`, `G0` or `G1c`, because Kafka lets transactions interleave their writes, and the load's don't read.
 */
export type FailoverSymptom =
  | "lost"
  | "moved"
  | "duplicated"
  | "skipped"
  | "out-of-range"
  | "out-of-order"
  | "forgotten"
  | "low-end"
  | "torn"
  | "leaked"
  | "unfenced"
  | "hidden"
  | "rewound"
  | "stale"
  // An exit after a pause doesn't count: a node may exit on purpose if the cluster has gone on without it.
  | "crash"
  | "lagging"
  | `${LoadActivity}-stop`;

/** How the report shows a symptom. `unit` is what it counts. */
interface SymptomText {
  column: FailoverColumn;
  cell: string;
  unit: string;
  title: string;
  /** What a real client does then. Only for what a running client meets, which a loss can explain. */
  effect?: string;
  /** Whether something is missing from its place. */
  isLoss?: true;
}

// biome-ignore format: a table
/** The worst comes first. */
export const FAILOVER_SYMPTOMS: Readonly<Record<FailoverSymptom, SymptomText>> = {
  lost: { column: "records", cell: "lost", unit: "record", title: "Records are gone", isLoss: true },
  moved: { column: "records", cell: "moved", unit: "record", title: "Records aren't at the offset that a client was told", isLoss: true },
  duplicated: { column: "records", cell: "twice", unit: "record", title: "Records are stored twice" },
  skipped: { column: "records", cell: "skipped", unit: "record", title: "A running consumer never gets some records",
    effect: "A real consumer skips them without an error." },
  "out-of-range": { column: "records", cell: "reset", unit: "partition", title: "A leader refuses a consumer's valid offset",
    effect: "A real consumer then follows auto.offset.reset, so it skips or repeats records." },
  "out-of-order": { column: "records", cell: "refused", unit: "partition", title: "A leader refuses an idempotent producer's next batch",
    effect: "librdkafka then stops with a fatal error." },
  forgotten: { column: "records", cell: "refused", unit: "partition", title: "A leader forgets an idempotent producer",
    effect: "In a transaction, librdkafka must then abort. Otherwise it stops with a fatal error if the batch was a retry." },
  "low-end": { column: "records", cell: "short", unit: "partition", title: "ListOffsets returns an end that is too low",
    effect: "A real consumer that stops at that end misses records, and one that starts there gets old ones." },
  torn: { column: "transactions", cell: "torn", unit: "transaction", title: "Committed transactions aren't whole", isLoss: true },
  leaked: { column: "transactions", cell: "leaked", unit: "transaction", title: "Consumers get what aborted transactions wrote" },
  unfenced: { column: "transactions", cell: "unfenced", unit: "producer", title: "A replaced producer can commit" },
  hidden: { column: "transactions", cell: "hidden", unit: "partition", title: "An open transaction never ends" },
  rewound: { column: "commits", cell: "lost", unit: "commit", title: "A group's committed offset goes back", isLoss: true },
  stale: { column: "commits", cell: "stale", unit: "group", title: "A coordinator returns an outdated offset",
    effect: "A real consumer that starts at that moment repeats records. If it gets no offset, it follows auto.offset.reset, and may skip records." },
  crash: { column: "failover", cell: "crash", unit: "node", title: "A node exits by itself" },
  lagging: { column: "failover", cell: "lags", unit: "partition", title: "A node that has returned doesn't catch up" },
  "writes-stop": { column: "failover", cell: "stuck", unit: "partition", title: "Writes don't resume" },
  "reads-stop": { column: "failover", cell: "stuck", unit: "partition", title: "Reads don't resume" },
  "transactions-stop": { column: "failover", cell: "stuck", unit: "producer", title: "Transactions don't resume" },
  "commits-stop": { column: "failover", cell: "stuck", unit: "group", title: "Commits don't resume" },
};
