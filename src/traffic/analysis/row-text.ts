import { mistakeLabel } from "../../core/mistakes/index.ts";
import { counted } from "../../core/text/index.ts";
import type { ExchangeRow, Flaw, Outcome } from "../dissect/index.ts";

const NO_RESPONSE = "no response";
const OUTCOMES: Readonly<Record<Outcome, readonly string[]>> = {
  response: [],
  "acks-0": [],
  waiting: ["still waiting when the capture ends"],
  "closed-by-broker": [NO_RESPONSE, "closed by the broker"],
  "closed-by-client": [NO_RESPONSE, "closed by the client"],
  "not-captured": ["response not captured"],
  "no-response": [NO_RESPONSE],
};

/** Further places of an error are only counted. */
const MAX_PLACES = 3;
/** Brokers count in whole milliseconds, so a long poll can end a little early. */
const FULL_WAIT = 0.98;

/** The name of an API, or its key if the catalogue doesn't have it. */
export function apiTitle({ apiName, apiKey }: Pick<ExchangeRow, "apiName" | "apiKey">): string {
  return apiName ?? `API ${apiKey}`;
}

/** The topics to show for an exchange. A fetch that names none is for those of its session. */
export function shownTopics({ topics, sessionTopics }: ExchangeRow): readonly string[] {
  return topics.length > 0 ? topics : (sessionTopics ?? topics);
}

/** Each error with its places, such as `NOT_LEADER_OR_FOLLOWER (orders-3)`, and then the warnings. */
export function problemsOf(row: ExchangeRow): readonly string[] {
  if (row.errors.length === 0) return warningsOf(row);
  const places = new Map<string, Set<string>>();
  for (const { name, topic, partition, group } of row.errors) {
    const own = places.get(name) ?? new Set();
    places.set(name, own);
    if (topic !== undefined && partition !== undefined) own.add(`${topic}-${partition}`);
    // A row shows its only topic or group anyway.
    else if (topic !== undefined && row.topics.length > 1) own.add(topic);
    else if (group !== undefined && row.groups.length > 1) own.add(group);
  }
  const errors = Array.from(places, ([name, own]) =>
    own.size > 0 ? `${name} (${someOf([...own], MAX_PLACES)})` : name,
  );
  return [...errors, ...warningsOf(row)];
}

/** The problems of an exchange that have no error code. */
export function warningsOf({ flaws, mistakes, outcome, injected, responseBytes }: ExchangeRow): readonly string[] {
  let found = OUTCOMES[outcome];
  if (flaws.length > 0) {
    const ending = responseBytes === null ? found : found.filter((text) => text !== NO_RESPONSE);
    found = [...flaws.map(flawText), ...ending];
  }
  if (mistakes.length > 0) found = [...found, ...mistakes.map(mistakeLabel)];
  return injected === undefined ? found : [...found, `injected (${injected})`];
}

/** Says why an exchange took long, or why the client pauses after it. Empty if there is no such reason. */
export function delayText({ throttleMs, maxWaitMs, queuedMs, latencyMs }: ExchangeRow): string {
  if (throttleMs > 0) return `throttled ${throttleMs} ms`;
  if (latencyMs === null) return "";
  if (queuedMs > latencyMs / 2) return "queued behind a long poll";
  return maxWaitMs > 0 && latencyMs >= FULL_WAIT * maxWaitMs ? `long poll of ${maxWaitMs} ms` : "";
}

/** Describes a fault in the bytes of a message. */
export function flawText({ kind, direction, leftoverBytes }: Flaw): string {
  if (kind === "unknown") return "unknown API or version";
  if (kind === "leftover") return `${counted(leftoverBytes, "byte")} left after the ${direction}`;
  if (kind === "too-large") return `too many elements in the ${direction}`;
  return `${kind === "malformed" ? kind : "truncated"} ${direction}`;
}

/** Lists the first names, and counts the others: `a, b +3`. */
export function someOf(names: readonly string[], most: number): string {
  if (names.length === 1) return names[0]!;
  return names.slice(0, most).join(", ") + (names.length > most ? ` +${names.length - most}` : "");
}
