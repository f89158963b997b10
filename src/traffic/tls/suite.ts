/** Size of the authentication tag at the end of a record. */
export const TAG_SIZE = 16;

/** The algorithms of a cipher suite. */
export interface Suite {
  cipher: "aes-128-gcm" | "aes-256-gcm" | "chacha20-poly1305";
  hash: "sha256" | "sha384";
  keySize: number;
  ids: readonly number[];
}

/** The algorithms that a platform or a library provides. */
export interface Ciphers {
  hmac(suite: Suite, key: Uint8Array, data: Uint8Array): Uint8Array;
  /** @throws Error if the tag at the end of `sealed` doesn't fit */
  open(suite: Suite, key: Uint8Array, nonce: Uint8Array, header: Uint8Array, sealed: Uint8Array): Uint8Array;
}
