/** The model that judges all durability checks. It knows what the broker has confirmed, and what that obliges it to return. @module */

import { DurabilityFault, type FaultFacts, LOST, REUSED_OFFSET } from "../results/durability-fault.ts";
import type { WrittenContent } from "./records.ts";

/** A transaction. If a commit fails, its result is unknown until a reader sees it. */
export interface ModelTransaction {
  state: "open" | "committed" | "aborted" | "unknown";
  /** How many restarts came before its start, and before its end. */
  startLife: number;
  endLife?: number;
}

/** A record that kwire has sent. Without an offset, it may be in the log or not. */
export interface ModelRecord {
  content: WrittenContent;
  log: LogModel;
  transaction: ModelTransaction | undefined;
  /** How many restarts came before it. */
  life: number;
  offset?: number;
  /** Whether it was acknowledged while SIGTERM was stopping the broker. */
  isFromShutdown?: boolean;
  wasRetried?: boolean;
}

/** An offset that kwire has sent for its group. */
export interface ModelCommit {
  groupId: string;
  /** How many restarts came before it. */
  life: number;
  offset: number;
  metadata: string;
  transaction: ModelTransaction | undefined;
  isAcknowledged: boolean;
}

/** What a consumer makes of a Fetch response. */
export interface ModelFetch {
  /** `record` is undefined if kwire never sent it. */
  records: { offset: number; record: ModelRecord | undefined; changedField: string | undefined }[];
  nextOffset: number;
  highWatermark: number;
  lastStableOffset: number;
}

const RETURNS_IT = "Kafka returns it.";

/** One partition. Each method that judges a response throws a {@link DurabilityFault}. */
export class LogModel {
  /** Follows an offset in a sentence: ` of partition 1`. It is empty if the check has one partition. */
  readonly place: string;
  startOffset = 0;
  /** The offset after the last record that is known. Markers and unanswered writes may follow. */
  endOffset = 0;
  isDeleted = false;
  /** The groups' commits, in the order in which they were sent. */
  readonly commits: ModelCommit[] = [];
  #life = 0;
  /** The latest offset that ListOffsets has returned. */
  #listedEnd = 0;
  /** What Produce has returned for each retry, by the batch's first record. With -1, it only said that it has the batch. */
  readonly #retries = new Map<ModelRecord, number>();
  /** Kafka only saves the start of a log now and then, so SIGKILL can bring deleted records back. */
  #mayStartEarlier = false;
  readonly #records = new Map<number, ModelRecord>();

  constructor(place: string, life: number) {
    this.place = place;
    this.#life = life;
  }

  noteRestart(wasKilled: boolean): void {
    this.#life++;
    this.#mayStartEarlier ||= wasKilled && this.startOffset > 0;
  }

  /** Returns the offset at a share of the way through the log. */
  findOffset(percent: number): number {
    return this.startOffset + Math.floor(((this.endOffset - this.startOffset) * percent) / 100);
  }

