import { createSecureContext, type SecureContext } from "node:tls";
import { KwireError } from "../../core/error/index.ts";
import { describeSocketError } from "./socket-error.ts";

/** TLS to a broker. Certificates and keys are PEM text. */
export interface TlsSettings {
  /** Certificates to trust instead of Node's. */
  ca?: string | undefined;
  /** Client certificate. */
  cert?: string | undefined;
  /** Private key of the client certificate. */
  key?: string | undefined;
  /** Client certificate and key as a PKCS #12 store, instead of `cert` and `key`. */
  pfx?: Uint8Array | undefined;
  /** Password of `key` or `pfx`. */
  passphrase?: string | undefined;
  /** Whether to accept a trusted certificate of another host. */
  anyHost?: boolean | undefined;
  /** Name to send as SNI and to verify. By default, each broker's own host. */
  serverName?: string | undefined;
  /** Whether to accept any certificate. */
  insecure?: boolean | undefined;
}

const contexts = new WeakMap<TlsSettings, SecureContext>();

/**
 * Loads the certificates, once for each object.
 * @throws KwireError `invalid-value`
 * @internal Its type needs @types/node.
 */
export function contextOf(settings: TlsSettings): SecureContext {
  const { ca, cert, key, pfx, passphrase } = settings;
  try {
    // Node accepts both mistakes, and then each handshake fails.
    if (ca !== undefined && !ca.includes("CERTIFICATE-----")) throw new Error("expected a CA in PEM format");
    if (!cert !== !key) throw new Error("expected both a certificate and its key");
    if (!contexts.has(settings))
      contexts.set(settings, createSecureContext({ ca, cert, key, pfx: pfx && Buffer.from(pfx), passphrase }));
    return contexts.get(settings)!;
  } catch (cause) {
    const reason = describeSocketError(cause).replace(/^(?:mac verify failure|bad decrypt)$/, "wrong password");
    const hint =
      pfx && "If the password is right, convert the store: openssl pkcs12 -legacy -in STORE -nodes -out client.pem";
    throw new KwireError(`cannot load the TLS files: ${reason}`, { code: "invalid-value", hint, cause });
  }
}
