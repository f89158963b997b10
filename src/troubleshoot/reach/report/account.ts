import type { Some } from "../../../core/collections/index.ts";
import { listed, quoted } from "../../../core/text/index.ts";
import { inOneLine } from "../../../live/client/index.ts";
import type { DialOutcome } from "../obstacle.ts";
import type { DialSetup } from "../setup.ts";

/** The IDs of the findings that a `Dialer` can report. */
export const REACH_FINDINGS = [
  "advertised-address",
  "advertised-unresolved",
  "auth-failed",
  "bootstrap-refused",
  "bootstrap-silent",
  "bootstrap-unresolved",
  "client-certificate-rejected",
  "closed-at-start",
  "controller-port",
  "expired-certificate",
  "invalid-setting",
  "login-missing",
  "login-unexpected",
  "other-protocol",
  "session-timeout-out-of-range",
  "tls-mismatch",
  "tls-no-agreement",
  "token-failed",
  "transaction-timeout-too-high",
  "untrusted-certificate",
  "weak-certificate",
  "wrong-certificate-name",
  "wrong-mechanism",
] as const;

/** One obstacle in words. */
export interface ObstacleAccount {
  id: (typeof REACH_FINDINGS)[number];
  summary: string;
  details: (string | undefined | false)[];
  fix: string;
  /** Lines for the user's file. `security.protocol` isn't among them, because it depends on all obstacles. */
  settings?: string[];
}

/** The tries that met the same obstacles, and what else is known. */
export interface DialScene {
  tries: Some<DialOutcome>;
  setup: DialSetup;
  user: string | undefined;
  /** Whether the addresses come from Metadata. */
  isAdvertised: boolean;
  /** An address where the login worked. */
  joinedAt: string | undefined;
  /** The addresses, in the middle of a sentence. */
  place: string;
}

/** Names addresses in the middle of a sentence: broker 2 (`kafka-2:9092`), or bootstrap address `kafka:9092`. */
export function placeOf(tries: readonly DialOutcome[]): string {
  const addresses = listed(tries.map(addressOf).map(quoted));
  const ids = [...new Set(tries.flatMap(({ nodeId }) => nodeId ?? []))];
  if (ids.length === 0) return `bootstrap address${tries.length > 1 ? "es" : ""} ${addresses}`;
  return `broker${ids.length > 1 ? "s" : ""} ${listed(ids)} (${addresses})`;
}

/** Returns an address that is safe to print. Metadata can have any text as a host. */
export function addressOf({ endpoint }: DialOutcome): string {
  return inOneLine(endpoint.text);
}

/** `2026-03-01 14:05 UTC`. */
export function dateOf(time: number | string): string {
  const date = new Date(time);
  return Number.isNaN(date.getTime()) ? "an unknown date" : `${date.toISOString().slice(0, -8).replace("T", " ")} UTC`;
}
