import type { ExchangeRow } from "../dissect/index.ts";
import { clientNameOf } from "./client-name.ts";
import { hasAnyError, hasFailed } from "./failed.ts";
import { addressMatcher, timeMatcher } from "./matchers.ts";
import type { PlaceFilter } from "./place-matcher.ts";

/** Chooses exchanges. All properties must match. A list matches if one of its values does. */
export interface Filter {
  /** Names in any case, or keys. */
  api?: readonly string[] | undefined;
  /** For a client without an ID, pass its IP address. */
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

/** The filters of the library, plus those that only the command has. */
export interface CommandFilter extends Filter, PlaceFilter {
  anyError?: boolean | undefined;
}

/** The facts that a request has before the broker gets it. */
export type RequestRow = Pick<
  ExchangeRow,
  "apiKey" | "apiName" | "clientId" | "topics" | "sessionTopics" | "groups" | "client" | "broker" | "time"
>;

/** How a value is written. A list repeats its flag or word. A switch is a flag without a value, and has no word. */
type Form<Value> = Value extends boolean
  ? { form: "switch" }
  : { form: Value extends number ? "duration" : Value extends string ? "text" : "list"; placeholder: string };

/** What a filter reads. Fault rules can only use those that read the request. Those that read places are tested together. */
type Test<Value> =
  | { reads: "request"; matcher: (value: Value, filter: Filter) => (row: RequestRow) => boolean }
  | { reads: "exchange"; matcher: (value: Value, filter: Filter) => (row: ExchangeRow) => boolean }
  | { reads: "places" };

type FilterKinds = {
  readonly [Key in keyof Required<CommandFilter>]: { help: string } & Form<NonNullable<CommandFilter[Key]>> &
    Test<NonNullable<CommandFilter[Key]>>;
};

/** Every filter, in the order of the help. The key `clientId` gives the flag `--client-id` and the word `client-id=`. */
export const FILTER_KINDS: FilterKinds = {
  api: {
    form: "list",
    placeholder: "name",
    help: "only this API: its name or key",
    reads: "request",
    matcher(names) {
      const wanted = new Set<string | undefined>(names.map((name) => name.toLowerCase()));
      return ({ apiKey, apiName }) => wanted.has(String(apiKey)) || wanted.has(apiName?.toLowerCase());
    },
  },
  clientId: {
    form: "list",
    placeholder: "id",
    help: "only this client ID, or IP if it has none",
    reads: "request",
    matcher: (ids) => (row) => ids.includes(clientNameOf(row)) || (row.clientId === "" && ids.includes("")),
  },
  topic: {
    form: "list",
    placeholder: "name",
    help: "only this topic",
    reads: "request",
    matcher: (names) => (row) => names.some((name) => row.topics.includes(name) || row.sessionTopics?.includes(name)),
  },
  partition: { form: "list", placeholder: "number", help: "only this partition", reads: "places" },
  offset: {
    form: "list",
    placeholder: "range",
    help: "only these offsets: 17, 10-20, or 10- for all from 10 on",
    reads: "places",
  },
  group: {
    form: "list",
    placeholder: "id",
    help: "only exchanges that name this group",
    reads: "request",
    matcher: (ids) => (row) => ids.some((id) => row.groups.includes(id)),
  },
  address: {
    form: "list",
    placeholder: "address",
    help: "only this client or broker: IP, IP:PORT or :PORT",
    reads: "request",
    matcher(addresses) {
      const tests = addresses.map(addressMatcher);
      return ({ client, broker }) => tests.some((matches) => matches(client) || matches(broker));
    },
  },
  since: {
    form: "text",
    placeholder: "time",
    help: "only from this time on, in UTC: 14:05:30, or with a date",
    reads: "request",
    matcher: inTimeRange,
  },
  until: { form: "text", placeholder: "time", help: "only before this time", reads: "request", matcher: inTimeRange },
  errors: { form: "switch", help: "only exchanges that failed", reads: "exchange", matcher: () => hasFailed },
  slow: {
    form: "duration",
    placeholder: "ms",
    help: "only exchanges that took at least this long",
    reads: "exchange",
    matcher: (ms) => (row) => row.latencyMs !== null && row.latencyMs >= ms,
  },
  anyError: {
    form: "switch",
    help: "only exchanges with an error code or without a response, also if that is normal",
    reads: "exchange",
    matcher: () => hasAnyError,
  },
};

/** Tests `since` and `until` together, because the range can cross midnight. */
function inTimeRange(_end: string, filter: Filter): (row: RequestRow) => boolean {
  const isInTime = timeMatcher(filter);
  return ({ time }) => isInTime(time);
}
