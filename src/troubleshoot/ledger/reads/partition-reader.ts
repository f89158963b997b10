import type { Exchange } from "../../../traffic/dissect/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import type { OpenConnection } from "../connections/connections.ts";
import { isUnheard, Occurrences, Pace, type Sighting, startOf, timeOf } from "../measures/occurrences.ts";
import { Sample } from "../measures/sample.ts";
import { Series } from "../measures/series.ts";
import type { Partition } from "../partitions/partition.ts";
import type { FetchedRecords } from "./fetched-records.ts";
import { Rewinds } from "./rewinds.ts";

/** Offsets that a client has read one after the other. */
export interface ReadRun extends Sighting {
  start: number;
  end: number;
  /** When it last got records. */
  last: number;
  /** Where the run before it ended, if the same connection went on without an error. That is a seek. */
  seekFrom: number | undefined;
  /** How many responses had its records. */
  steps: number;
}

/** What a member of a share group did with its records. */
export interface ShareCounts {
  group: string;
  accepted: number;
  rejected: number;
  /** The responses with records that had been delivered before. */
  redeliveries: Occurrences;
  /** The record that was delivered most often. */
  worst: { offset: number; deliveries: number } | undefined;
}

const MAX_RUNS = 8;

/** A client that reads a partition. */
export class PartitionReader {
  readonly client: SeenClient;
  readonly partition: Partition;
  /** The offset that it asks for. Requests in a session leave it out while it stays the same. */
  offset: number | undefined;
  /** The last request that had the offset. */
  asked = { exchange: 0, connection: 0, broker: "", time: 0 };
  /** How often an older connection to the same broker asked again. Consumers that share a client ID cause that. */
  switches = 0;
  /** That offset over time. */
  readonly fetched: Series = new Series();
  /** The first and the latest runs. The end of the last one is its position. */
  readonly runs: ReadRun[] = [];
  /** The offset after the last record that it got. Markers can follow. */
  dataEnd: number | undefined;
  /** The offset after the last transaction marker that it got. */
  markerEnd: number | undefined;
  /** The responses that moved its position. */
  readonly pace: Pace = new Pace();
  /** The longest time that it went on fetching without new records, in seconds. */
  longestWait = 0;
  /** How many records it got. One that it got twice counts twice. */
  records = 0;
  isExact = true;
  /** The time from a Produce request to the response that has its records, in ms. */
  readonly delays: Sample = new Sample();
  /** How long it waited for responses that had only a part of the records up to the end. */
  waitedSeconds = 0;
  /** The responses whose records came after the full wait, because they were fewer than `minBytes`. */
  fullWaits: Occurrences | undefined;
  /** The responses with the marker of an aborted transaction, whose records it takes with read_uncommitted. */
  aborts: Occurrences | undefined;
  /** Whether the leader has sent it to a follower, and no fetch from there has been seen. */
  isRedirected = false;
  isReadCommitted = false;
  maxWaitMs = 0;
  minBytes = 0;
  /** Its own repeated fetches. */
  readonly rewinds: Rewinds = new Rewinds();
  /** The repeated fetches of its whole group. A member that reads at another offset restarts this count. */
  groupRewinds: Rewinds | undefined;
  /** Its first offset that was out of range, and where it went on. With `isSeek`, it had been reading at another one. */
  reset: (Sighting & { from: number; to: number | undefined; isSeek: boolean; evidence: number[] }) | undefined;
  share: ShareCounts | undefined;
  /** The connection of the last response, or 0 if that had an error or couldn't be read. */
  #steadyOn = 0;
  /** The same, but only an error ends it. */
  #lastOn = 0;
  /** The number of that exchange. */
  #steadyAt = 0;
  #connection: OpenConnection | undefined;
  /** The connection that had the partition before another one to the same broker, and when that one took over. */
  #replaced: { connection: OpenConnection; time: number } | undefined;

  constructor(partition: Partition, client: SeenClient) {
    this.partition = partition;
    this.client = client;
  }

  /** The next offset that it needs. */
  get position(): number | undefined {
    return this.runs.at(-1)?.end;
  }

  /** Whether the last response had the partition without an error. */
  get isSteady(): boolean {
    return this.#steadyOn !== 0;
  }

