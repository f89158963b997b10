import { randomBytes, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";

/** Any port is fine, because a tunnel can have another one. */
const OWN_NAMES = /^(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/i;

/** Whether a request names this machine. Another site could point its own name at 127.0.0.1 and read the responses. */
export function hasOwnHost({ headers }: IncomingMessage): boolean {
  return OWN_NAMES.test(headers.host ?? "");
}

/** Whether a request comes from this server's own page, or from no page at all. */
export function hasOwnOrigin({ headers: { origin, host } }: IncomingMessage): boolean {
  return origin === undefined || origin === `http://${host}`;
}

/** Returns a secret for a link. Other users of this machine can reach the port, but don't have the link. */
export function createToken(): string {
  return randomBytes(16).toString("hex");
}

/** Whether a request has the header `Authorization: Bearer TOKEN`. A cookie would go to every port of this machine. */
export function hasToken({ headers }: IncomingMessage, token: string): boolean {
  const given = Buffer.from(headers.authorization ?? "");
  const expected = Buffer.from(`Bearer ${token}`);
  return given.length === expected.length && timingSafeEqual(given, expected);
}
