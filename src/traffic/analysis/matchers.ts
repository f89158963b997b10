// Tests for the values of filters that have a syntax of their own.
import { KwireError } from "../../core/error/index.ts";

const DAY = 86_400e6;

interface TimeRange {
  since?: string | undefined;
  until?: string | undefined;
}

/** Tests an address with its port against `10.0.0.7`, `10.0.0.1:9092` or `:9092`. */
export function addressMatcher(text: string): (endpoint: string) => boolean {
  if (/^:\d+$/.test(text)) return (endpoint) => endpoint.endsWith(text);
  const wanted = text.toLowerCase();
  if (!/^[\w.:[\]-]+$/.test(wanted) || /^\d+$/.test(wanted))
    throw invalid("an address such as 10.0.0.7, 10.0.0.1:9092 or :9092", text);
  return (endpoint) => endpoint === wanted || endpoint.startsWith(`${wanted}:`) || endpoint.startsWith(`[${wanted}]:`);
}

/** Tests microseconds since 1970. `until` is the first time that doesn't match. Two times of day can have midnight between them. */
export function timeMatcher({ since, until }: TimeRange): (time: number) => boolean {
  if (since === undefined && until === undefined) return () => true;
  const start = since === undefined ? 0 : parseTime(since);
  const end = until === undefined ? Number.POSITIVE_INFINITY : parseTime(until);
  const hasReached = (time: number, limit: number): boolean => (limit < DAY ? time % DAY : time) >= limit;
  if (end < start && start < DAY) return (time) => hasReached(time, start) || time % DAY < end;
  return (time) => hasReached(time, start) && !hasReached(time, end);
}

/** Returns microseconds since 1970, or since midnight for a time of day. */
function parseTime(text: string): number {
  const [, date, time = "00:00", zone = "Z"] =
    /^(\d{4}-\d\d-\d\d)(?:[T ]([\d:.]+)(Z|[+-]\d\d:\d\d)?)?$/.exec(
      /^[\d:.]+$/.test(text) ? `1970-01-01T${text}` : text,
    ) ?? [];
  const [clock, fraction = "", extra] = time.replace(/^\d:/, "0$&").split(".");
  const microseconds = Date.parse(`${date}T${clock}${zone}`) * 1000 + Math.round(Number(`0.${fraction}0`) * 1e6);
  // Date.parse takes February 31 for a day in March.
  const isDay = new Date(`${date}`).toJSON()?.startsWith(date!);
  if (!isDay || extra !== undefined || Number.isNaN(microseconds))
    throw invalid("a time such as 14:05:30 or 2026-12-17T14:05:30Z", text);
  return microseconds;
}

function invalid(expected: string, text: string): KwireError {
  return new KwireError(`expected ${expected}, got ${JSON.stringify(text)}`, { code: "usage" });
}
