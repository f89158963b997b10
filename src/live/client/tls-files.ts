import { X509Certificate } from "node:crypto";
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { KwireError } from "../../core/error/index.ts";
import { decodeLeniently } from "../../core/text/index.ts";
import { listFolder } from "../folders/index.ts";
import { cleanPem, type Identity, identityOfStore, isStore, type PemKind, trustOfStore } from "../net/index.ts";
import { readSmallFile } from "./small-files.ts";

/** In a folder, OpenSSL only finds certificates that are named after the hash of their subject. */
const HASHED_NAME = /^[\da-f]{8}\.\d+$/;

/**
 * Reads the certificates to trust: PEM, DER, a JKS or PKCS #12 store, or a folder.
 * @throws KwireError `file`
 */
export function readTrust(path: string, password?: string): string {
  if (isFolder(path)) return readFolder(path);
  const bytes = readSmallFile(path);
  if (!isStore(bytes)) return inFile(path, () => pemOf(bytes, "certificate"));
  const hint = "Name the store and its password in --config: ssl.truststore.location and ssl.truststore.password.";
  return inFile(path, () => trustOfStore(bytes, password), password === undefined ? hint : undefined);
}

/**
 * Reads a client certificate and its key from one file: PEM, or a JKS or PKCS #12 store.
 * A store without a key gives neither, and Java then connects without a certificate.
 * @throws KwireError `file`
 */
export function readIdentity(path: string, password?: string, keyPassword?: string): Partial<Identity> {
  const bytes = readSmallFile(path);
  if (!isStore(bytes))
    return inFile(path, () => ({ cert: pemOf(bytes, "certificate"), key: pemOf(bytes, "private key") }));
  const hint = "Check ssl.keystore.password and ssl.key.password.";
  return inFile(path, () => identityOfStore(bytes, password, keyPassword) ?? {}, hint);
}

/**
 * Reads certificates, a key or revocation lists.
 * @throws KwireError `file`
 */
export function readPem(path: string, kind: PemKind): string {
  const bytes = readSmallFile(path);
  if (!isStore(bytes)) return inFile(path, () => pemOf(bytes, kind));
  throw new KwireError(`expected a ${kind} in PEM format, got a key store`, {
    code: "file",
    location: path,
    hint: "For a client certificate, name the store in --config: ssl.keystore.location and ssl.keystore.password.",
  });
}

function pemOf(bytes: Uint8Array, kind: PemKind): string {
  const text = decodeLeniently(bytes);
  const mayBeDer = kind === "certificate" && !text.includes("-----BEGIN ");
  return (mayBeDer ? certificateOfDer(bytes) : undefined) ?? cleanPem(text, kind);
}

function certificateOfDer(bytes: Uint8Array): string | undefined {
  try {
    return new X509Certificate(bytes).toString();
  } catch {
    return undefined;
  }
}

function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

function readFolder(location: string): string {
  let names: string[];
  try {
    names = listFolder(location).filter((name) => HASHED_NAME.test(name));
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    throw new KwireError(`cannot read the folder (${code})`, { code: "file", location, cause });
  }
  // The link to a removed certificate can stay behind.
  const paths = names.map((name) => join(location, name)).filter((path) => existsSync(path));
  if (paths.length > 0) return paths.map((path) => readPem(path, "certificate")).join("");
  throw new KwireError("expected certificates with names such as 1a2b3c4d.0 in the folder", {
    code: "file",
    location,
    hint: "Make these names with: openssl rehash FOLDER",
  });
}

/** Adds the file to an error, and a hint if the error has none. */
function inFile<Result>(location: string, read: () => Result, hint?: string): Result {
  try {
    return read();
  } catch (cause) {
    if (!(cause instanceof KwireError)) throw cause;
    throw new KwireError(cause.reason, { code: "file", location, hint: cause.hint ?? hint, cause });
  }
}
