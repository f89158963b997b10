import { type Ciphers, TAG_SIZE } from "./suite.ts";

/** Returns the ciphers of `node:crypto`. It isn't imported, so that bundlers for browsers don't look for it. */
export function nodeCiphers(): Ciphers {
  const { createDecipheriv, createHmac } = globalThis.process.getBuiltinModule("node:crypto");
  return {
    hmac: ({ hash }, key, data) => createHmac(hash, key).update(data).digest(),
    open({ cipher }, key, nonce, header, sealed) {
      const decipher = createDecipheriv(cipher as "aes-128-gcm", key, nonce);
      decipher.setAAD(header);
      decipher.setAuthTag(sealed.subarray(-TAG_SIZE));
      const { buffer, byteOffset, length } = decipher.update(sealed.subarray(0, -TAG_SIZE));
      decipher.final();
      return new Uint8Array(buffer, byteOffset, length);
    },
  };
}
