/** Linux holds back an ACK for this long, in the hope that data will take it along. */
const DELAYED_ACK_MICROSECONDS = 40_000;
/** Timers aren't exact. */
const QUICK_ACK_MICROSECONDS = 38_000;

/**
 * The time from the capture's position to one side and back, in microseconds. An ACK that comes with data, or after a
 * timer, includes time in which the other side waited. So the capture only shows limits.
 */
export class RoundTrip {
  /** The fastest ACK. */
  atMost: number = Number.POSITIVE_INFINITY;
  /** The fastest ACK that nothing can have delayed. */
  #prompt = Number.POSITIVE_INFINITY;
  /** The fastest ACK without data. */
  #bare = Number.POSITIVE_INFINITY;

  get atLeast(): number {
    if (this.#prompt < Number.POSITIVE_INFINITY) return this.atMost;
    const undelayed = Math.max(this.#bare - DELAYED_ACK_MICROSECONDS, 0);
    return this.#bare < Number.POSITIVE_INFINITY ? Math.min(undelayed, this.atMost) : 0;
  }

  /** Takes the time that an ACK took. */
  add(microseconds: number, isBare: boolean, isHandshake: boolean): void {
    // An ACK that takes no time is made up, as in the files that kwire writes.
    if (!(microseconds > 0)) return;
    this.atMost = Math.min(this.atMost, microseconds);
    if (!isBare) return;
    this.#bare = Math.min(this.#bare, microseconds);
    if (isHandshake || microseconds < QUICK_ACK_MICROSECONDS) this.#prompt = Math.min(this.#prompt, microseconds);
  }

  /** Takes what another connection on the same path shows. */
  join(other: RoundTrip): void {
    this.atMost = Math.min(this.atMost, other.atMost);
    this.#prompt = Math.min(this.#prompt, other.#prompt);
    this.#bare = Math.min(this.#bare, other.#bare);
  }
}
