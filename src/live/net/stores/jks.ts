import { X509Certificate } from "node:crypto";
import { KwireError, WireError } from "../../../core/error/index.ts";
import { Reader } from "../../../core/wire/index.ts";
import { CHECKSUM_BYTES, JksCipher } from "./jks-cipher.ts";
import { type Identity, type KeyStore, toIdentity, WrongPassword } from "./key-store.ts";

const MAGIC_BYTES = 4;
const DATE_BYTES = 8;
const KEY_TAG = 1;
const CERTIFICATE_TAG = 2;

/** A trusted certificate, or an encrypted key with its chain. */
interface Entry {
  key: Uint8Array | undefined;
  chain: X509Certificate[];
}

/**
 * Reads Java's own format: a magic number, a version, the entries and a checksum.
 * Without a password it skips the checksum, as Java does.
 * @source OpenJDK 25, `JavaKeyStore.engineLoad`
 */
export function readJks(bytes: Uint8Array, password: string | undefined): KeyStore {
  const reader = new Reader(bytes, MAGIC_BYTES);
  try {
    const entries = readEntries(reader);
    if (password) verifyChecksum(reader, entries, password);
    // Only the checksum shows that the bytes of a key are intact.
    const suspect = password ? "key" : "unverified key";
    return {
      trusted: entries.flatMap(({ chain }) => chain[0] ?? []),
      keys: entries.flatMap(({ key, chain }) => (key ? (secret: string) => unlock(key, chain, secret, suspect) : [])),
    };
  } catch (error) {
    throw error instanceof WireError ? damaged("the store is truncated or damaged") : error;
  }
}

function readEntries(reader: Reader): Entry[] {
  const version = reader.int32();
  if (version !== 1 && version !== 2) throw damaged(`expected a JKS store of version 1 or 2, got ${version}`);
  return readList(reader, () => readEntry(reader, version));
}

function readEntry(reader: Reader, version: number): Entry {
  const tag = reader.int32();
  if (tag !== KEY_TAG && tag !== CERTIFICATE_TAG)
    throw damaged(`expected a key or a certificate in the store, got an entry of type ${tag}`);
  // The alias and the date.
  skipText(reader);
  reader.take(DATE_BYTES);
  if (tag === CERTIFICATE_TAG) return { key: undefined, chain: [readCertificate(reader, version)] };
  const key = reader.raw(reader.uint32());
  return { key, chain: readList(reader, () => readCertificate(reader, version)) };
}

function readCertificate(reader: Reader, version: number): X509Certificate {
  // The type, which is `X.509`.
  if (version === 2) skipText(reader);
  return new X509Certificate(reader.raw(reader.uint32()));
}

function readList<Item>(reader: Reader, readItem: () => Item): Item[] {
  const count = reader.uint32();
  const items: Item[] = [];
  while (items.length < count) items.push(readItem());
  return items;
}

function skipText(reader: Reader): void {
  reader.take(reader.uint16());
}

/** A wrong password and a changed byte both give another checksum. A password that opens a key isn't to blame. */
function verifyChecksum(reader: Reader, entries: readonly Entry[], password: string): void {
  const cipher = new JksCipher(password);
  const content = reader.bytes.subarray(0, reader.position);
  if (cipher.fitsChecksum(reader.raw(CHECKSUM_BYTES), content)) return;
  if (!entries.some(({ key }) => key && cipher.decrypt(key))) throw new WrongPassword("store");
  throw new KwireError("the password opens the key, but doesn't fit the store's checksum", {
    code: "file",
    hint: "If the key has its own password, put that into ssl.key.password. Otherwise, the store is damaged.",
  });
}

function unlock(
  encrypted: Uint8Array,
  chain: readonly X509Certificate[],
  password: string,
  suspect: "key" | "unverified key",
): Identity {
  const key = new JksCipher(password).decrypt(encrypted);
  if (!key) throw new WrongPassword(suspect);
  return toIdentity(key, chain);
}

function damaged(reason: string): KwireError {
  return new KwireError(reason, { code: "file", hint: "Copy the file again, as binary data." });
}
