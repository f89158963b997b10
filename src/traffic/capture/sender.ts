import { RoundTrip } from "./round-trip.ts";

/** TCP waits at least 200 ms before it sends a segment again. An earlier copy is a probe, or was captured twice. */
const MIN_PAUSE_MICROSECONDS = 100_000;

/** What TCP shows of one side of a connection so far. Times are in microseconds since 1970. */
export class TcpSender {
  /** Whether the capture has its SYN. Without it, its first bytes can be missing without a gap. */
  hasSyn = false;
  /** How often it sent bytes again because they weren't confirmed in time. */
  resends = 0;
  lastResend: number = Number.NaN;
  /** When it sent its FIN or RST. */
  closedAt: number | undefined;
  /** How long the other side takes to confirm its bytes. */
  readonly roundTrip: RoundTrip = new RoundTrip();
  /** One segment at a time is timed: the sequence number after it, and when it was sent. */
  #timedEnd: number | undefined;
  #timedAt = Number.NaN;
  /** The sequence number after its last byte. */
  #end: number | undefined;
  #confirmed: number | undefined;
  /** Since when it waits for the other side. */
  #waitsSince = Number.NaN;

  /** Takes its SYN. Its first byte has the sequence number `first`. */
  open(first: number, time: number): void {
    // An ACK could be for either copy of a SYN.
    this.#timedEnd = this.hasSyn ? undefined : first;
    this.#timedAt = time;
    this.hasSyn = true;
  }

  /** Takes a segment with data, whose last byte is before the sequence number `end`. */
  send(end: number, time: number): void {
    if (this.#end === undefined || ((end - this.#end) | 0) > 0) {
      if (this.#end === undefined || this.#isConfirmed(this.#end)) this.#waitsSince = time;
      if (this.#timedEnd === undefined && !this.#isConfirmed(end)) {
        this.#timedEnd = end;
        this.#timedAt = time;
      }
      this.#end = end;
    } else if (!this.#isConfirmed(end) && time - this.#waitsSince >= MIN_PAUSE_MICROSECONDS) {
      this.resends++;
      this.lastResend = time;
      this.#waitsSince = time;
    }
  }

  /**
   * Takes the sequence number up to which the other side has its bytes.
   * @param isBare whether the segment that says so has no data and no FIN
   */
  confirm(sequence: number, time: number, isBare = true): void {
    if (this.#isConfirmed(sequence)) return;
    if (this.#timedEnd !== undefined && ((sequence - this.#timedEnd) | 0) >= 0) {
      this.roundTrip.add(time - this.#timedAt, isBare, this.#end === undefined);
      this.#timedEnd = undefined;
    }
    this.#confirmed = sequence;
    this.#waitsSince = time;
  }

  #isConfirmed(sequence: number): boolean {
    return this.#confirmed !== undefined && ((sequence - this.#confirmed) | 0) <= 0;
  }
}
