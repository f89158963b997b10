import { escapeHidden } from "../../core/text/index.ts";

const MAX_LENGTH = 300;

/** Writes a subject or an issuer in the order of Kafka's principals: `CN=billing,O=Shop`. It is safe to print. */
export function distinguishedName(name: string | undefined): string {
  return escapeHidden((name ?? "").split("\n").reverse().join(",").slice(0, MAX_LENGTH));
}
