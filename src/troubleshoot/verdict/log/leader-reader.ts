import { groupsOf } from "../../../core/collections/index.ts";
import { errorCodes, retriable } from "../../../core/messages/index.ts";
import type { BrokerClient, FetchedPartition } from "../../../live/cluster/index.ts";
import type { PartitionLog } from "./partition-log.ts";
import { describeRefusal } from "./refusal.ts";

/** The limits of the read, for all leaders together. */
export interface ReadBudget {
  records: number;
  /** In the time of `performance.now`. */
  deadline: number;
}

const EARLIEST = -2;
const LATEST = -1;
const MAX_BYTES = 1 << 20;

/** Reads partitions from their leader, once up to their high watermarks. A partition that fails gets its `problem`. */
export class LeaderReader {
  /** The partitions for which another try is useless. */
  readonly hopeless: Set<PartitionLog> = new Set();
  readonly #leader: BrokerClient;
  readonly #budget: ReadBudget;

  constructor(leader: BrokerClient, budget: ReadBudget) {
    this.#leader = leader;
    this.#budget = budget;
  }

  /** @throws KwireError if the connection fails */
  async read(logs: readonly PartitionLog[]): Promise<void> {
    for (const log of logs) log.problem = undefined;
    await this.#findStarts(logs.filter(({ position }) => position === undefined));
    await this.#readToWatermarks(logs.filter(({ problem }) => !problem));
    await this.#checkEnds(logs.filter((log) => !log.problem && mayGrow(log)));
  }

  async #findStarts(logs: readonly PartitionLog[]): Promise<void> {
    const unplaced = logs.filter(({ range }) => range.unplaced);
    const starts = await this.#listOffsets(logs, () => EARLIEST);
    const ends = await this.#listOffsets(unplaced, () => LATEST);
    const byTime = await this.#listOffsets(unplaced, ({ range }) => Math.max(range.unplaced!.lowestTimestamp, 0));
    for (const log of logs.filter(({ problem }) => !problem)) {
      const { start, unplaced, isFromEarliest } = log.range;
      const logStart = starts.get(log) ?? 0;
      // A broker that sets the timestamps may have another clock, so the count is a second guess.
      const byCount = Math.min(start, ends.get(log) ?? start) - (unplaced?.count ?? 0);
      const wanted = Math.max(Math.min(byCount, byTime.get(log) ?? byCount), 0);
      log.position = Number.isFinite(wanted) && !isFromEarliest ? Math.max(wanted, logStart) : logStart;
      log.hasGaps = logStart > start;
      log.mayLackStart = logStart > wanted;
    }
  }

  async #readToWatermarks(logs: readonly PartitionLog[]): Promise<void> {
    const budget = this.#budget;
    // Other producers may go on writing, so the first watermark counts.
    const watermarks = new Map<PartitionLog, number>();
    let open = logs;
    while (open.length > 0) {
      if (budget.records <= 0 || performance.now() > budget.deadline) return this.#giveUp(open, "it is too long");
      let hasMoved = false;
      for (const [log, { errorCode, highWatermark, records }] of await this.#fetch(open, 0)) {
        const { position, length } = log;
        if (errorCode !== errorCodes.OFFSET_OUT_OF_RANGE) this.#check(log, errorCode);
        if (errorCode !== 0 || !watermarks.has(log)) watermarks.set(log, errorCode === 0 ? Number(highWatermark) : 0);
        log.add(records, length + budget.records);
        budget.records -= log.length - length;
        hasMoved ||= log.position !== position;
      }
      open = open.filter((log) => !log.problem && log.position! < watermarks.get(log)!);
      if (!hasMoved) return this.#giveUp(open, "the broker sends no batches that kwire can read");
    }
  }

  /**
   * A fetch beyond the high watermark is only out of range if it's also beyond the leader's last record.
   * @source LocalLog.read
   */
  async #checkEnds(logs: readonly PartitionLog[]): Promise<void> {
    for (const [log, { errorCode }] of await this.#fetch(logs, 1))
      log.isWhole = errorCode === errorCodes.OFFSET_OUT_OF_RANGE;
  }

  async #listOffsets(
    logs: readonly PartitionLog[],
    timeOf: (log: PartitionLog) => number,
  ): Promise<Map<PartitionLog, number>> {
    const offsets = new Map<PartitionLog, number>();
    if (logs.length === 0) return offsets;
    const topics = groupsOf(logs, ({ topic }) => topic).map((own) => ({
      name: own[0].topic,
      partitions: own.map((log) => ({ partitionIndex: log.index, timestamp: BigInt(timeOf(log)) })),
    }));
    const response = await this.#leader.ask("ListOffsets", { replicaId: -1, topics });
    for (const [log, { errorCode, offset = -1n }] of this.#pairs(logs, response.topics)) {
      this.#check(log, errorCode);
      if (offset >= 0n) offsets.set(log, Number(offset));
    }
    return offsets;
  }

  /** @param ahead how far after its position each partition is asked */
  async #fetch(logs: readonly PartitionLog[], ahead: number): Promise<[PartitionLog, FetchedPartition][]> {
    if (logs.length === 0) return [];
    const topics = groupsOf(logs, ({ topic }) => topic).map((own) => ({
      topic: own[0].topic,
      partitions: own.map(({ index, position }) => ({
        partition: index,
        fetchOffset: BigInt(position! + ahead),
        partitionMaxBytes: MAX_BYTES,
      })),
    }));
    const { responses } = await this.#leader.ask("Fetch", { maxWaitMs: 0, minBytes: 0, maxBytes: MAX_BYTES, topics });
    return this.#pairs(logs, responses);
  }

  /** Finds the entry of each partition in a response. A throttled Fetch response has none. */
  #pairs<Entry extends { partitionIndex: number }>(
    logs: readonly PartitionLog[],
    topics: readonly { name?: string; topic?: string; partitions: readonly Entry[] }[],
  ): [PartitionLog, Entry][] {
    const entries = new Map<string, Entry>();
    for (const { name, topic = name, partitions } of topics)
      for (const entry of partitions) entries.set(`${topic}-${entry.partitionIndex}`, entry);
    for (const log of logs) if (!entries.has(log.name)) log.problem = "the broker's response lacks the partition";
    return logs.filter(({ name }) => entries.has(name)).map((log) => [log, entries.get(log.name)!]);
  }

  #check(log: PartitionLog, errorCode: number): void {
    if (errorCode === 0) return;
    log.problem = describeRefusal(errorCode);
    if (!retriable(errorCode)) this.hopeless.add(log);
  }

  #giveUp(logs: readonly PartitionLog[], problem: string): void {
    for (const log of logs) {
      log.problem = problem;
      this.hopeless.add(log);
    }
  }
}

/** Whether records of the run may still be beyond the high watermark. */
export function mayGrow({ position = 0, range }: PartitionLog): boolean {
  return position < range.confirmedEnd || range.unplaced !== undefined;
}
