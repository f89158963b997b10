import type { RoundTrip } from "../../../traffic/capture/index.ts";

/** Some requests of a client, and the time in which at least one of them waited. Times are in seconds since 1970. */
export class Lane {
  requests = 0;
  first = 0;
  last = 0;
  mostInFlight = 0;
  /** How many were sent while another one waited. */
  overlaps = 0;
  #inFlight = 0;
  #since = 0;
  #earlierSeconds = 0;

  get busySeconds(): number {
    return this.#earlierSeconds + Math.max(this.last - this.#since, 0);
  }

  get isWaiting(): boolean {
    return this.#inFlight > 0;
  }

  /** Returns for how many seconds no request has waited before this one. */
  begin(time: number): number {
    if (this.requests++ === 0) this.first = this.last = this.#since = time;
    this.mostInFlight = Math.max(this.mostInFlight, ++this.#inFlight);
    if (this.#inFlight > 1) this.overlaps++;
    if (this.#inFlight > 1 || time <= this.last) return 0;
    const pause = time - this.last;
    this.#earlierSeconds += this.last - this.#since;
    this.last = this.#since = time;
    return pause;
  }

  end(time: number): void {
    this.#inFlight = Math.max(this.#inFlight - 1, 0);
    this.last = Math.max(this.last, time);
  }
}

/** The way between a host and a broker, in two parts that meet where the capture was made. */
export interface Path {
  toBroker: RoundTrip;
  toClient: RoundTrip;
}

/** The writes, the fetches or the other requests that a client sends to one broker. */
export class BrokerLane extends Lane {
  readonly broker: string;
  readonly path: Path;
  /** The requests whose wait is in the capture, and those waits added up, without the time of a quota. */
  timed = 0;
  seconds = 0;
  /** The requests with acks=0, which the client doesn't wait for. */
  unawaited = 0;
  /** The part of the waits in which the broker may have waited for records. */
  heldSeconds = 0;
  /** The part of the rest in which TCP was busy with large messages or lost packets. */
  transferSeconds = 0;
  /** The time in which a request took seconds, and the end of the last such wait. */
  stalledSeconds = 0;
  stalledUntil = 0;
  /** The time from responses with records to the next request. */
  pausedSeconds = 0;
  /** The requests with confirmed records or the responses with records, and what they had. */
  loads = 0;
  records = 0;
  bytes = 0;
  /** How many of them had the same size as the one before. */
  alike = 0;
  /** The responses that left records at the broker. */
  backlogs = 0;
  /** What the last response was like. */
  hasRecords = false;
  hasBacklog = false;
  #lastRecords = 0;
  #lastBytes = 0;

  constructor(broker: string, path: Path) {
    super();
    this.broker = broker;
    this.path = path;
  }

  addLoad(records: number, bytes: number): void {
    this.loads++;
    this.records += records;
    this.bytes += bytes;
    if (records === this.#lastRecords || 50 * Math.abs(bytes - this.#lastBytes) <= bytes) this.alike++;
    this.#lastRecords = records;
    this.#lastBytes = bytes;
  }
}

/** One kind of requests of a client, to all brokers. */
export class Lanes extends Lane {
  readonly byBroker: Map<string, BrokerLane> = new Map();
}
