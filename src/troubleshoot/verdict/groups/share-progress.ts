// Joins what the tap saw of a share group with what its brokers have stored.
import { sumOf } from "../../../core/collections/index.ts";
import type { Ledger, PartitionReading, SharedRecords, ShareRange } from "../../ledger/index.ts";
import type { DeadLetterOrigin } from "../log/dead-letters.ts";
import type { LogCopy } from "../log/log-copy.ts";
import type { PartitionLog } from "../log/partition-log.ts";
import type { ShareOffsets, SharePosition, ShareQuestion } from "../log/read-share-offsets.ts";
import type { GroupWatch } from "./group-watch.ts";
import type { ShareActivity } from "./share-watch.ts";

/**
 * What became of a share group's record.
 *
 * - `done`: it was accepted or rejected, or it is a gap.
 * - `skipped`: Kafka won't deliver it, and didn't in this test. It is before the group's start, or an earlier run did it.
 * - `open`: Kafka will still deliver it.
 * - `exhausted`: it reached the delivery limit without an acknowledgement.
 * - `spoiled`: the same, but the tap's faults may have used up deliveries.
 * - `vanished`: Kafka won't deliver it again, although the tap saw no acknowledgement and no last delivery.
 */
export type ShareFate = "done" | "skipped" | "open" | "exhausted" | "spoiled" | "vanished";

/** Records that a broker sent in this test. */
export interface DeliveredRange extends ShareRange {
  topic: string;
  /** The name of the partition. */
  name: string;
  fate: ShareFate;
  /** Whether Kafka has written them to the group's dead-letter topic. Then they are neither lost nor a lag. */
  hasDeadLetter: boolean;
}

/** A record of a dead-letter topic. */
export interface DeadLetter {
  log: PartitionLog;
  row: number;
  origin: DeadLetterOrigin;
}

/** What the tap has seen of the groups in a test. */
type Watched = { ledger: Ledger; consumers: GroupWatch };

/** @source Kafka 4.4.0, `group.share.delivery.count.limit` */
const DEFAULT_DELIVERY_LIMIT = 5;

/** Lists what to ask the brokers about the share groups of a test. */
export function listShareQuestions(run: Watched): ShareQuestion[] {
  return Array.from(run.consumers.shares.groups, ([group, { since, firstFetchAt = since, subscribed }]) => {
    const readings = readingsOf(group, run);
    const namesWith = (isWanted: (range: ShareRange) => boolean): Set<string> =>
      new Set(readings.filter(({ shared }) => shared!.ranges.some(isWanted)).map(({ named }) => named.name));
    const topics = [...subscribed.union(new Set(readings.map(({ named }) => named.topic)))];
    return {
      group,
      topics,
      firstFetchAt,
      delivered: namesWith(() => true),
      acknowledged: namesWith(({ state }) => state === "done"),
    };
  });
}

/** Returns the progress of each share group of a test. */
export function shareProgressOf(run: Watched, copy: LogCopy | undefined): Map<string, ShareProgress> {
  return new Map(
    Array.from(run.consumers.shares.groups.keys(), (group) => [
      group,
      new ShareProgress(group, run, copy?.shares.get(group) ?? copy?.problem, copy?.partitions),
    ]),
  );
}

/** The topics of earlier tests only count if no member has subscribed in this one. */
function readingsOf(group: string, { ledger, consumers }: Watched): PartitionReading[] {
  const { subscribed } = consumers.shares.groups.get(group)!;
  return ledger.readings.filter(({ shared, named }) => {
    if (shared?.group !== group || !named.hasName || named.isFormer) return false;
    return subscribed.size === 0 || subscribed.has(named.topic) || consumers.firstPasses.has(shared);
  });
}

function splitByOffset(range: ShareRange): ShareRange[] {
  return Array.from({ length: range.end - range.start }, (_, i) => ({
    ...range,
    start: range.start + i,
    end: range.start + i + 1,
  }));
}

/** How far a share group has got. */
export class ShareProgress {
  readonly group: string;
  readonly activity: ShareActivity;
  /** By the name of the partition. Empty if the brokers haven't told. */
  readonly positions: ReadonlyMap<string, SharePosition>;
  /** Why they haven't. */
  readonly problem: string | undefined;
  readonly deliveryLimit: number;
  /** The records that brokers sent in this test, apart from those whose acknowledgement is confirmed. */
  readonly unconfirmed: readonly DeliveredRange[];
  /** Those for the inputs of this test, by the input's partition and offset. */
  readonly deadLetters: Map<string, DeadLetter> = new Map();
  readonly #records: ReadonlyMap<string, SharedRecords>;
  readonly #isLimitKnown: boolean;
  readonly #run: Watched;

