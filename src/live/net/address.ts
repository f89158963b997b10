import { KwireError } from "../../core/error/index.ts";
import { type Endpoint, endpointOf } from "../../traffic/capture/index.ts";

/**
 * Reads `host:port` or `[::1]:port`. A port alone means 127.0.0.1.
 * @throws KwireError `usage`
 */
export function parseAddress(text: string, location: string): Endpoint {
  const [, ipv6, host, port] = /^(?:(?:\[([\w:.%]+)\]|([\w.-]*)):)?(\d{1,5})$/.exec(text) ?? [];
  if (Number(port) <= 65535) return endpointOf(ipv6 ?? (host || "127.0.0.1"), Number(port));
  throw new KwireError(`expected HOST:PORT, got ${JSON.stringify(text)}`, { code: "usage", location });
}

/** Reads addresses with commas between them. */
export function parseAddresses(text: string, location: string): Endpoint[] {
  return text.split(",").map((address) => parseAddress(address.trim(), location));
}

/** Whether only this machine can reach a host. */
export function isLoopback(host: string): boolean {
  return /^(?:localhost|::1|127(?:\.\d+){3})$/i.test(host);
}

/** Whether a host to listen on means all interfaces. */
export function isWildcard(host: string): boolean {
  return host === "0.0.0.0" || host === "::";
}

/** Returns a socket's address. IPv6 sockets put a prefix before IPv4 addresses. */
export function plainAddress(address = ""): string {
  return address.replace(/^::ffff:(?=\d+\.)/, "");
}
