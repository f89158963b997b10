const MAX_SPANS = 10_000;
/** Spans with a shorter pause between them become one. */
const PAUSE_SECONDS = 0.05;

/** The times in which clients may have seen a failure, in seconds since 1970. */
export class FailureTimes {
  /** In order, and without overlap. */
  readonly #spans: { since: number; until: number }[] = [];

  add(since: number, until: number): void {
    const span = { since, until: Math.max(since, until) };
    const spans = this.#spans;
    while (spans.length > 0 && spans.at(-1)!.until >= span.since - PAUSE_SECONDS) {
      const last = spans.pop()!;
      span.since = Math.min(span.since, last.since);
      span.until = Math.max(span.until, last.until);
    }
    if (spans.push(span) > MAX_SPANS) spans.shift();
  }

  /** Whether there was one between two times. */
  hasBetween(since: number, until: number): boolean {
    const spans = this.#spans;
    let [low, high] = [0, spans.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (spans[middle]!.until >= since) high = middle;
      else low = middle + 1;
    }
    return low < spans.length && spans[low]!.since <= until;
  }
}
