import { createPrivateKey, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { identityOfStore, trustOfStore } from "../../../src/live/net/index.ts";
import { STORES } from "../client/temporary-files.ts";
import { stored } from "../client/trust-cases.ts";

const PASSWORD = "store-secret";
const keytool = (name: string): Buffer => readFileSync(`${STORES}/../jks/${name}`);
const ED448 = keytool("ed448.jks");
/** Where the first entry's date starts: after the header, the tag and the alias `client`. */
const DATE = 12 + 4 + 2 + 6;
/** Where the encrypted key starts: after the date and its own size. */
const KEY = DATE + 8 + 4;

function changed(bytes: Buffer, byteOffset: number, value = bytes.at(byteOffset)! ^ 1): Uint8Array {
  return bytes.with(byteOffset, value);
}

function reasonOf(open: () => unknown): string {
  try {
    open();
    return "it opens";
  } catch (error) {
    return (error as Error).message;
  }
}

test.each([
  ["rsa", "rsa", PASSWORD, undefined],
  ["rsassa-pss", "rsa-pss", PASSWORD, undefined],
  ["dsa", "dsa", PASSWORD, undefined],
  ["secp256r1", "ec", PASSWORD, undefined],
  ["secp384r1", "ec", PASSWORD, undefined],
  ["secp521r1", "ec", PASSWORD, undefined],
  ["ed25519", "ed25519", PASSWORD, "key-secret"],
  ["ed448", "ed448", PASSWORD, undefined],
  ["unicode", "ed25519", "größe-鍵-🔑", "ключ-🔑-é"],
])("%s.jks has the key of the certificate that keytool exports", (name, type, password, keyPassword) => {
  const { cert, key } = identityOfStore(keytool(`${name}.jks`), password, keyPassword)!;
  const privateKey = createPrivateKey(key);
  expect([cert, privateKey.asymmetricKeyType]).toEqual([keytool(`${name}.pem`).toString(), type]);
  expect(new X509Certificate(cert).checkPrivateKey(privateKey)).toBe(true);
});

test("a key has its whole chain, and only its own certificate is trusted", () => {
  const store = readFileSync(`${STORES}/client.jks`);
  const cert = stored("client.pem") + stored("middle.pem") + stored("root-a.pem");
  expect(identityOfStore(store, PASSWORD, "key-secret")).toEqual({ cert, key: stored("client.key") });
  expect(trustOfStore(store, PASSWORD)).toBe(stored("client.pem"));
});

test.each([PASSWORD, "", undefined])("a trust store opens with the password %j", (password) => {
  const store = readFileSync(`${STORES}/trust.jks`);
  expect(trustOfStore(store, password)).toBe(stored("root-b.pem") + stored("root-a.pem"));
  expect(identityOfStore(store, password)).toBeUndefined();
});

test("version 1 has no type before a certificate", () => {
  const { raw } = new X509Certificate(stored("root-b.pem"));
  const size = raw.length.toString(16).padStart(8, "0");
  const hex = `feedfeed 00000001 00000001 00000002 000161 0000000000000000 ${size}`;
  const head = Buffer.from(hex.replaceAll(" ", ""), "hex");
  expect(trustOfStore(Buffer.concat([head, raw]), undefined)).toBe(stored("root-b.pem"));
});

const UNKNOWN = "the store is damaged, or uses an algorithm that kwire doesn't have";
const ONLY_KEY = "the password opens the key, but doesn't fit the store's checksum";
const EITHER = "wrong password for the store, or the store is damaged";

test.each<[string, Uint8Array, string | undefined, string]>([
  ["a wrong password", ED448, "wrong", EITHER],
  ["a wrong password without a key", readFileSync(`${STORES}/trust.jks`), "wrong", EITHER],
  ["a changed key", changed(ED448, KEY + 50), PASSWORD, EITHER],
  ["a changed date", changed(ED448, DATE), PASSWORD, ONLY_KEY],
  ["a changed checksum", changed(ED448, -1), PASSWORD, ONLY_KEY],
  ["the key's password for the store", keytool("ed25519.jks"), "key-secret", ONLY_KEY],
  ["the store's password for the key", keytool("ed25519.jks"), PASSWORD, "wrong password for the key"],
  ["no password", ED448, undefined, "wrong password for the key, or the store is damaged"],
  ["another version", changed(ED448, 7, 3), PASSWORD, "expected a JKS store of version 1 or 2, got 3"],
  [
    "another tag",
    changed(ED448, 15, 3),
    PASSWORD,
    "expected a key or a certificate in the store, got an entry of type 3",
  ],
  ["a huge key", changed(ED448, KEY - 4, 0xff), PASSWORD, "the store is truncated or damaged"],
  ["a damaged certificate", changed(ED448, ED448.indexOf("X.509") + 9), PASSWORD, UNKNOWN],
  ["JCEKS", keytool("client.jceks"), PASSWORD, "expected a JKS or PKCS #12 store, got JCEKS"],
])("%s gets a true reason", (_, bytes, password, reason) => {
  expect(reasonOf(() => identityOfStore(bytes, password))).toBe(reason);
});

test("a key with another protection, or without a certificate, isn't blamed on the right password", () => {
  const withOtherOid = changed(ED448, KEY + 10);
  const withoutChain = changed(ED448, ED448.indexOf("X.509") - 3, 0);
  for (const bytes of [withOtherOid, withoutChain])
    expect(reasonOf(() => identityOfStore(bytes, undefined, PASSWORD))).toBe(UNKNOWN);
});

test("the store's password is tried after a wrong one for the key", () => {
  expect(identityOfStore(ED448, PASSWORD, "wrong")?.cert).toBe(keytool("ed448.pem").toString());
});

test("a truncated store is never blamed on the password", () => {
  const store = keytool("ed25519.jks");
  const reasons = new Set<string>();
  for (let size = 4; size < store.length; size++)
    reasons.add(reasonOf(() => identityOfStore(store.subarray(0, size), PASSWORD)));
  expect([...reasons]).toEqual(["the store is truncated or damaged"]);
});
