import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { type Asn1, bytesOf, childOf, childrenOf, derOf, oidOf, parseDer } from "./asn1.ts";
import { type Identity, type KeyStore, toIdentity, WrongPassword } from "./key-store.ts";
import { Pkcs12Cipher } from "./pkcs12-cipher.ts";

const PLAIN_DATA = "1.2.840.113549.1.7.1";
const KEY_BAG = "1.2.840.113549.1.12.10.1.1";
const ENCRYPTED_KEY_BAG = "1.2.840.113549.1.12.10.1.2";
const CERTIFICATE_BAG = "1.2.840.113549.1.12.10.1.3";
/** Java only trusts a certificate that keytool marked as trusted, or that belongs to a key. */
const TRUSTED_MARKS = ["2.16.840.1.113894.746875.1.1", "1.2.840.113549.1.9.21"];
const MAX_CHAIN = 16;

/**
 * Reads a PKCS #12 store. Node can't: it has no RC2 for the stores of Java 8, and it would trust the CAs of a key store.
 * node-forge's own reader fails on secret keys and on passwords that aren't ASCII.
 * @source RFC 7292
 */
export function readPkcs12(bytes: Uint8Array, password: string | undefined): KeyStore {
  const [, content, mac] = childrenOf(parseDer(bytes));
  const safes = bytesOf(childOf(content!, 1, 0));
  const cipher = new Pkcs12Cipher();
  if (mac && password !== undefined && !cipher.fitsMac(mac, safes, password)) throw new WrongPassword("store");
  const bags = childrenOf(parseDer(safes)).flatMap((safe) => bagsOf(safe, cipher, password ?? ""));
  const certificates: X509Certificate[] = [];
  const store: KeyStore = { trusted: [], keys: [] };
  for (const bag of bags) {
    const [type, value, attributes] = childrenOf(bag);
    const kind = oidOf(type!);
    if (kind === CERTIFICATE_BAG) {
      const certificate = new X509Certificate(bytesOf(childOf(value!, 0, 1, 0)));
      const marks = attributes ? childrenOf(attributes).map((attribute) => oidOf(childOf(attribute, 0))) : [];
      certificates.push(certificate);
      if (marks.some((mark) => TRUSTED_MARKS.includes(mark))) store.trusted.push(certificate);
    } else if (kind === KEY_BAG) {
      store.keys.push(() => identityOf(keyOf(childOf(value!, 0)), certificates));
    } else if (kind === ENCRYPTED_KEY_BAG) {
      store.keys.push((secret) => identityOf(decryptKey(childOf(value!, 0), cipher, secret), certificates));
    }
  }
  return store;
}

function bagsOf(safe: Asn1, cipher: Pkcs12Cipher, password: string): Asn1[] {
  const content = childOf(safe, 1, 0);
  if (oidOf(childOf(safe, 0)) === PLAIN_DATA) return childrenOf(parseDer(bytesOf(content)));
  const bags = cipher.decrypt(childOf(content, 1, 1), childOf(content, 1, 2), password);
  if (!bags) throw new WrongPassword("store");
  return childrenOf(bags);
}

function decryptKey(encrypted: Asn1, cipher: Pkcs12Cipher, password: string): KeyObject {
  const key = cipher.decrypt(childOf(encrypted, 0), childOf(encrypted, 1), password);
  if (!key) throw new WrongPassword("key");
  return keyOf(key);
}

function keyOf(info: Asn1): KeyObject {
  return createPrivateKey({ key: Buffer.from(derOf(info)), format: "der", type: "pkcs8" });
}

/** The certificates of a store have no order. */
function identityOf(key: KeyObject, certificates: readonly X509Certificate[]): Identity {
  const chain: X509Certificate[] = [];
  let next = certificates.find((certificate) => certificate.checkPrivateKey(key));
  while (next && chain.length < MAX_CHAIN) {
    const subject: X509Certificate = next;
    chain.push(subject);
    next = certificates.find((issuer) => !chain.includes(issuer) && subject.checkIssued(issuer));
  }
  return toIdentity(key, chain);
}
