import { CONNECTION_KEY, JAVA_KEYS, KCAT_KEYS } from "../client-keys.ts";
import type { Property } from "../properties.ts";
import { squashName } from "./documents.ts";

/** The settings of one client in an application's file, under Kafka's keys. */
export interface ClientSection {
  prefix: string;
  isSpring: boolean;
  /** What kwire derived `security.protocol` from, if the file has none. */
  protocolSource?: "switch" | "login";
  /** The name of the key that turns the login on or off. */
  loginSwitch?: string | undefined;
  settings: Map<string, Property>;
}

const KEYS = new Map([
  ...[...JAVA_KEYS.keys(), ...KCAT_KEYS.keys()].map((key) => [squashName(key), key] as const),
  ["metadatabrokerlist", "bootstrap.servers"],
  ["saslplainusername", "sasl.username"],
  ["saslplainpassword", "sasl.password"],
  ["sslcafile", "ssl.ca.location"],
  ["sslcertfile", "ssl.certificate.location"],
  ["sslkeyfile", "ssl.key.location"],
]);
/** These are too common to mean anything without `kafka` before them. */
const SHORT_KEYS = new Map([
  ["broker", "bootstrap.servers"],
  ["brokers", "bootstrap.servers"],
  ["bootstrapserver", "bootstrap.servers"],
  ["username", "sasl.username"],
  ["password", "sasl.password"],
]);
const MAX_NAME_LENGTH = 200;
const ROLE = /(?:^|[._])(?:consumer|producer|admin)$/i;

/** Splits a name such as `APP_KAFKA_SASL_MECHANISM` into its prefix and Kafka's key. */
export function splitName(name: string): { prefix: string; key: string } | undefined {
  if (name.length > MAX_NAME_LENGTH || /[^\w.%[\]-]/.test(name)) return undefined;
  for (const { index } of name.matchAll(/(?<=^|[._[])[a-z]/gi)) {
    const prefix = name.slice(0, index).replace(/(?:[._-](?:properties|configuration|config))?[._[]{1,2}$/i, "");
    const rest = squashName(name.slice(index));
    const key = KEYS.get(rest) ?? (/kafka/i.test(prefix) ? SHORT_KEYS.get(rest) : undefined);
    if (key) return { prefix, key };
  }
  return undefined;
}

/** Groups Kafka's keys by their prefix. A consumer or a producer inherits the settings above it. */
export function findSections(properties: readonly Property[]): ClientSection[] {
  const groups = new Map<string, Map<string, Property>>();
  for (const property of properties) {
    const { prefix = "", key } = splitName(property.key) ?? {};
    if (key) groups.getOrInsert(prefix, new Map()).set(key, { name: property.key, ...property, key });
  }
  const parents = new Set([...groups.keys()].flatMap((prefix) => (ROLE.test(prefix) ? prefix.replace(ROLE, "") : [])));
  return [...groups].flatMap(([prefix, group]) => {
    const settings = new Map([...(groups.get(prefix.replace(ROLE, "")) ?? []), ...group]);
    const isClient =
      settings.has("bootstrap.servers") ||
      (/kafka$|^$/i.test(prefix) && [...settings.keys()].some((key) => CONNECTION_KEY.test(key)));
    return isClient && !parents.has(prefix) ? [{ prefix, isSpring: false, settings }] : [];
  });
}