  constructor(
    group: string,
    run: Watched,
    answer: ShareOffsets | string = "only the final report reads them",
    logs: readonly PartitionLog[] = [],
  ) {
    const offsets = typeof answer === "string" ? undefined : answer;
    const readings = readingsOf(group, run);
    this.group = group;
    this.activity = run.consumers.shares.groups.get(group)!;
    this.problem = typeof answer === "string" ? answer : undefined;
    this.deliveryLimit = offsets?.deliveryLimit ?? DEFAULT_DELIVERY_LIMIT;
    this.#isLimitKnown = offsets?.deliveryLimit !== undefined;
    this.#run = run;
    this.#records = new Map(readings.map(({ named, shared }) => [named.name, shared!]));
    this.positions = new Map(
      Array.from(offsets?.positions ?? [], ([name, position]) => {
        const first = position.lag === undefined ? this.#records.get(name)?.ranges[0]?.start : undefined;
        return [name, { ...position, start: Math.min(first ?? position.start, position.start) }];
      }),
    );
    for (const log of logs)
      for (const [row, origin] of log.origins) {
        const name = `${origin.topic}-${origin.index}`;
        if (origin.group === group && this.positions.has(name) && this.fateOf(name, origin.offset) !== "skipped")
          this.deadLetters.getOrInsert(`${name} ${origin.offset}`, { log, row, origin });
      }
    this.unconfirmed = readings.flatMap(({ named: { topic, name }, shared }) =>
      shared!.ranges
        .filter(({ state, isGap, deliveredAt }) => state !== "done" && !isGap && deliveredAt >= this.activity.since)
        .flatMap((range) => (this.deadLetters.size > 0 ? splitByOffset(range) : range))
        .map((range) => ({
          ...range,
          topic,
          name,
          fate: this.#fateOfRange(name, range),
          hasDeadLetter: this.deadLetters.has(`${name} ${range.start}`),
        })),
    );
  }

  /** Whether the tap had to leave out some of its records. */
  get isFull(): boolean {
    return this.#records.values().some(({ isFull }) => isFull);
  }

  fateOf(name: string, offset: number): ShareFate {
    if (this.deadLetters.size > 0 && this.deadLetters.has(`${name} ${offset}`)) return "done";
    const records = this.#records.get(name);
    const range = records?.at(offset);
    const pass = records && this.#run.consumers.firstPasses.get(records);
    // Done ranges are joined, so their times don't tell the test.
    const isOfTest =
      range?.state === "done"
        ? pass && pass.start <= offset && offset < pass.end
        : range && range.deliveredAt >= this.activity.since;
    if (isOfTest) return this.#fateOfRange(name, range!);
    return range?.state === "done" || offset < (this.positions.get(name)?.start ?? 0) ? "skipped" : "open";
  }

  /** Lists some of the records that brokers sent, without those that have a dead letter. */
  listLeft(isWanted: (range: DeliveredRange) => boolean): DeliveredRange[] {
    return this.unconfirmed.filter((range) => !range.hasDeadLetter && isWanted(range));
  }

  /** Counts them. */
  count(isWanted: (range: DeliveredRange) => boolean): number {
    return sumOf(this.listLeft(isWanted), ({ start, end }) => end - start);
  }

  /**
   * Counts what Kafka will still deliver of a partition.
   * @param log without it, markers that no member has got count as records
   */
  countOpen(name: string, log?: PartitionLog): number {
    const position = this.positions.get(name);
    if (!position) return this.count((range) => range.name === name && range.fate === "open");
    const { start, end, lag = end - start } = position;
    const gaps = this.#records.get(name)?.ranges.filter((own) => own.isGap && own.state !== "done" && own.end > start);
    if (!log) return Math.max(lag - sumOf(gaps ?? [], (gap) => gap.end - gap.start), 0);
    let count = 0;
    for (const row of log.storedFrom(start)) if (this.fateOf(name, log.offsets.at(row)) === "open") count++;
    return Math.min(count, lag);
  }

  #fateOfRange(name: string, range: ShareRange): ShareFate {
    const { state, isGap, end, deliveries, firstAt, lockedUntil } = range;
    const { faults, failures, now } = this.#run.consumers;
    if (state === "done" || isGap) return "done";
    const isClosed = end <= (this.positions.get(name)?.start ?? 0);
    if (deliveries >= this.deliveryLimit && (isClosed || (this.#isLimitKnown && lockedUntil < now))) {
      // Short delays can add up to a lock's length, but they make no member release a record.
      const times = state === "released" ? failures : faults;
      if (times && times.first <= lockedUntil && times.last >= firstAt) return "spoiled";
      if (state !== "unconfirmed") return "exhausted";
    }
    if (!isClosed) return "open";
    // A broker can do the work, and still return an error.
    if (state === "unconfirmed" || state === "refused") return "done";
    return faults && faults.last >= firstAt ? "spoiled" : "vanished";
  }
}
