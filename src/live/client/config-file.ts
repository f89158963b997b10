import { KwireError } from "../../core/error/index.ts";
import type { TlsSettings } from "../net/tls-settings.ts";
import type { LoginParts } from "./login.ts";
import { readPem, readSmallFile, readText } from "./small-files.ts";

/** Only Java has these. Its files have escapes and continued lines, and those of librdkafka don't. */
const JAVA_KEYS = /^[ \t]*(?:sasl\.jaas\.config|ssl\.truststore\.|ssl\.keystore\.(?:type|key|certificate))/m;
const ESCAPES: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t", f: "\f" };
/** PKCS #12 is an ASN.1 sequence. JKS isn't. */
const SEQUENCE = 0x30;

type Properties = ReadonlyMap<string, string>;

/** The settings of a file that kwire uses. */
export interface ConfigFile {
  to: string | undefined;
  clientId: string | undefined;
  tls: TlsSettings | undefined;
  sasl: LoginParts | undefined;
}

/**
 * Reads Java's client.properties, or a file of kcat and librdkafka. Errors never quote a line, which may have a password.
 * @param given TLS settings that replace those of the file, whose stores then aren't read
 * @throws KwireError `file`
 */
export function readConfigFile(location: string, given: TlsSettings = {}): ConfigFile {
  const properties = parseProperties(readText(location), location);
  const protocol = properties.get("security.protocol")?.trim().toUpperCase() ?? "PLAINTEXT";
  if (!/^(?:SASL_)?(?:PLAINTEXT|SSL)$/.test(protocol))
    throw new KwireError("security.protocol: expected PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL", {
      code: "file",
      location,
    });
  const servers = properties.get("bootstrap.servers") ?? properties.get("metadata.broker.list");
  const first = servers
    ?.split(",")[0]
    ?.trim()
    .replace(/^\w+:\/\//, "");
  return {
    to: first && !/:\d+$/.test(first) ? `${first}:9092` : first,
    clientId: properties.get("client.id"),
    tls: protocol.endsWith("SSL") ? tlsOf(properties, given) : undefined,
    sasl: protocol.startsWith("SASL") ? saslOf(properties) : undefined,
  };
}

function parseProperties(text: string, location: string): Properties {
  const isJava = JAVA_KEYS.test(text);
  const properties = new Map<string, string>();
  const lines = text.split(/\r\n|\r|\n/).map((line) => line.trimStart());
  const continues = (line: string): boolean => isJava && line.replaceAll("\\\\", "").endsWith("\\");
  for (let i = 0; i < lines.length; i++) {
    if (/^(?:[#!]|$)/.test(lines[i]!)) continue;
    const place = `${location}, line ${i + 1}`;
    let line = "";
    for (; continues(lines[i] ?? ""); i++) line += lines[i]!.slice(0, -1);
    line += lines[i] ?? "";
    const [start, key] = /^([\w.-]+)(?:[ \t]*[=:]|[ \t]|$)/.exec(line) ?? [];
    if (!start) throw new KwireError("expected key=value", { code: "file", location: place });
    const value = line.slice(start.length).trimStart();
    properties.set(key!, isJava ? unescaped(value) : value.trimEnd());
  }
  return properties;
}

function unescaped(text: string): string {
  return text.replace(/\\(?:u([\da-fA-F]{4})|(.))/g, (_, hex, other) =>
    hex ? String.fromCharCode(Number.parseInt(hex, 16)) : (ESCAPES[other] ?? other),
  );
}

function saslOf(properties: Properties): LoginParts {
  const options = new Map<string, string>();
  const jaas = properties.get("sasl.jaas.config") ?? "";
  for (const [, key, double, single, bare] of jaas.matchAll(
    /(?<![\w.])([\w.]+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([^\s;"']+))/g,
  ))
    options.set(key!, bare ?? unescaped(double ?? single!));
  const extensions = [...options].flatMap(([key, value]) => (/^extension_./.test(key) ? [[key.slice(10), value]] : []));
  for (const pair of properties.get("sasl.oauthbearer.extensions")?.split(",") ?? []) extensions.push(pair.split("="));
  return {
    // Both clients use Kerberos by default.
    mechanism: (properties.get("sasl.mechanism") ?? properties.get("sasl.mechanisms") ?? "GSSAPI").trim(),
    username: options.get("username") ?? properties.get("sasl.username"),
    password: options.get("password") ?? properties.get("sasl.password"),
    extensions: Object.fromEntries(extensions),
  };
}

function tlsOf(properties: Properties, given: TlsSettings): TlsSettings {
  const get = (key: string): string | undefined => properties.get(key)?.trim() || undefined;
  const trusted = get("ssl.truststore.location") ?? get("ssl.ca.location");
  const isSystem = trusted === undefined || trusted === "probe";
  return {
    ca:
      given.ca ??
      inlinePem(get("ssl.truststore.certificates") ?? get("ssl.ca.pem")) ??
      (isSystem ? undefined : readPem(trusted, "trust")),
    ...(given.cert || given.pfx ? {} : identityOf(get)),
    anyHost: /^(?:none)?$/i.test(properties.get("ssl.endpoint.identification.algorithm")?.trim() ?? "https"),
    insecure: get("enable.ssl.certificate.verification") === "false",
  };
}

function identityOf(get: (key: string) => string | undefined): TlsSettings {
  const file = (key: string): string | undefined => get(key) && readPem(get(key)!, "identity");
  const store = get("ssl.keystore.location");
  const pfx = store === undefined ? undefined : readSmallFile(store);
  if (pfx?.[0] === SEQUENCE) return { pfx, passphrase: get("ssl.keystore.password") };
  const both = file("ssl.keystore.location");
  return {
    cert:
      both ??
      inlinePem(get("ssl.keystore.certificate.chain") ?? get("ssl.certificate.pem")) ??
      file("ssl.certificate.location"),
    key: both ?? inlinePem(get("ssl.keystore.key") ?? get("ssl.key.pem")) ?? file("ssl.key.location"),
    passphrase: get("ssl.key.password"),
  };
}

/** Continued lines lose their line ends, which OpenSSL needs around the markers. */
function inlinePem(text: string | undefined): string | undefined {
  return text
    ?.split(/(-----[A-Z\d ]{1,40}-----)/)
    .map((part) => (part.startsWith("-----") ? part : part.replace(/\s/g, "")))
    .filter(Boolean)
    .join("\n");
}
