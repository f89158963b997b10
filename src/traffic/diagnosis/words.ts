import { grouped } from "../../core/error/index.ts";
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
  const { client, name, api, responses } = failures.reduce((a, b) => (b.responses.count > a.responses.count ? b : a));
  const others = new Set(failures.map((failure) => failure.client)).size - 1;
  const span = responses.seconds >= 1 ? ` in ${duration(responses.seconds)}` : "";
  return `${who(client)} got ${name} from ${api} ${times(responses.count)}${span}.${others > 0 ? ` ${others} more ${others === 1 ? "client" : "clients"} got it too.` : ""}`;
}
