import { grouped, quoted } from "../../core/text/index.ts";
import { isAcceptedByJava, type Weakness } from "./weaknesses.ts";

const REPLACE = "Replace each weak certificate: use RSA with at least 2,048 bits, and SHA-256";

/** Says which certificate is weak, and why. It has no capital and no period. */
export function describeWeakness(weakness: Weakness): string {
  const certificate = `the certificate for ${quoted(weakness.subject)}`;
  if (weakness.kind === "signature") return `${certificate} is signed with ${weakness.hash}`;
  return `${certificate} has a ${grouped(weakness.bits)}-bit ${weakness.algorithm} key`;
}

/** Says how to go on. A lower security level is only offered for what Java accepts too. */
export function describeWeaknessFix(weaknesses: readonly Weakness[]): string {
  if (!isAcceptedByJava(weaknesses)) return REPLACE;
  // Level 1 allows keys of 1,024 bits, but not SHA-1.
  return describeBothFixes(weaknesses.every(({ kind }) => kind === "key") ? 1 : 0);
}

/**
 * Says in one line why Node refuses a chain, and how to go on.
 * @param reason OpenSSL's own words, which count if no weakness is known
 */
export function describeWeakChain(reason: string, weaknesses: readonly Weakness[]): string {
  if (weaknesses.length === 0) return `a certificate is too weak for Node (${reason}). ${describeBothFixes(0)}`;
  const facts = `${weaknesses.map(describeWeakness).join(", and ")}. That is too weak for Node`;
  const java = isAcceptedByJava(weaknesses) ? ", although Java 25 allows it by default" : "";
  return `${facts}${java}. ${describeWeaknessFix(weaknesses)}`;
}

function describeBothFixes(level: number): string {
  const variable = `NODE_OPTIONS=--tls-cipher-list=DEFAULT@SECLEVEL=${level}`;
  return `${REPLACE}. Until then, lower Node's security level with the environment variable ${quoted(variable)}`;
}
