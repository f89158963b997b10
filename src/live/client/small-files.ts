import { readFileSync, statSync } from "node:fs";
import { KwireError } from "../../core/error/index.ts";
import { decodeText } from "../../inspect/input/index.ts";

const MAX_BYTES = 4 << 20;

/**
 * Reads settings, a key or a password.
 * @throws KwireError `file`
 * @internal Its type needs @types/node.
 */
export function readSmallFile(location: string): Buffer {
  try {
    const stats = statSync(location);
    if (stats.size <= MAX_BYTES && !stats.isCharacterDevice()) return readFileSync(location);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    const reason = code === "ENOENT" ? "no such file" : `cannot read the file (${code})`;
    throw new KwireError(reason, { code: "file", location, cause });
  }
  throw new KwireError("expected a file of at most 4 MiB", { code: "file", location });
}

/** Reads a small text file, without the line end after its last line. */
export function readText(location: string): string {
  const bytes = readSmallFile(location);
  try {
    return decodeText(bytes).replace(/\r?\n$/, "");
  } catch (cause) {
    throw new KwireError("expected text in UTF-8 or UTF-16", { code: "file", location, cause });
  }
}

/**
 * Reads certificates or a key.
 * @throws KwireError `file`, which says how to convert a store of Java
 */
export function readPem(location: string, holds: "trust" | "identity"): string {
  const text = readSmallFile(location).toString();
  if (text.includes("-----BEGIN ")) return text;
  const hint =
    holds === "trust"
      ? "Convert a trust store with: keytool -list -rfc -keystore STORE > ca.pem\n  Then add --tls-ca ca.pem."
      : "Convert a key store with: keytool -importkeystore -srckeystore STORE -destkeystore client.p12 -deststoretype PKCS12\n" +
        "  Then: openssl pkcs12 -in client.p12 -nodes -out client.pem\n  Then add --tls-cert client.pem --tls-key client.pem.";
  throw new KwireError("expected a certificate or key in PEM format", { code: "file", location, hint });
}
