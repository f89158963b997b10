import { cleanPem, type PemKind } from "../../net/pem.ts";
import type { TlsSettings } from "../../net/tls-settings.ts";
import { merged } from "../merged.ts";
import { readIdentity, readPem, readTrust } from "../tls-files.ts";
import type { ConfigFile } from "./config-file.ts";
import { protocolOf } from "./config-servers.ts";

const VERIFICATION = "enable.ssl.certificate.verification";

/** Returns the TLS settings of a file. The given ones replace its own, whose stores then aren't read. */
export function tlsOfConfig(file: ConfigFile, given: TlsSettings | undefined): TlsSettings | undefined {
  const passphrase = given?.key ? file.get("ssl.key.password") : undefined;
  if (!protocolOf(file).hasTls) return given && merged({ passphrase }, given);
  const insecure = given?.insecure ?? !isVerified(file);
  const trust = insecure || given?.ca !== undefined ? {} : trustOf(file);
  const identity = given?.cert || given?.pfx ? { passphrase } : identityOf(file);
  const anyHost = /^(?:none)?$/i.test(file.get("ssl.endpoint.identification.algorithm") ?? "https");
  return merged<TlsSettings>({ ...trust, ...identity, anyHost, insecure }, given);
}

function isVerified(file: ConfigFile): boolean {
  // Java ignores this key, and verifies.
  const value = file.isOnlyForJava ? undefined : file.get(VERIFICATION);
  if (!value || /^(?:true|t|1)$/i.test(value)) return true;
  if (/^(?:false|f|0)$/i.test(value)) return false;
  throw file.error(VERIFICATION, "expected true or false");
}

function trustOf(file: ConfigFile): TlsSettings {
  const ofJava =
    inlinePem(file, "ssl.truststore.certificates", "certificate") ??
    file.readFile("ssl.truststore.location", (path) => readTrust(path, file.get("ssl.truststore.password")));
  if (ofJava) return { ca: ofJava };
  const isSystem = file.get("ssl.ca.location") === "probe";
  const located = isSystem ? undefined : file.readFile("ssl.ca.location", readTrust);
  const inline = inlinePem(file, "ssl.ca.pem", "certificate");
  return {
    ca: [located, inline].join("") || undefined,
    needsRoot: true,
    crl: file.readFile("ssl.crl.location", (path) => readPem(path, "revocation list")),
  };
}

function identityOf(file: ConfigFile): TlsSettings {
  const passphrase = file.get("ssl.key.password");
  const stored = file.readFile("ssl.keystore.location", (path) =>
    readIdentity(path, file.get("ssl.keystore.password"), passphrase),
  );
  if (stored) return { ...stored, passphrase };
  const cert =
    inlinePem(file, "ssl.keystore.certificate.chain", "certificate") ??
    inlinePem(file, "ssl.certificate.pem", "certificate") ??
    file.readFile("ssl.certificate.location", (path) => readPem(path, "certificate"));
  const key =
    inlinePem(file, "ssl.keystore.key", "private key") ??
    inlinePem(file, "ssl.key.pem", "private key") ??
    file.readFile("ssl.key.location", (path) => readPem(path, "private key"));
  return { cert, key, passphrase };
}

function inlinePem(file: ConfigFile, key: string, kind: PemKind): string | undefined {
  const text = file.get(key);
  return text ? file.at(key, () => cleanPem(text, kind)) : undefined;
}
