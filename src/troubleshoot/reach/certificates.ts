import { X509Certificate } from "node:crypto";
import { checkServerIdentity } from "node:tls";
import { inOneLine } from "../../live/client/index.ts";
import { isUntrusted, secureOptionsOf, type TlsSettings } from "../../live/net/index.ts";
import type { TlsObstacle } from "./obstacle.ts";

const NAME_CODE = "ERR_TLS_CERT_ALTNAME_INVALID";
const DATE_CODES = ["CERT_HAS_EXPIRED", "CERT_NOT_YET_VALID"];

/**
 * Lists all that is wrong with a refused certificate. OpenSSL only names one fault.
 * @param code OpenSSL's or Node's reason
 */
export function faultsOfChain(chain: X509Certificate[], code: string, host: string, tls: TlsSettings): TlsObstacle[] {
  const [own] = chain;
  if (!own || tls.insecure) return [];
  const faults: TlsObstacle[] = [];
  const outdated = DATE_CODES.includes(code) ? chain.find(isOutdated) : [own].find(isOutdated);
  const isExplained = code === NAME_CODE || (DATE_CODES.includes(code) && outdated);
  if (isUntrusted(code) || (isExplained && lacksIssuer(chain, tls)))
    faults.push({ kind: "untrusted", chain, problem: undefined });
  else if (!isExplained) faults.push({ kind: "untrusted", chain, problem: code });
  if (outdated) faults.push({ kind: "expired", certificate: outdated });
  if (!tls.anyHost && checkServerIdentity(tls.serverName ?? host, own.toLegacyObject()))
    faults.push({ kind: "wrong-name", certificate: own });
  return faults;
}

/** Whether a certificate has expired, or isn't valid yet. */
export function isOutdated({ validFrom, validTo }: X509Certificate): boolean {
  return Date.now() < Date.parse(validFrom) || Date.now() > Date.parse(validTo);
}

/** Returns the certificates of the trust store. Undefined without one. */
export function trustedBy(tls: TlsSettings): X509Certificate[] | undefined {
  const pem = secureOptionsOf(tls).ca as string | undefined;
  return pem?.split(/(?=-----BEGIN)/).map((block) => new X509Certificate(block));
}

/** Whether there is a trust store, and nothing in it vouches for a chain. */
export function lacksIssuer(chain: readonly X509Certificate[], tls: TlsSettings): boolean {
  const vouches = (trusted: X509Certificate): boolean =>
    chain.some(
      (one) => one.raw.equals(trusted.raw) || (one.issuer === trusted.subject && one.verify(trusted.publicKey)),
    );
  return trustedBy(tls)?.some(vouches) === false;
}

/** Writes a subject or an issuer in the order of Kafka's principals: `CN=billing,O=Shop`. */
export function distinguishedName(name: string | undefined): string {
  return inOneLine((name ?? "").split("\n").reverse().join(","));
}

/** Returns the host names and IP addresses that a certificate is for. */
export function hostsOf({ subjectAltName = "", subject = "" }: X509Certificate): string[] {
  const names = subjectAltName.split(", ").flatMap((entry) => /^(?:DNS|IP Address):(.+)/.exec(entry)?.[1] ?? []);
  // Clients only look at the common name if no DNS name is listed.
  const common = subjectAltName.includes("DNS:") ? [] : (/^CN=(.+)/m.exec(subject)?.slice(1) ?? []);
  return [...names, ...common].map(inOneLine);
}
