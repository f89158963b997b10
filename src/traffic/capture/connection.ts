import type { ConnectionEnd, SideIndex } from "./connection-reader.ts";
import type { Outlet } from "./outlet.ts";
import { type Backlog, type SegmentData, TcpSide } from "./tcp-side.ts";

/** Memory limit for queued segments. */
const MAX_BACKLOG = 1 << 24;
/** Bytes can still come this many packets after their confirmation, because captures swap packets that are close together. */
const LATE_PACKETS = 32;
const NOT_OVERDUE: readonly (number | undefined)[] = [];

/**
 * Puts the segments of a connection in order for its reader. A segment also waits for the bytes that it confirms. So a
 * response comes after its request, even if the request has to wait for a lost packet.
 */
export class TcpConnection {
  readonly sides: readonly [TcpSide, TcpSide];
  readonly #backlog: Backlog;
  readonly #outlet: Outlet;
  /** Counts the packets that came while a segment was waiting. */
  #packets = 0;
  /** For each side, what was confirmed at least {@link LATE_PACKETS} ago. */
  #overdue = NOT_OVERDUE;
  isEnded = false;
  /** The first FIN or RST. */
  closing: Pick<ConnectionEnd, "how" | "by" | "time"> | undefined;

  constructor(outlet: Outlet, backlog: Backlog) {
    this.#outlet = outlet;
    this.#backlog = backlog;
    this.sides = [new TcpSide(0, outlet, backlog), new TcpSide(1, outlet, backlog)];
  }

  get heldBytes(): number {
    return this.#outlet.heldBytes;
  }

  /** Adds a segment's data. */
  add(index: SideIndex, segment: SegmentData): void {
    if (this.isEnded) return;
    const side = this.sides[index];
    side.next ??= segment.sequence;
    if (this.#isReady(index, segment)) side.deliver(segment);
    else side.keep(segment);
    this.#releaseReady();
    while (this.#backlog.bytes > MAX_BACKLOG && this.#isWaiting()) this.#giveUp();
  }

  /** Tells which bytes the receiver of a side has confirmed. */
  confirm(index: SideIndex, sequence: number): void {
    this.sides[index].firstConfirmed ??= sequence;
    this.sides[index].confirmed = sequence;
    if (!this.#isWaiting() || ++this.#packets % LATE_PACKETS !== 0) return;
    while (this.#isWaiting() && this.sides.some((side, i) => this.#isOverdue(side, i))) this.#giveUp();
    this.#overdue = this.sides.map(({ confirmed }) => confirmed);
  }

  /**
   * Stops waiting for missing segments.
   * @param how counts if neither side has sent a FIN or RST
   */
  end(how: ConnectionEnd["how"], time: number): void {
    if (this.isEnded) return;
    this.isEnded = true;
    while (this.#isWaiting()) this.#giveUp();
    for (const side of this.sides) side.skipConfirmed(time);
    const [opener, other] = this.sides;
    this.#outlet.end({
      ...(this.closing ?? { how, by: undefined, time }),
      isRefused: opener.initial !== undefined && other.next === undefined && other.confirmed === undefined,
      isOneWay: this.sides.some((side) => !side.isSeen && side.confirmed !== side.firstConfirmed),
      isHangUp: this.closing !== undefined && !this.sides.some((side) => side.lacksLastBytes),
    });
  }

  #isWaiting(): boolean {
    // Usually nothing waits on any connection.
    return this.#backlog.bytes > 0 && (this.sides[0].waiting.length > 0 || this.sides[1].waiting.length > 0);
  }

  #isOverdue(side: TcpSide, index: number): boolean {
    return side.hasHole ? side.distanceTo(this.#overdue[index]) > 0 : side.isBehind(this.#overdue[index]);
  }

  #isReady(index: SideIndex, segment: SegmentData | undefined): boolean {
    if (!segment || this.sides[index].distanceTo(segment.sequence) > 0) return false;
    return !this.sides[1 - index]!.isBehind(segment.confirmed);
  }

  #releaseReady(): void {
    while (this.#isWaiting()) {
      const ready = this.sides.find((side, i) => this.#isReady(i as SideIndex, side.waiting[0]));
      if (!ready) break;
      ready.release();
    }
    // Sequence numbers wrap around, so old ones would look new some day.
    if (!this.#isWaiting()) this.#overdue = NOT_OVERDUE;
  }

  /** Stops waiting: skips the oldest gap, or delivers the oldest segment if neither side has a gap. */
  #giveUp(): void {
    const sides = this.sides.filter(({ waiting }) => waiting.length > 0);
    sides.sort((a, b) => a.waiting[0]!.time - b.waiting[0]!.time);
    const side = sides.find(({ hasHole }) => hasHole);
    if (side) side.skipHole();
    else sides[0]!.release();
    this.#releaseReady();
  }
}
