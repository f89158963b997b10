import { KwireError } from "../../core/error/index.ts";
import { type Endpoint, endpointOf } from "../../traffic/capture/index.ts";

const FOR_TLS = "For TLS, add --tls, or give startTap the option tls.";
const FOR_LOGIN = "For a login, add --config FILE, or give startTap the option sasl.";
const FOR_LISTENER = "For TLS, add --listen-cert and --listen-key, or give startTap the option listenTls.";
const ADVICE_BY_PROTOCOL: ReadonlyMap<string, string> = new Map([
  ["SSL", FOR_TLS],
  ["SASL_PLAINTEXT", FOR_LOGIN],
]);

/**
 * Reads an address that may begin with `PLAINTEXT://`, as Testcontainers returns it. Such an address may end in a slash.
 * @throws KwireError `usage`, also for another prefix, because it wouldn't turn on TLS or a login
 */
export function parseAddress(text: string, location: string): Endpoint {
  const [prefix = "", name = "PLAINTEXT"] = /^([\w.-]+):\/\//.exec(text) ?? [];
  const protocol = name.toUpperCase();
  const hostAndPort = prefix === "" ? text : text.slice(prefix.length).replace(/\/$/, "");
  if (protocol === "PLAINTEXT") return parseHostAndPort(hostAndPort, location);
  const advice = location === "listen" ? FOR_LISTENER : (ADVICE_BY_PROTOCOL.get(protocol) ?? `${FOR_TLS} ${FOR_LOGIN}`);
  const reason = `expected HOST:PORT, got ${JSON.stringify(text)}. Leave out ${JSON.stringify(prefix)}. ${advice}`;
  throw new KwireError(reason, { code: "usage", location });
}

/**
 * Reads `host:port` or `[::1]:port`. A port alone means 127.0.0.1.
 * @throws KwireError `usage`
 */
export function parseHostAndPort(text: string, location: string): Endpoint {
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
