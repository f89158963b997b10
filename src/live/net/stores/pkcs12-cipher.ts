import { createHmac } from "node:crypto";
import type * as Forge from "node-forge";
import { KwireError } from "../../../core/error/index.ts";
import { grouped } from "../../../core/text/index.ts";
import { type Asn1, bytesOf, childOf, childrenOf, forge, oidOf, parseDer } from "./asn1.ts";

const PBES2 = "1.2.840.113549.1.5.13";
const MAC_HASHES: Readonly<Record<string, "sha1" | "sha256" | "sha384" | "sha512">> = {
  "1.3.14.3.2.26": "sha1",
  "2.16.840.1.101.3.4.2.1": "sha256",
  "2.16.840.1.101.3.4.2.2": "sha384",
  "2.16.840.1.101.3.4.2.3": "sha512",
};
/** Tells the key derivation that the key is for a MAC. */
const MAC_KEY_ID = 3;
/** Limits the time for one store. A key store of Java 8 needs 200,000. */
const MAX_ITERATIONS = 2_000_000;

/** The part of node-forge that its types lack. */
interface Pbe {
  pbe: { getCipher(oid: string, parameters: Asn1, password: string): Forge.cipher.BlockCipher };
}

/** Checks and decrypts the parts of one PKCS #12 store. */
export class Pkcs12Cipher {
  #iterations = 0;

  /** Whether the password gives the store's MAC. With an unknown kind of MAC, only decrypting checks the password. */
  fitsMac(mac: Asn1, content: Uint8Array, password: string): boolean {
    const hash = MAC_HASHES[oidOf(childOf(mac, 0, 0, 0))];
    if (!hash) return true;
    const [, salt, count] = childrenOf(mac);
    const { md, pkcs12, util } = forge();
    const expected = bytesOf(childOf(mac, 0, 1));
    const size = md[hash].create().digestLength;
    // Some tools derive the key of an empty password from no bytes, and others from two zeros.
    return (password === "" ? ["", null] : [password]).some((secret) => {
      const iterations = count ? this.#spend(count) : 1;
      const saltBuffer = util.createBuffer(salt!.value as string);
      const key = pkcs12.generateKey(secret, saltBuffer, MAC_KEY_ID, iterations, size, md[hash].create());
      return createHmac(hash, Buffer.from(key.getBytes(), "latin1")).update(content).digest().equals(expected);
    });
  }

  /** Returns undefined if the password is wrong. */
  decrypt(algorithm: Asn1, encrypted: Asn1, password: string): Asn1 | undefined {
    const { pki, util } = forge();
    const oid = oidOf(childOf(algorithm, 0));
    const parameters = childOf(algorithm, 1);
    this.#spend(oid === PBES2 ? childOf(parameters, 0, 1, 1) : childOf(parameters, 1));
    // PBES2 takes the password in UTF-8, and the older schemes in UTF-16.
    const secret = oid === PBES2 ? util.encodeUtf8(password) : password;
    const cipher = (pki as unknown as Pbe).pbe.getCipher(oid, parameters, secret);
    cipher.update(util.createBuffer(Buffer.from(bytesOf(encrypted)).toString("latin1")));
    try {
      return cipher.finish() ? parseDer(Buffer.from(cipher.output.getBytes(), "latin1")) : undefined;
    } catch {
      return undefined;
    }
  }

  #spend(count: Asn1): number {
    const iterations = bytesOf(count).reduce((sum, byte) => sum * 256 + byte, 0);
    this.#iterations += iterations;
    if (this.#iterations <= MAX_ITERATIONS) return iterations;
    throw new KwireError(`expected a store with at most ${grouped(MAX_ITERATIONS)} hash iterations`, { code: "limit" });
  }
}
