import { nodeCiphers } from "./node-ciphers.ts";
import type { Ciphers, Suite } from "./suite.ts";
import { Unreadable } from "./unreadable.ts";

const SUITES: readonly Suite[] = [
  { cipher: "aes-128-gcm", hash: "sha256", keySize: 16, ids: [0x1301, 0x9c, 0x9e, 0xa2, 0xc02b, 0xc02f] },
  { cipher: "aes-256-gcm", hash: "sha384", keySize: 32, ids: [0x1302, 0x9d, 0x9f, 0xa3, 0xc02c, 0xc030] },
  { cipher: "chacha20-poly1305", hash: "sha256", keySize: 32, ids: [0x1303, 0xcca8, 0xcca9, 0xccaa] },
];

let ciphers: Ciphers | undefined;

/** Loads the ciphers where Node's are missing. WebCrypto is asynchronous and has no ChaCha20. */
export async function loadCiphers(): Promise<void> {
  if (!globalThis.process?.getBuiltinModule) ciphers ??= (await import("./noble-ciphers.ts")).nobleCiphers;
}

/** Finds a suite by its number. @source IANA's TLS Cipher Suites */
export function suiteOf(id: number): Suite {
  const suite = SUITES.find(({ ids }) => ids.includes(id));
  if (!suite) throw new Unreadable(`expected AES-GCM or ChaCha20, got cipher suite 0x${id.toString(16)}`);
  return suite;
}

/** Computes an HMAC with the hash of a suite. */
export function hmac(suite: Suite, key: Uint8Array, data: Iterable<number>): Uint8Array {
  ciphers ??= nodeCiphers();
  return ciphers.hmac(suite, key, Uint8Array.from(data));
}

/** Decrypts bytes and checks their tag. */
export function decrypt(
  suite: Suite,
  key: Uint8Array,
  nonce: Uint8Array,
  header: Uint8Array,
  sealed: Uint8Array,
): Uint8Array {
  ciphers ??= nodeCiphers();
  try {
    return ciphers.open(suite, key, nonce, header, sealed);
  } catch {
    throw new Unreadable("the key is wrong, or a record is damaged");
  }
}
