import type { Exchange } from "../../../traffic/dissect/index.ts";
import { type Sighting, startOf, timeOf } from "../measures/occurrences.ts";
import { Series } from "../measures/series.ts";
import { Leaders } from "./leaders.ts";
import { StoredRanges } from "./stored-ranges.ts";

/** A high watermark in a response. */
export interface Watermark extends Sighting {
  offset: number;
  broker: string;
  /** Since when it has had this offset. */
  since: number;
}

/** A broker that copies a partition from its leader. */
export interface Follower extends Sighting {
  /** The offset that it last asked for. */
  offset: number;
}

/** A new leader's high watermark catches up sooner. If it stays lower for longer, the log has become shorter. */
const CATCH_UP_SECONDS = 5;
const MAX_FOLLOWERS = 16;

/** The log of a partition. If its topic is created again, that is another object with the same name. */
export class Partition {
  /** The topic's name, or its ID if `hasName` is false. */
  topic: string;
  hasName: boolean;
  /** Empty until a message has it. */
  topicId = "";
  readonly index: number;
  /** Whether a later object has taken its place. */
  isFormer = false;
  /** Whether an earlier object had its name. */
  isSuccessor = false;
  /** How often its offsets have started again. */
  renewals = 0;
  /** When it took the place of an earlier one; 0 if it is the first. */
  renewedAt = 0;
  /** The offset of its first record. */
  start: number | undefined;
  /** The offset after its last record. */
  end: Series = new Series();
  /** When the last request was sent whose response had the end. */
  endAskedAt = 0;
  /** Whether a possible retry or a new connection got an offset below the end. The log may have been truncated. */
  isEndInDoubt = false;
  watermark: Watermark | undefined;
  /** Set while the high watermark is lower than it has been. */
  setback: { from: number; since: number } | undefined;
  /** The last stable offset. Undefined until it was below the end. */
  stable: Series | undefined;
  /** Set while a transaction holds the stable offset back. */
  held: { offset: number; since: number; last: number; evidence: [first: number, last: number] } | undefined;
  /** The longest such time that has ended. */
  longestHeldSeconds = 0;
  readonly stored: StoredRanges = new StoredRanges();
  /** Whether a batch was confirmed so late that the log had been truncated since. */
  hasUnsureRecords = false;
  /** Whether it gets the same record again and again on purpose. Only the timestamp tells those apart. */
  isRepetitive = false;
  /** The identity of the last batch without a producer ID that was simply stored. */
  lastIdentity: number | undefined;
  /** Whether more than one broker has served it. */
  hasMoved = false;
  /** By node ID. */
  followers: Map<number, Follower> | undefined;
  #leaders: Leaders | undefined;
  /** When a response last showed that the end has risen. */
  #grownAt = 0;
  #newestConnection = 0;
  #broker: string | undefined;
  /** The request whose response last showed that the log has become shorter. */
  #shrunk: { time: number; broker: string } | undefined;

  constructor(topic: string, hasName: boolean, index: number) {
    this.topic = topic;
    this.hasName = hasName;
    this.index = index;
  }

  /** `orders-3`. */
  get name(): string {
    return `${this.topic}-${this.index}`;
  }

  /** Whether its end has been higher. */
  get hasFallen(): boolean {
    return this.#shrunk !== undefined || this.setback !== undefined;
  }

  get leaders(): Leaders {
    this.#leaders ??= new Leaders();
    return this.#leaders;
  }

  /** Makes this the log that takes the place of another one. */
  succeed(former: Partition, time: number): void {
    former.isFormer = true;
    this.isSuccessor = true;
    this.renewedAt = time;
    this.renewals = former.renewals + 1;
    this.#leaders = former.#leaders;
  }

  /** Whether a response is about the log as it was before it became shorter. */
  isOutdated(exchange: Exchange): boolean {
    const shrunk = this.#shrunk;
    // The broker that has the shorter log may have held the request until then.
    return shrunk !== undefined && (exchange.broker === shrunk.broker ? timeOf : startOf)(exchange) < shrunk.time;
  }

