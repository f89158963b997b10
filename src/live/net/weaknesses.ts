import type { KeyObject, X509Certificate } from "node:crypto";
import { distinguishedName } from "./distinguished-name.ts";

/** A key or a signature that Node refuses, because it runs OpenSSL at security level 2. */
export type Weakness =
  | { kind: "key"; subject: string; algorithm: "RSA" | "DSA" | "EC"; bits: number }
  | { kind: "signature"; subject: string; hash: "SHA-1" | "MD5" };

/** OpenSSL's reasons for the peer's chain, and for our own. */
const WEAKNESS_REASON = /(?:certificate key|digest algorithm|ca md) too weak|(?:ee|ca) key too small/;

/** @source OpenSSL 3.5, `SSL_CTX_set_security_level` */
const NODE_MIN_BITS = { RSA: 2048, DSA: 2048, EC: 224 };
/** @source Java 25, `jdk.certpath.disabledAlgorithms` */
const JAVA_MIN_RSA_BITS = 1024;

const ALGORITHMS: Readonly<Record<string, keyof typeof NODE_MIN_BITS>> = {
  rsa: "RSA",
  "rsa-pss": "RSA",
  dsa: "DSA",
  ec: "EC",
};

const WEAK_HASHES = [
  { name: "SHA-1", pattern: /sha1/i },
  { name: "MD5", pattern: /md5/i },
] as const;

/** Whether OpenSSL's reason for a failure is a weak certificate. Node has no code for that. */
export function isWeaknessReason(reason: string): boolean {
  return WEAKNESS_REASON.test(reason);
}

/**
 * Lists the weak keys and signatures of a chain. OpenSSL only names one, and doesn't say whose it is.
 * @internal Its type needs @types/node.
 */
export function weaknessesOf(chain: readonly X509Certificate[]): Weakness[] {
  return chain.flatMap((one) => [weakKeyOf(one), weakSignatureOf(one)]).filter((found) => found !== undefined);
}

/** Whether Java 25 is known to accept all of these by default. */
export function isAcceptedByJava(weaknesses: readonly Weakness[]): boolean {
  return weaknesses.every((one) =>
    one.kind === "key" ? one.algorithm === "RSA" && one.bits >= JAVA_MIN_RSA_BITS : one.hash === "SHA-1",
  );
}

function weakKeyOf(certificate: X509Certificate): Weakness | undefined {
  const { asymmetricKeyType = "", asymmetricKeyDetails } = keyOf(certificate) ?? {};
  const algorithm = ALGORITHMS[asymmetricKeyType];
  if (!algorithm) return undefined;
  const bits = asymmetricKeyDetails?.modulusLength ?? certificate.toLegacyObject().bits!;
  if (bits >= NODE_MIN_BITS[algorithm]) return undefined;
  return { kind: "key", subject: distinguishedName(certificate.subject), algorithm, bits };
}

/** OpenSSL also calls a key weak if it can't read it. */
function keyOf(certificate: X509Certificate): KeyObject | undefined {
  try {
    return certificate.publicKey;
  } catch {
    return undefined;
  }
}

function weakSignatureOf({ subject, issuer, signatureAlgorithm = "" }: X509Certificate): Weakness | undefined {
  // Nobody checks the signature of a root.
  if (subject === issuer) return undefined;
  const hash = WEAK_HASHES.find(({ pattern }) => pattern.test(signatureAlgorithm))?.name;
  return hash && { kind: "signature", subject: distinguishedName(subject), hash };
}
