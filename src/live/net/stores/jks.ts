import { X509Certificate } from "node:crypto";
import { createRequire } from "node:module";
import type * as Jks from "jks-js";
import { type Identity, type KeyStore, wrongPassword } from "./key-store.ts";

const require = createRequire(import.meta.url);

/** jks-js needs quadratic time for a key. One of RSA with 16,384 bits has 10 KB. */
const MAX_KEY_BYTES = 1 << 16;

/** Reads Java's own format. Without a password it skips the checksum, as Java does. */
export function readJks(bytes: Uint8Array, password: string | undefined): KeyStore {
  const jks: typeof Jks = require("jks-js");
  const entries = jks.parseJks(Buffer.from(bytes), "");
  try {
    if (password) jks.parseJks(Buffer.from(bytes), password);
  } catch {
    throw wrongPassword("store");
  }
  const store: KeyStore = { trusted: [], keys: [] };
  for (const entry of entries) {
    const certificates = "chain" in entry ? entry.chain : [entry.cert];
    const chain = certificates.map(({ value }) => new X509Certificate(value));
    if (chain[0]) store.trusted.push(chain[0]);
    if ("chain" in entry) store.keys.push((secret) => identityOf(jks, entry.protectedPrivateKey, chain, secret));
  }
  return store;
}

function identityOf(jks: typeof Jks, key: Buffer, chain: X509Certificate[], password: string): Identity {
  if (key.length > MAX_KEY_BYTES) throw new Error("the key is too large");
  try {
    return { cert: chain.join(""), key: jks.decrypt(key, password) };
  } catch (error) {
    // jks-js has no error codes.
    throw (error as Error).message === "Cannot recover key" ? wrongPassword("key") : error;
  }
}