  /** Takes the offset of a new batch. If the log was longer before the request, it has been truncated. */
  checkAppend(offset: number, mayBeRetry: boolean, exchange: Exchange): void {
    if (offset >= (this.end.last ?? 0) || startOf(exchange) <= this.#grownAt) return;
    if (mayBeRetry) this.isEndInDoubt = true;
    else this.shrink(offset, exchange);
  }

  /** Notes that the log has grown to an offset. */
  reach(offset: number, exchange: Exchange): void {
    if (offset < 0 || this.isOutdated(exchange)) return;
    const end = this.end.last ?? -1;
    this.#broker ??= exchange.broker;
    this.hasMoved ||= exchange.broker !== this.#broker;
    if (offset > end) this.#grownAt = Math.max(this.#grownAt, timeOf(exchange));
    if (offset >= end) {
      this.isEndInDoubt = false;
      this.endAskedAt = Math.max(this.endAskedAt, startOf(exchange));
    } else if (exchange.connection.id > this.#newestConnection) this.isEndInDoubt = true;
    this.#newestConnection = Math.max(this.#newestConnection, exchange.connection.id);
    this.end.add(timeOf(exchange), Math.max(offset, end), exchange.number);
  }

  /** Notes that the log has become shorter. */
  shrink(offset: number, exchange: Exchange): void {
    this.end.add(timeOf(exchange), offset, exchange.number);
    this.#shrunk = { time: startOf(exchange), broker: exchange.broker };
    this.setback = undefined;
    this.held = undefined;
    if (this.watermark && this.watermark.offset > offset) this.watermark = undefined;
  }

  /** Notes the offset up to which consumers can read. */
  addWatermark(offset: number, exchange: Exchange): void {
    const { watermark } = this;
    const time = timeOf(exchange);
    if (this.isOutdated(exchange)) return;
    // A response that was on its way may be older than the last one.
    if (offset < 0 || (watermark && offset < watermark.offset && startOf(exchange) <= watermark.time))
      return this.reach(offset, exchange);
    if (watermark && offset < watermark.offset) this.setback ??= { from: watermark.offset, since: time };
    if (this.setback && offset >= this.setback.from) this.setback = undefined;
    if (this.setback && time - this.setback.since >= CATCH_UP_SECONDS) this.shrink(offset, exchange);
    const { broker, number } = exchange;
    // Each response has one, so the object is used again.
    const mark = watermark ?? { offset, broker, since: time, time: 0, exchange: number };
    if (mark.offset !== offset || mark.broker !== broker) mark.since = time;
    mark.offset = offset;
    mark.broker = broker;
    mark.time = Math.max(time, mark.time);
    mark.exchange = number;
    this.watermark = mark;
    this.reach(offset, exchange);
  }

  /** Notes the last stable offset of a Fetch response, which has the high watermark `end`. */
  addStable(offset: number, end: number, exchange: Exchange): void {
    const { held } = this;
    const time = timeOf(exchange);
    if (offset < 0 || (held && offset < held.offset)) return;
    if (offset < end) this.stable ??= new Series();
    this.stable?.add(time, offset, exchange.number);
    if (held?.offset === offset) {
      held.last = time;
      held.evidence[1] = exchange.number;
      return;
    }
    if (held) this.longestHeldSeconds = Math.max(this.longestHeldSeconds, time - held.since);
    this.held =
      offset < end ? { offset, since: time, last: time, evidence: [exchange.number, exchange.number] } : undefined;
  }

  /** Notes the offset that a follower asks for. */
  addFollower(id: number, offset: number, exchange: Exchange): void {
    this.followers ??= new Map();
    const known = this.followers.get(id);
    const follower = known ?? { offset, time: 0, exchange: 0 };
    if (!known && this.followers.size < MAX_FOLLOWERS) this.followers.set(id, follower);
    follower.offset = offset;
    follower.time = startOf(exchange);
    follower.exchange = exchange.number;
  }
}
