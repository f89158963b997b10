import { createHash, createPrivateKey, type Hash, type KeyObject } from "node:crypto";
import { bytesOf, childOf, oidOf, parseDer } from "./asn1.ts";

/** The size of a SHA-1 hash. A key's salt has the same size. */
export const CHECKSUM_BYTES = 20;

/** The only algorithm that protects keys in JKS. */
const KEY_PROTECTOR = "1.3.6.1.4.1.42.2.17.1.1";
/** The format puts these words between the password and the content. */
const CHECKSUM_WORDS = "Mighty Aphrodite";

/**
 * Checks and decrypts the parts of a JKS store. Each step is a SHA-1 hash that starts with the password in UTF-16BE.
 * @internal Its type needs @types/node.
 */
export class JksCipher {
  readonly #start: Hash;

  constructor(password: string) {
    this.#start = createHash("sha1").update(Buffer.from(password, "utf16le").swap16());
  }

  /** Whether the password and the content give the store's checksum. */
  fitsChecksum(checksum: Uint8Array, content: Uint8Array): boolean {
    return this.#hash(Buffer.concat([Buffer.from(CHECKSUM_WORDS), content])).equals(checksum);
  }

  /**
   * Decrypts a key, or returns undefined if its checksum doesn't fit.
   * @param info an EncryptedPrivateKeyInfo. Its data is a salt, the masked key, and the checksum of the plain key.
   * @source OpenJDK 25, `KeyProtector.recover`
   */
  decrypt(info: Uint8Array): KeyObject | undefined {
    const parts = parseDer(info);
    if (oidOf(childOf(parts, 0, 0)) !== KEY_PROTECTOR) throw new Error("the key has an unknown protection");
    const data = bytesOf(childOf(parts, 1));
    const key = Buffer.from(data.subarray(CHECKSUM_BYTES, -CHECKSUM_BYTES));
    // The mask of each block is the hash of the mask before it, starting with the salt.
    let mask = data.subarray(0, CHECKSUM_BYTES);
    for (const [index, byte] of key.entries()) {
      if (index % CHECKSUM_BYTES === 0) mask = this.#hash(mask);
      key[index] = byte ^ mask[index % CHECKSUM_BYTES]!;
    }
    if (!this.#hash(key).equals(data.subarray(-CHECKSUM_BYTES))) return undefined;
    return createPrivateKey({ key, format: "der", type: "pkcs8" });
  }

  #hash(bytes: Uint8Array): Buffer {
    return this.#start.copy().update(bytes).digest();
  }
}
