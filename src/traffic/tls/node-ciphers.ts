import { type Ciphers, TAG_SIZE } from "./suite.ts";

/** Returns the ciphers of `node:crypto`. It isn't imported, so that bundlers for browsers don't look for it. */
export function nodeCiphers(): Ciphers {
  const { createDecipheriv, createHmac, createSecretKey } = globalThis.process.getBuiltinModule("node:crypto");
  // With bytes as the key, Node 24 takes longer to check its type than to decrypt a record.
  const keyObjects = new WeakMap<Uint8Array, ReturnType<typeof createSecretKey>>();
  return {
    hmac: ({ hash }, key, data) => createHmac(hash, key).update(data).digest(),
    open({ cipher }, key, nonce, header, sealed) {
      if (!keyObjects.has(key)) keyObjects.set(key, createSecretKey(key));
      const decipher = createDecipheriv(cipher as "aes-128-gcm", keyObjects.get(key)!, nonce);
      decipher.setAAD(header);
      decipher.setAuthTag(sealed.subarray(-TAG_SIZE));
      const { buffer, byteOffset, length } = decipher.update(sealed.subarray(0, -TAG_SIZE));
      decipher.final();
      return new Uint8Array(buffer, byteOffset, length);
    },
  };
}
