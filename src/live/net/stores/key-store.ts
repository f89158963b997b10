import type { KeyObject, X509Certificate } from "node:crypto";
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

/** A checksum can't tell a wrong password from a changed byte, unless another checksum has covered that byte. */
const PASSWORD_FAILURES = {
  store: "wrong password for the store, or the store is damaged",
  key: "wrong password for the key",
  "unverified key": "wrong password for the key, or the store is damaged",
};

/** The error for a password that doesn't open a store or a key. */
export class WrongPassword extends KwireError {
  constructor(what: keyof typeof PASSWORD_FAILURES) {
    super(PASSWORD_FAILURES[what], { code: "invalid-value" });
  }
}

/**
 * Writes a key and its chain as PEM text.
 * @internal Its type needs @types/node.
 */
export function toIdentity(key: KeyObject, chain: readonly X509Certificate[]): Identity {
  if (chain.length === 0) throw new Error("the key has no certificate");
  return { cert: chain.join(""), key: key.export({ format: "pem", type: "pkcs8" }).toString() };
}
