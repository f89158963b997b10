import { counted, grouped } from "../../core/error/index.ts";
import type { SeenClient } from "./model/clients.ts";
import type { ClientFailure } from "./model/failures.ts";

/** `the client "worker-3"`. */
export function theClient({ name, host }: SeenClient): string {
  return name === host ? `the client at ${host}` : `the client ${JSON.stringify(name)}`;
}

/** `worker-3 (192.0.2.7)`. */
export function who({ name, host }: SeenClient): string {
  return name === host ? `The client at ${host}` : `${name} (${host})`;
}

/** `12,400`. */
export function amount(value: number): string {
  return grouped(Math.round(value));
}

/** `1 record`, `12,400 records`. */
export function amountOf(value: number, noun: string): string {
  return `${amount(value)} ${noun}${Math.round(value) === 1 ? "" : "s"}`;
}

/** `once`, `3 times`. */
export function times(count: number): string {
  return count === 1 ? "once" : count === 2 ? "twice" : `${amount(count)} times`;
}

/** `2.5 s`, `42 s`, `7 min`. */
export function duration(seconds: number): string {
  return seconds < 9.95
    ? `${seconds.toFixed(1)} s`
    : seconds < 180
      ? `${amount(seconds)} s`
      : `${amount(seconds / 60)} min`;
}

/** `a`, `a and b`, `a, b, c and 4 more`. Each name counts once. */
export function listed(all: readonly (string | number | undefined)[]): string {
  const names = [...new Set(all.filter((name) => name !== undefined))];
  const last = names.length > 4 ? `${names.splice(3).length} more` : names.pop();
  return names.length === 0 ? String(last) : `${names.join(", ")} and ${last}`;
}

/** Says who got an error, how often and for how long. */
export function failureText(failures: readonly ClientFailure[]): string {
  const worst = failures.reduce((a, b) => (b.responses.count > a.responses.count ? b : a));
  const { client, name, api, responses } = worst;
  const span = responses.seconds >= 1 ? ` in ${duration(responses.seconds)}` : "";
  // Errors are counted for each place, and one response can have several. So the counts can't be added up.
  const elsewhere = failures
    .filter((other) => other !== worst && other.client === client && other.name === name && other.api === api)
    .flatMap((other) => placeText(other) ?? []);
  const place = elsewhere.length > 0 ? placeText(worst) : undefined;
  const others = new Set(failures.map((failure) => failure.client)).size - 1;
  const sentences = [
    `${who(client)} got ${name} from ${api} ${times(responses.count)}${span}${place ? ` for ${place}` : ""}.`,
  ];
  if (elsewhere.length > 0) sentences.push(`It also got it for ${listed(elsewhere)}.`);
  if (others > 0) sentences.push(`${counted(others, "more client")} got it too.`);
  return sentences.join(" ");
}

function placeText({ topic, partition, group }: ClientFailure): string | undefined {
  if (topic === undefined) return group;
  return partition === undefined ? topic : `${topic}-${partition}`;
}
