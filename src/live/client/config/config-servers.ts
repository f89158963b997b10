import { isIPv6 } from "node:net";
import { parseHostAndPort } from "../../net/index.ts";
import type { ConfigFile } from "./config-file.ts";

/** `ssl.key.password:1234` has the form of an address. */
const SECRET_SETTING = /[._-](?:password|passphrase|secret|token|key|pin):\d+$/i;

/** Returns the bootstrap servers of a file as `HOST:PORT`, with commas between them. */
export function serversOf(file: ConfigFile): string | undefined {
  const key = file.later("bootstrap.servers", "metadata.broker.list");
  // Errors quote addresses. So a list that may have run into the next setting must be as strict as Java needs it.
  const isStrict = !file.isQuotable(key);
  const servers = file.get(key)?.match(isStrict ? /[^\s,][^,]*/g : /[^\s,]+/g);
  const addresses = servers?.map((server, index) => {
    const address = addressOf(server.trim(), isStrict);
    if (address === undefined) throw file.error(key, `expected HOST:PORT as address ${index + 1}`);
    return address;
  });
  return addresses?.join(",");
}

function addressOf(server: string, isStrict: boolean): string | undefined {
  const hasPort = /:\d+$/.test(server);
  const mayBeSetting = !hasPort || SECRET_SETTING.test(server);
  if (isStrict && mayBeSetting) return undefined;
  try {
    return parseHostAndPort(withPort(server.replace(/^[\w.-]+:\/\//, "")), "address").text;
  } catch {
    return undefined;
  }
}

/** librdkafka needs no port, and Java no brackets around an IPv6 address. */
function withPort(server: string): string {
  if (!/:\d+$/.test(server)) return `${server}:9092`;
  const colon = server.lastIndexOf(":");
  const host = server.slice(0, colon);
  return isIPv6(host) ? `[${host}]${server.slice(colon)}` : server;
}

/** Returns what `security.protocol` asks for. */
export function protocolOf(file: ConfigFile): { hasTls: boolean; hasLogin: boolean } {
  const protocol = file.get("security.protocol")?.toUpperCase() ?? "PLAINTEXT";
  if (!/^(?:SASL_)?(?:PLAINTEXT|SSL)$/.test(protocol))
    throw file.error("security.protocol", "expected PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL");
  return { hasTls: protocol.endsWith("SSL"), hasLogin: protocol.startsWith("SASL") };
}
