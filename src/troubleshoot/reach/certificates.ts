import type { X509Certificate } from "node:crypto";
import { checkServerIdentity, getCACertificates } from "node:tls";
import { inOneLine } from "../../live/client/index.ts";
import {
  certificatesOf,
  isUntrusted,
  isWeaknessReason,
  secureOptionsOf,
  type TlsSettings,
  weaknessesOf,
} from "../../live/net/index.ts";
import type { TlsObstacle } from "./obstacle.ts";

/** Node's code for each reason of OpenSSL that has no code of its own. */
export const NO_CODE = "UNSPECIFIED";
const NAME_CODE = "ERR_TLS_CERT_ALTNAME_INVALID";
const DATE_CODES = ["CERT_HAS_EXPIRED", "CERT_NOT_YET_VALID"];

/**
 * Lists all that is wrong with a refused certificate. OpenSSL only names one fault.
 * @param code Node's code, or OpenSSL's words in place of {@link NO_CODE}
 */
export function faultsOfChain(chain: X509Certificate[], code: string, host: string, tls: TlsSettings): TlsObstacle[] {
  const [own] = chain;
  if (!own || tls.insecure) return [];
  const faults: TlsObstacle[] = [];
  const outdated = DATE_CODES.includes(code) ? chain.find(isOutdated) : [own].find(isOutdated);
  const weaknesses = code === NO_CODE || isWeaknessReason(code) ? weaknessesOf(chain) : [];
  const isWeak = weaknesses.length > 0;
  const isExplained = isWeak || code === NAME_CODE || (DATE_CODES.includes(code) && outdated);
  // OpenSSL reports a weakness in place of an unknown issuer.
  const trust = isWeak && tls.ca === undefined ? { ca: getCACertificates().join("\n") } : tls;
  if (isUntrusted(code) || (isExplained && lacksIssuer(chain, trust)))
    faults.push({ kind: "untrusted", chain, problem: undefined });
  else if (!isExplained) faults.push({ kind: "untrusted", chain, problem: code });
  if (outdated) faults.push({ kind: "expired", certificate: outdated });
  if (!tls.anyHost && checkServerIdentity(tls.serverName ?? host, own.toLegacyObject()))
    faults.push({ kind: "wrong-name", certificate: own });
  // It comes last, because the other faults stop every client.
  if (isWeak) faults.push({ kind: "weak", weaknesses });
  return faults;
}

/** Whether a certificate has expired, or isn't valid yet. */
export function isOutdated({ validFrom, validTo }: X509Certificate): boolean {
  return Date.now() < Date.parse(validFrom) || Date.now() > Date.parse(validTo);
}

/** Returns the certificates of the trust store. Undefined without one. */
export function trustedBy(tls: TlsSettings): X509Certificate[] | undefined {
  const pem = secureOptionsOf(tls).ca as string | undefined;
  return pem === undefined ? undefined : certificatesOf(pem);
}

/** Whether there is a trust store, and nothing in it vouches for a chain. */
export function lacksIssuer(chain: readonly X509Certificate[], tls: TlsSettings): boolean {
  const vouches = (trusted: X509Certificate): boolean =>
    chain.some(
      (one) => one.raw.equals(trusted.raw) || (one.issuer === trusted.subject && one.verify(trusted.publicKey)),
    );
  return trustedBy(tls)?.some(vouches) === false;
}

/** Returns the host names and IP addresses that a certificate is for. */
export function hostsOf({ subjectAltName = "", subject = "" }: X509Certificate): string[] {
  const names = subjectAltName.split(", ").flatMap((entry) => /^(?:DNS|IP Address):(.+)/.exec(entry)?.[1] ?? []);
  // Clients only look at the common name if no DNS name is listed.
  const common = subjectAltName.includes("DNS:") ? [] : (/^CN=(.+)/m.exec(subject)?.slice(1) ?? []);
  return [...names, ...common].map(inOneLine);
}
