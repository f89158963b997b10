import { sumOf } from "../../../core/collections/index.ts";
import { isRecordConfirmed } from "../../ledger/index.ts";
import { casesOf, copiesOf, isHarmlessAbort, type RecordCase } from "./record-cases.ts";
import type { ReplayFinder } from "./repeats.ts";
import { hasRetry, offsetOf, type WatchedRecord } from "./watched-try.ts";

/** The records of one client and topic that have the same case. If they were given up, they also have the same reason. */
export interface CaseGroup {
  kind: RecordCase;
  topic: string;
  count: number;
  example: WatchedRecord;
}

const MAX_GROUPS = 1000;
const MAX_COPIES = 1_000_000;

/** Counts what became of records. */
export class Tally {
  /** A record counts once, however often it was sent. */
  sent = 0;
  /** Those that equal another record, and count as new ones. */
  repeated = 0;
  /** Those whose transaction was aborted without harm. */
  rolledBack = 0;
  /** Those in doubt that are stored at least once. */
  storedDespite = { unanswered: 0, ambiguous: 0 };
  /** The offsets of each duplicate after its first copy, by the name of their partition. */
  copies: Map<string, Set<number>> = new Map();
  /** How many of them come from repeated work instead of a retry, by the name of their partition. */
  redoneCopies: Map<string, number> = new Map();
  /** The keys of the clients that sent a record again after a failure. */
  retriers: Set<string> = new Set();
  /** As in its table. */
  isFull = false;
  wasCrowded = false;
  #copyCount = 0;
  #stored = new Map<string, number>();
  readonly #groups = new Map<string, CaseGroup>();

  get groups(): CaseGroup[] {
    return [...this.#groups.values()];
  }

  get stored(): number {
    return sumOf([...this.#stored.values()], (count) => count);
  }

  storedIn(topic: string): number {
    return this.#stored.get(topic) ?? 0;
  }

  countOf(kind: RecordCase, topic?: string): number {
    const own = this.groups.filter((group) => group.kind === kind && (topic === undefined || group.topic === topic));
    return sumOf(own, ({ count }) => count);
  }

  copy(): Tally {
    const copy = Object.assign(new Tally(), structuredClone({ ...this }));
    copy.#stored = new Map(this.#stored);
    copy.#copyCount = this.#copyCount;
    for (const [key, group] of this.#groups) copy.#groups.set(key, { ...group });
    return copy;
  }

  addStored(topic: string, count: number): void {
    this.sent += count;
    this.#stored.set(topic, this.storedIn(topic) + count);
  }

  add(record: WatchedRecord, replays: ReplayFinder): void {
    const { client, partition } = record.tries[0].batch;
    const copies = copiesOf(record);
    const isRolledBack = copies.length === 0 && isHarmlessAbort(record.tries, replays);
    if (copies.length > 0) this.addStored(partition.topic, 1);
    else this.sent++;
    if (hasRetry(record)) this.retriers.add(client.key);
    if (isRolledBack) this.rolledBack++;
    else if (record.hasTwins) this.repeated++;
    for (const [index, copy] of copies.slice(1).entries()) {
      const former = copies[index]!;
      const isRedone = isRecordConfirmed(former) || replays.between(former, copy)?.isUncommitted === true;
      this.#addCopy(copy.batch.partition.name, offsetOf(copy), isRedone);
    }
    for (const kind of casesOf(record, copies, isRolledBack, replays)) {
      const own = `${kind} ${partition.topic} ${client.key} ${kind === "givenUp" ? reasonOf(record) : ""}`;
      const key = this.#groups.has(own) || this.#groups.size < MAX_GROUPS ? own : kind;
      const group = this.#groups.getOrInsert(key, { kind, topic: partition.topic, count: 0, example: record });
      group.count++;
      if (copies.length > 0 && (kind === "unanswered" || kind === "ambiguous")) this.storedDespite[kind]++;
    }
  }

  #addCopy(partition: string, offset: number | undefined, isRedone: boolean): void {
    if (offset === undefined || this.#copyCount++ >= MAX_COPIES) return;
    this.copies.getOrInsertComputed(partition, () => new Set()).add(offset);
    if (isRedone) this.redoneCopies.set(partition, (this.redoneCopies.get(partition) ?? 0) + 1);
  }
}

/** Says why a record isn't stored: its transaction wasn't committed, or its last try got an error or no response. */
function reasonOf({ tries }: WatchedRecord): number | "uncommitted" | "unanswered" {
  const { transaction, heard, errorCode } = tries.at(-1)!.batch;
  if (transaction) return "uncommitted";
  return heard === "error" ? errorCode : "unanswered";
}
