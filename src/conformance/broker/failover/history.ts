import type { PartitionAddress } from "../durability/client.ts";
import type { FailoverSymptom } from "./symptoms.ts";

/** Who told a client something, and when. */
export interface Telling {
  /** `node 2`, or `the proxy`. */
  by: string;
  /** As `Date.now()` counts. */
  time: number;
}

/** A record at an offset, as a producer or a consumer heard of it. */
export interface ToldRecord {
  /** Its key and its value. No other record of the fault has it. */
  name: string;
  partition: PartitionAddress;
  /** -1 if the response had none. */
  offset: number;
  acknowledged?: Telling;
  delivered?: Telling;
}

/** A transaction is `unknown` from its request to commit until the response. Without that request, it's `aborted`. */
export interface ToldTransaction {
  name: string;
  state: "aborted" | "unknown" | "committed";
  /** The response to its commit. */
  committed?: Telling;
  /** Whether its producer may still ask to commit it. */
  isOpen: boolean;
}

/** One offset that a group has tried to commit. Without an acknowledgement, it can take effect at any time, or never. */
export interface SentCommit {
  offset: number;
  acknowledged?: Telling;
  transaction: ToldTransaction | undefined;
}

/** The commits of one group for one partition, in the order in which they were sent. */
export interface CommitSeries {
  groupId: string;
  partition: PartitionAddress;
  commits: SentCommit[];
}

/** One thing that isn't as a client was told. */
export interface HistoryDifference {
  symptom: FailoverSymptom;
  /** The record, transaction or commit. With the symptom, it identifies the difference. */
  subject: string;
  /** The name of its partition or group. */
  place?: string;
  /** What a client was told. The text follows the name of the node. */
  told?: (Telling & { text: string }) | undefined;
  /** What the cluster does instead, without a full stop. */
  found: string;
  /** Whether `told` was already wrong, whatever has happened since. `found` then says why. */
  wasWrongAtOnce?: true;
  /** Whether the record may only be hidden, because consumers can't get that far. */
  isBeyondEnd?: boolean;
  /** The record that an open transaction hides. */
  hiddenName?: string;
}

/** How much of the load the cluster has acknowledged. */
export type LoadCounts = Record<"records" | "transactions" | "commits", number>;

/** What the cluster has told the clients during one fault. */
export class ClientHistory {
  /** The transaction of each record that has one, by the record's name. */
  readonly transactions: Map<string, ToldTransaction> = new Map();
  /** The commits that were accepted from replaced producers, by their transactional IDs. */
  readonly unfenced: Map<string, Telling> = new Map();
  /** The first wrong response of each kind that a running client got, for each partition and group. */
  readonly incidents: Map<string, HistoryDifference> = new Map();
  /** The next offset of each running consumer. */
  readonly positions: Map<PartitionAddress, number> = new Map();
  readonly #records = new Map<string, ToldRecord>();
  readonly #series = new Map<string, CommitSeries>();
  readonly #lastOffsets = new Map<PartitionAddress, number>();
  #serial = 0;

  get records(): ToldRecord[] {
    return [...this.#records.values()];
  }

  get commitSeries(): CommitSeries[] {
    return [...this.#series.values()];
  }

  countAcknowledged(): LoadCounts {
    const recordNames = this.records.filter(({ acknowledged }) => acknowledged).map(({ name }) => name);
    const transactions = [...this.transactions.values()].filter(({ committed }) => committed);
    const commits = this.commitSeries.flatMap((series) => series.commits).filter(({ acknowledged }) => acknowledged);
    return { records: new Set(recordNames).size, transactions: new Set(transactions).size, commits: commits.length };
  }

  /** Returns a new name for a record or a transaction. */
  makeName(kind: "r" | "t"): string {
    return `${kind}${++this.#serial}`;
  }

  /** Whether a record can be one of the load's. A broken cluster can return any number of others. */
  hasMade(name: string): boolean {
    return Number(name.slice(1)) <= this.#serial;
  }

  /** Only the first acknowledgement and the first delivery at each offset are kept. */
  noteRecord(how: "acknowledged" | "delivered", record: ToldRecord, telling: Telling): void {
    const key = `${record.name} ${record.partition.index} ${record.offset}`;
    const known = this.#records.getOrInsert(key, record);
    known[how] ??= telling;
    if (how === "acknowledged") this.#lastOffsets.set(record.partition, record.offset);
  }

  /** Returns the offset in a partition's latest acknowledgement, or -1. */
  findLastOffset(partition: PartitionAddress): number {
    return this.#lastOffsets.get(partition) ?? -1;
  }

  /** Returns the offset of a partition's last record in a committed transaction, or -1. */
  findLastCommittedOffset(partition: PartitionAddress): number {
    const isCommitted = ({ name }: ToldRecord): boolean => this.transactions.get(name)?.state === "committed";
    return this.records.findLast((record) => record.partition === partition && isCommitted(record))?.offset ?? -1;
  }

  listGroupSeries(groupId: string): CommitSeries[] {
    return this.commitSeries.filter((series) => series.groupId === groupId);
  }

  /** Adds a commit with a higher offset than all before. */
  addCommit(groupId: string, partition: PartitionAddress, transaction?: ToldTransaction): SentCommit {
    const key = `${groupId} ${partition.index}`;
    const series = this.#series.getOrInsert(key, { groupId, partition, commits: [] });
    const commit = { offset: ++this.#serial, transaction };
    series.commits.push(commit);
    return commit;
  }
}
