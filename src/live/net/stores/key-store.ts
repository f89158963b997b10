import type { X509Certificate } from "node:crypto";
import { KwireError } from "../../../core/error/index.ts";

/** A client certificate with its chain, and its private key. Both are PEM text. */
export interface Identity {
  cert: string;
  key: string;
}

/**
 * The content of a JKS or PKCS #12 file.
 * @internal Its type needs @types/node.
 */
export interface KeyStore {
  /** The certificates that Java trusts if this is its trust store. */
  trusted: X509Certificate[];
  /** A function for each private key, which decrypts it. */
  keys: ((password: string) => Identity)[];
}

/** The error for a password that doesn't open a store or a key. */
export function wrongPassword(what: "store" | "key"): KwireError {
  return new KwireError(`wrong password for the ${what}`, { code: "invalid-value" });
}