  /** Whether a connection went on after another one took the partition over. That is a second consumer, not a reconnect. */
  get isShared(): boolean {
    return this.#replaced !== undefined && this.#replaced.connection.lastRequest > this.#replaced.time;
  }

  ask(offset: number, exchange: Exchange, open: OpenConnection): void {
    const { asked, reset } = this;
    const { number, broker, connection } = exchange;
    const time = startOf(exchange);
    // A request that timed out can end after its retry.
    if (time < asked.time && (!exchange.received || isUnheard(exchange))) return;
    if (connection.id < asked.connection && broker === asked.broker) this.switches++;
    if (connection.id !== asked.connection && broker === asked.broker && !this.isShared)
      this.#replaced = this.#connection && { connection: this.#connection, time };
    // In a session, a response leaves out the partitions without new records.
    if (this.#connection && this.#connection !== open) this.#noteWait(this.#connection.lastRequest);
    this.#connection = open;
    this.offset = offset;
    asked.exchange = number;
    asked.connection = connection.id;
    asked.broker = broker;
    asked.time = time;
    if (!reset || reset.to !== undefined || offset === reset.from) return;
    reset.to = offset;
    reset.evidence.push(number);
  }

  /** The offset that a fetch asks for. In a session, a lost request can hide that it has moved. */
  offsetIn({ number, connection }: Exchange, { lastGap }: OpenConnection): number | undefined {
    const { asked } = this;
    const isKnown = asked.exchange === number || (asked.connection === connection.id && asked.exchange > lastGap);
    return isKnown ? this.offset : undefined;
  }

  /** Takes note if the capture lacks messages since the last response. */
  noticeGap({ lastGap }: OpenConnection): void {
    if (lastGap > this.#steadyAt) this.loseTrack();
  }

  /** Takes a response that says that an offset is out of range. */
  fallOut(from: number, exchange: Exchange): void {
    const { number, connection } = exchange;
    // A consumer that pauses or rebalances goes back to records that it had fetched ahead.
    const isAmongFetched = this.runs.some(({ start, end }) => start <= from && from <= end);
    const isSeek = this.#steadyOn === connection.id && !isAmongFetched;
    this.reset ??= { from, to: undefined, isSeek, time: timeOf(exchange), exchange: number, evidence: [number] };
  }

  /** Takes a response with an error. */
  interrupt(): void {
    this.#lastOn = 0;
    this.loseTrack();
  }

  /** Takes a response that leaves its position unknown. */
  loseTrack(): void {
    this.#steadyOn = 0;
  }

  /** Takes a response without an error to a request for an offset. */
  receive(offset: number, fetched: FetchedRecords | undefined, exchange: Exchange): void {
    const { id } = exchange.connection;
    const run = this.#runAt(offset, exchange);
    this.#steadyOn = id;
    this.#lastOn = id;
    this.#steadyAt = exchange.number;
    this.#noteWait(timeOf(exchange));
    if (!fetched) return;
    this.records += fetched.count;
    this.dataEnd = fetched.dataEnd ?? this.dataEnd;
    this.markerEnd = fetched.markerEnd ?? this.markerEnd;
    if (!fetched.isExact) {
      this.isExact = false;
      this.interrupt();
    }
    if (fetched.end !== undefined && fetched.end > run.end) {
      run.end = fetched.end;
      run.last = timeOf(exchange);
      run.steps++;
      this.pace.step(run.last);
    }
    if (this.share) return;
    if (fetched.hasAbort && !this.isReadCommitted) {
      this.aborts ??= new Occurrences();
      this.aborts.add(exchange);
    }
  }

  #noteWait(until: number): void {
    const run = this.runs.at(-1);
    if (run?.steps) this.longestWait = Math.max(this.longestWait, until - run.last);
  }

  #runAt(offset: number, exchange: Exchange): ReadRun {
    const last = this.runs.at(-1);
    if (last?.end === offset) return last;
    const time = startOf(exchange);
    // Missing messages can look like a jump forward, but not like one back.
    const connection = offset < (last?.end ?? 0) ? this.#lastOn : this.#steadyOn;
    const seekFrom = connection === exchange.connection.id ? last?.end : undefined;
    const run = { start: offset, end: offset, time, last: time, exchange: exchange.number, seekFrom, steps: 0 };
    if (this.runs.push(run) > MAX_RUNS) this.runs.splice(1, 1);
    return run;
  }
}
