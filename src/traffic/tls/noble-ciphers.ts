import { gcm } from "@noble/ciphers/aes.js";
import { chacha20poly1305 } from "@noble/ciphers/chacha.js";
import { hmac } from "@noble/hashes/hmac.js";
import { sha256, sha384 } from "@noble/hashes/sha2.js";
import type { Ciphers } from "./suite.ts";

/** The ciphers for browsers. */
export const nobleCiphers: Ciphers = {
  hmac: ({ hash }, key, data) => hmac(hash === "sha256" ? sha256 : sha384, key, data),
  open: ({ cipher }, key, nonce, header, sealed) =>
    (cipher === "chacha20-poly1305" ? chacha20poly1305 : gcm)(key, nonce, header).decrypt(sealed),
};
