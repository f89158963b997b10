import { KwireError } from "../../core/error/index.ts";
import { parseDuration, timeMatcher } from "../../traffic/analysis/index.ts";

/** The limit of a timer. */
const MAX_MS = 2 ** 31 - 1;

/** The words of a rule that say when it applies. */
interface TimeWords {
  since: string | undefined;
  until: string | undefined;
  for: string | undefined;
}

/** Whether a rule applies at a time. `time` and the rule's `start` are in microseconds since 1970. */
export type TimeTest = (time: number, start: number) => boolean;

/**
 * Reads `since`, `until` and `for`. A time with a plus counts from the rule's start.
 * @throws KwireError `usage`
 */
export function timeTestOf({ since, until, for: length }: TimeWords): TimeTest {
  if (length !== undefined && until !== undefined) refuse("expected for= or until=, got both");
  if (length !== undefined && isClockTime(since)) refuse(`for= can't follow since=${since}: use until=, or since=+5s`);
  const from = offsetOf(since) ?? 0;
  const to = length === undefined ? (offsetOf(until) ?? Number.POSITIVE_INFINITY) : from + millisecondsOf(length);
  if (to <= from) refuse("expected a time span that ends after it begins");
  const isOnClock = timeMatcher({
    since: isClockTime(since) ? since : undefined,
    until: isClockTime(until) ? until : undefined,
  });
  return (time, start) => {
    const elapsedMs = Math.max(time - start, 0) / 1000;
    return elapsedMs >= from && elapsedMs < to && isOnClock(time);
  };
}

/**
 * Reads `2s` or `50ms..2s`, and returns the lowest and the highest number of milliseconds.
 * @throws KwireError `usage`
 */
export function rangeOf(text: string): [number, number] {
  const [first = "", last = first, extra] = text.split("..");
  const range: [number, number] = [millisecondsOf(first), millisecondsOf(last)];
  if (extra !== undefined || range[0] > range[1]) refuse(`expected a range such as 50ms..2s, got "${text}"`);
  return range;
}

function isClockTime(text: string | undefined): boolean {
  return text !== undefined && !text.startsWith("+");
}

function offsetOf(text: string | undefined): number | undefined {
  if (text?.startsWith("+")) return millisecondsOf(text.slice(1));
  if (text?.endsWith("s")) refuse(`expected a time such as +5s or 14:05:30, got "${text}" (did you mean "+${text}"?)`);
  return undefined;
}

function millisecondsOf(text: string): number {
  const ms = Math.round(parseDuration(text) ?? Number.NaN);
  return ms <= MAX_MS ? ms : refuse(`expected a time such as 500ms or 2s, got "${text}"`);
}

/** @throws KwireError `usage` */
export function refuse(reason: string): never {
  throw new KwireError(reason, { code: "usage" });
}
