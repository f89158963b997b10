import { KwireError } from "../../core/error/index.ts";
import type { ExchangeRow } from "../dissect/index.ts";
import { hasFailed } from "./verdict.ts";

/** Chooses exchanges. All properties must match. A list matches if one of its values does. */
export interface Filter {
  /** Names in any case, or keys. */
  api?: readonly string[] | undefined;
  clientId?: readonly string[] | undefined;
  topic?: readonly string[] | undefined;
  group?: readonly string[] | undefined;
  /** Of the client or the broker: `10.0.0.7`, `10.0.0.1:9092` or `:9092`. */
  address?: readonly string[] | undefined;
  /** A time of day such as `14:05:30`, or a date and time. Both are in UTC, unless a date has a zone. */
  since?: string | undefined;
  until?: string | undefined;
  /** Only exchanges that failed. */
  errors?: boolean | undefined;
  /** The lowest latency, in milliseconds. */
  slow?: number | undefined;
}

const DAY = 86_400e6;

/**
 * Returns the function that applies a filter.
 * @throws KwireError `usage` if a time or an address can't be read
 */
export function matcherOf(filter: Filter): (row: ExchangeRow) => boolean {
  const { clientId, topic, group, errors, slow } = filter;
  const api = filter.api?.map((name) => name.toLowerCase());
  const address = filter.address?.map(addressMatcher);
  const isInTime = timeMatcher(filter);
  return (row) =>
    (!api || api.includes(String(row.apiKey)) || (row.apiName !== null && api.includes(row.apiName.toLowerCase()))) &&
    (!clientId || (row.clientId !== null && clientId.includes(row.clientId))) &&
    (!topic || topic.some((name) => row.topics.includes(name) || row.sessionTopics?.includes(name))) &&
    (!group || group.some((id) => row.groups.includes(id))) &&
    (!address || address.some((matches) => matches(row.client) || matches(row.broker))) &&
    isInTime(row.time) &&
    (slow === undefined || (row.latencyMs ?? -1) >= slow) &&
    (!errors || hasFailed(row));
}

/** Takes the words such as `topic=orders` and `client-id=shop` out of a list. Their keys are the command's options. */
export function parseFilter(words: readonly string[]): { filter: Filter; rest: string[] } {
  const filter: Filter = {};
  const rest: string[] = [];
  for (const word of words) {
    const [, name, value = ""] = /^([\w-]+)=(.*)$/s.exec(word) ?? [];
    const key = name === "client-id" ? "clientId" : name;
    if (key === "api" || key === "clientId" || key === "topic" || key === "group" || key === "address")
      filter[key] = [...(filter[key] ?? []), value];
    else if (key === "since" || key === "until") filter[key] = value;
    else if (key === "slow" && Number(value) >= 0) filter.slow = Number(value);
    else rest.push(word);
  }
  return { filter, rest };
}

function addressMatcher(text: string): (endpoint: string) => boolean {
  if (/^:\d+$/.test(text)) return (endpoint) => endpoint.endsWith(text);
  const wanted = text.toLowerCase();
  if (!/^[\w.:[\]-]+$/.test(wanted) || /^\d+$/.test(wanted))
    throw invalid("an address such as 10.0.0.7, 10.0.0.1:9092 or :9092", text);
  return (endpoint) => endpoint === wanted || endpoint.startsWith(`${wanted}:`) || endpoint.startsWith(`[${wanted}]:`);
}

/** Tests microseconds since 1970. `until` is the first time that doesn't match. Two times of day can have midnight between them. */
export function timeMatcher({ since, until }: Filter): (time: number) => boolean {
  if (since === undefined && until === undefined) return () => true;
  const [start, end] = [since === undefined ? 0 : parseTime(since), until === undefined ? Infinity : parseTime(until)];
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