  /** Returns the known records from an offset on, in order. */
  listRecords(fromOffset: number = this.startOffset): ModelRecord[] {
    return [...this.#records.values()]
      .filter(({ offset }) => offset! >= fromOffset)
      .sort((a, b) => a.offset! - b.offset!);
  }

  /** Returns the records that a reader must get. With read_committed, an open transaction holds back all that follow it. */
  listOwed(fromOffset: number, isCommitted: boolean): ModelRecord[] {
    const records = this.listRecords(fromOffset);
    if (!isCommitted) return records;
    const stableEnd = this.listRecords(0).find(({ transaction }) => transaction?.state === "open")?.offset ?? Infinity;
    return records.filter(
      ({ offset, transaction }) => offset! < stableEnd && (transaction?.state ?? "committed") === "committed",
    );
  }

  /** @param endBefore the log's end when the batch was first sent */
  judgeWrite(batch: readonly ModelRecord[], baseOffset: number, endBefore: number): void {
    // Only a reader can tell whether a retry with another offset is stored twice.
    if (batch[0]!.wasRetried && (batch[0]!.offset !== undefined || baseOffset === -1)) {
      this.#retries.set(batch[0]!, baseOffset);
      return;
    }
    if (baseOffset >= endBefore && baseOffset < this.#listedEnd && !batch[0]!.wasRetried)
      fail({
        title: "ListOffsets returns a latest offset that is too high",
        found: `ListOffsets returned ${this.#listedEnd}${this.place}, but the next record gets offset ${baseOffset}.`,
        expected: "Kafka returns the next record's offset.",
      });
    if (
      baseOffset < endBefore ||
      batch.some((record, index) => (this.#records.get(baseOffset + index) ?? record) !== record)
    )
      fail({
        title:
          this.startOffset === endBefore && endBefore > 0
            ? "an emptied log gives out its old offsets again"
            : REUSED_OFFSET,
        found: `Produce returns offset ${baseOffset}${this.place} for a new record, but the offsets up to ${this.endOffset - 1} are taken.`,
        expected: "Kafka never gives out an offset twice.",
      });
    for (const [index, record] of batch.entries()) this.#place(record, baseOffset + index);
  }

  /** @param owed the result of `listOwed`, from before the request was sent */
  judgeFetch(fetchOffset: number, isCommitted: boolean, owed: readonly ModelRecord[], fetched: ModelFetch): void {
    const returned = new Set<ModelRecord>();
    for (const { offset, record, changedField } of fetched.records) {
      if (record?.log !== this) this.#rejectStranger(offset, record);
      if (returned.has(record) && record.offset === offset)
        fail({
          title: "a record is in the log twice",
          found: `Fetch returns offset ${offset}${this.place} twice.`,
          expected: "Kafka returns it once.",
        });
      this.#place(record, offset, returned.has(record) || (record.offset ?? offset) < fetchOffset);
      returned.add(record);
      if (changedField)
        fail({
          title: `records don't keep their ${changedField}`,
          found: `Fetch returns offset ${offset}${this.place}, but not with its ${changedField}.`,
          expected: "Kafka returns the record as it was written.",
        });
      if (isCommitted) this.#judgeVisible(record);
    }
    if (isCommitted)
      for (const record of this.listRecords(fetchOffset))
        if (record.transaction?.state === "unknown" && record.offset! < fetched.nextOffset)
          record.transaction.state = "aborted";
    const missing = owed.find((record) => !returned.has(record));
    // A response may end anywhere, as long as the reader gets further.
    if (missing && (missing.offset! < fetched.nextOffset || fetched.nextOffset === fetchOffset))
      fail(isCommitted ? this.#describeHidden(missing, fetched) : this.#describeMissing(missing, fetchOffset, fetched));
  }

  judgeOffsets(earliest: number, latest: number): void {
    if (earliest !== this.startOffset && !(this.#mayStartEarlier && earliest >= 0 && earliest < this.startOffset))
      fail({
        title:
          earliest < this.startOffset
            ? "a log starts before its deleted records again"
            : "ListOffsets returns the wrong earliest offset",
        found: `ListOffsets returns ${earliest} as the earliest offset${this.place}.`,
        expected: `Kafka returns ${this.startOffset}.`,
        wait: "usual",
      });
    if (latest < this.endOffset)
      fail({
        title: "ListOffsets returns a latest offset that is too low",
        found: `ListOffsets returns ${latest} as the latest offset${this.place}.`,
        expected: `Kafka returns at least ${this.endOffset}.`,
        wait: "usual",
      });
    this.#listedEnd = latest;
  }

  /** Call it after the whole log was read. */
  judgeRetries(): void {
    for (const [{ offset }, returned] of this.#retries) {
      if (offset === undefined)
        fail({
          title: "a retry counts as stored, although the log lacks its batch",
          found: "Fetch doesn't return that batch.",
          expected: RETURNS_IT,
        });
      if (returned !== -1 && returned !== offset)
        fail({
          title: "a retry gets the wrong offset",
          found: `Produce returns offset ${returned} for the retry.`,
          expected: `Kafka returns ${offset}, where the batch is.`,
        });
    }
  }

  /** An earlier offset is right too, if it has a marker or an unanswered write. */
  judgeTimeLookup(time: number, offset: number): void {
    const expectedOffset = this.listRecords().find(({ content }) => content.timestamp >= time)!.offset!;
    if (offset === expectedOffset || (offset >= 0 && offset < expectedOffset && !this.#records.has(offset))) return;
    fail({
      title: "ListOffsets doesn't find a record by its timestamp",
      found: `ListOffsets returns ${offset} for the timestamp of offset ${expectedOffset}${this.place}.`,
      expected: `Kafka returns ${expectedOffset}.`,
      wait: "usual",
    });
  }

  /** The group has its last confirmed commit, or a later one whose result is unknown. */
  judgeCommit(groupId: string, offset: number, metadata: string): void {
    const commits = this.commits.filter((commit) => commit.groupId === groupId);
    const findState = ({ transaction, isAcknowledged }: ModelCommit): ModelTransaction["state"] =>
      transaction?.state ?? (isAcknowledged ? "committed" : "unknown");
    const confirmedAt = commits.findLastIndex((commit) => findState(commit) === "committed");
    const confirmed = commits[confirmedAt];
    const returnedAt = commits.findLastIndex((commit) => commit.offset === offset);
    const returned = commits[returnedAt];
    const found = `OffsetFetch returns ${offset} as the group's offset${this.place}.`;
    // While Kafka loads its offsets, it returns an error. A consumer would act on any offset at once.
    const isFromBeforeRestart = confirmed !== undefined && confirmed.life < this.#life;
    const facts = {
      found,
      expected: `Kafka returns ${confirmed?.offset ?? -1}.`,
      wait: confirmed?.transaction ? "long" : isFromBeforeRestart ? "inCluster" : "usual",
    } as const;
    if (!returned && offset !== -1)
      fail({ ...facts, title: "a group has an offset that it didn't commit for this topic and partition" });
    if (returned && ["open", "aborted"].includes(findState(returned)))
      fail({ ...facts, title: "a group has the offset of a transaction that wasn't committed" });
    if (returnedAt < confirmedAt)
      fail({
        ...facts,
        title: confirmed!.transaction
          ? "the offset of a committed transaction is lost"
          : "a group's last commit is lost",
      });
    if (returned?.metadata && returned.metadata !== metadata)
      fail({
        title: "a commit loses its metadata",
        found: `OffsetFetch returns offset ${offset} without its metadata.`,
        expected: `Kafka returns "${returned.metadata}".`,
      });
  }

  /** Returns the title and the key for a record that the log doesn't have. */
  describeLoss({ life, isFromShutdown }: ModelRecord): Pick<FaultFacts, "title" | "key"> {
    if (isFromShutdown) return { title: "records that were acknowledged during the shutdown are gone" };
    return life < this.#life
      ? { title: "acknowledged records are gone", key: LOST }
      : { title: "a new record can't be fetched" };
  }

  /** Each record has one offset, and each offset one record. */
  #place(record: ModelRecord, offset: number, isSecondCopy = false): void {
    if ((record.offset ?? offset) !== offset) {
      const found = `Fetch returns the record of offset ${record.offset}${this.place} at offset ${offset}${isSecondCopy ? " too" : ""}.`;
      if (!isSecondCopy)
        fail({
          title: "a record has another offset than it was given",
          found,
          expected: `Kafka returns it at offset ${record.offset}.`,
        });
      fail({
        title: record.wasRetried ? "a retry is stored twice" : "a record is in the log twice",
        found,
        expected: "Kafka returns it once.",
      });
    }
    const earlier = this.#records.get(offset) ?? record;
    if (earlier !== record)
      fail({
        ...this.describeLoss(earlier),
        found: `Fetch returns another record at offset ${offset}${this.place}.`,
        expected: "Kafka returns the one that it acknowledged.",
      });
    record.offset = offset;
    this.#records.set(offset, record);
    this.endOffset = Math.max(this.endOffset, offset + 1);
  }

  #rejectStranger(offset: number, record: ModelRecord | undefined): never {
    const stranger = record?.log.isDeleted ? "a record of the deleted topic" : "a record that wasn't written there";
    fail({
      title: `a partition has ${stranger}`,
      found: `Fetch returns ${stranger}, at offset ${offset}${this.place}.`,
      expected: "Kafka only returns the partition's own records.",
      // Kafka serves the log of a deleted topic for a moment.
      ...(record?.log.isDeleted && { wait: "usual" }),
    });
  }

  #judgeVisible({ transaction, offset }: ModelRecord): void {
    if (transaction?.state === "unknown") transaction.state = "committed";
    if (!transaction || transaction.state === "committed") return;
    fail({
      title: `consumers get ${transaction.startLife === transaction.endLife ? "aborted" : "uncommitted"} records of ${this.#nameTransaction(transaction)}`,
      needsMarker: true,
      found: `Fetch with read_committed delivers offset ${offset}${this.place}.`,
      expected:
        transaction.state === "open"
          ? "Kafka holds it back, because its transaction is open."
          : "Kafka lists its transaction in `abortedTransactions`, so consumers skip it.",
    });
  }

  #describeMissing(record: ModelRecord, fetchOffset: number, { nextOffset, highWatermark }: ModelFetch): FaultFacts {
    const offset = `offset ${record.offset}${this.place}`;
    const isLogShort = highWatermark <= record.offset!;
    // A wrong index can hide a record that the log still has.
    const naming = isLogShort ? this.describeLoss(record) : { title: "Fetch misses records below the high watermark" };
    if (nextOffset > fetchOffset)
      return {
        ...naming,
        found: `Fetch from offset ${fetchOffset} skips ${offset}${describeSize(record)}.`,
        expected: RETURNS_IT,
      };
    return {
      ...naming,
      found: `Fetch doesn't return ${offset}, and the high watermark is ${highWatermark}.`,
      expected: RETURNS_IT,
      wait: "usual",
    };
  }

  #describeHidden({ offset, transaction }: ModelRecord, { nextOffset, lastStableOffset }: ModelFetch): FaultFacts {
    if (nextOffset > offset!) {
      const title = `consumers miss ${transaction ? `committed records of ${this.#nameTransaction(transaction)}` : "records outside transactions"}`;
      return {
        title,
        found: `Fetch with read_committed skips offset ${offset}${this.place}.`,
        expected: "Kafka delivers it.",
        needsMarker: true,
      };
    }
    return {
      title: "consumers with read_committed get no further, although no transaction holds them back",
      found: `Fetch with read_committed doesn't reach offset ${offset}${this.place}, and the last stable offset is ${lastStableOffset}.`,
      expected: RETURNS_IT,
      wait: "long",
      needsMarker: true,
    };
  }

  /** A broker restores each of these kinds with other code. */
  #nameTransaction({ startLife, endLife = this.#life }: ModelTransaction): string {
    if (startLife < endLife) return "a transaction that was open at the stop";
    return endLife < this.#life ? "a transaction that had ended before the stop" : "a new transaction";
  }
}

function fail(facts: FaultFacts): never {
  throw new DurabilityFault(facts);
}

/** A record that doesn't fit into a response must end it. */
function describeSize({ content: { value } }: ModelRecord): string {
  return value && value.length >= 10_000 ? `, which has ${Math.round(value.length / 1000)} kB` : "";
}
