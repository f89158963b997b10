import { Unreadable } from "./unreadable.ts";

/** The algorithms of a cipher suite. */
export interface Suite {
  cipher: "aes-128-gcm" | "aes-256-gcm" | "chacha20-poly1305";
  hash: "sha256" | "sha384";
  keySize: number;
  ids: readonly number[];
}

const SUITES: readonly Suite[] = [
  { cipher: "aes-128-gcm", hash: "sha256", keySize: 16, ids: [0x1301, 0x9c, 0x9e, 0xa2, 0xc02b, 0xc02f] },
  { cipher: "aes-256-gcm", hash: "sha384", keySize: 32, ids: [0x1302, 0x9d, 0x9f, 0xa3, 0xc02c, 0xc030] },
  { cipher: "chacha20-poly1305", hash: "sha256", keySize: 32, ids: [0x1303, 0xcca8, 0xcca9, 0xccaa] },
];

/** Size of the authentication tag at the end of a record. */
export const TAG_SIZE = 16;

interface NodeCrypto {
  createHmac(hash: string, key: Uint8Array): { update(data: Uint8Array): { digest(): Uint8Array } };
  createDecipheriv(
    cipher: string,
    key: Uint8Array,
    nonce: Uint8Array,
  ): {
    setAAD(data: Uint8Array): void;
    setAuthTag(tag: Uint8Array): void;
    update(data: Uint8Array): Uint8Array;
    final(): void;
  };
}

/** Finds a suite by its number. @source IANA's TLS Cipher Suites */
export function suiteOf(id: number): Suite {
  const suite = SUITES.find(({ ids }) => ids.includes(id));
  if (!suite) throw new Unreadable(`expected AES-GCM or ChaCha20, got cipher suite 0x${id.toString(16)}`);
  return suite;
}

/** Computes an HMAC with the hash of a suite. */
export function hmac({ hash }: Suite, key: Uint8Array, data: Iterable<number>): Uint8Array {
  return nodeCrypto().createHmac(hash, key).update(Uint8Array.from(data)).digest();
}

/** Decrypts bytes and checks their tag. */
export function decrypt(
  { cipher }: Suite,
  key: Uint8Array,
  nonce: Uint8Array,
  header: Uint8Array,
  sealed: Uint8Array,
): Uint8Array {
  const decipher = nodeCrypto().createDecipheriv(cipher, key, nonce);
  decipher.setAAD(header);
  decipher.setAuthTag(sealed.subarray(-TAG_SIZE));
  const { buffer, byteOffset, length } = decipher.update(sealed.subarray(0, -TAG_SIZE));
  try {
    decipher.final();
  } catch {
    throw new Unreadable("the key is wrong, or a record is damaged");
  }
  return new Uint8Array(buffer, byteOffset, length);
}

function nodeCrypto(): NodeCrypto {
  const { process } = globalThis as { process?: { getBuiltinModule?: (name: string) => unknown } };
  const found = process?.getBuiltinModule?.("node:crypto");
  if (!found) throw new Unreadable("decrypting needs Node, so use kwire capture");
  return found as NodeCrypto;
}
