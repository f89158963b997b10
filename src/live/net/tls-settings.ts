import { createPrivateKey, X509Certificate } from "node:crypto";
import { createSecureContext, type SecureContext, type SecureContextOptions } from "node:tls";
import { KwireError } from "../../core/error/index.ts";
import { cleanPem } from "./pem.ts";
import { describeSocketError } from "./socket-error.ts";
import { identityOfStore } from "./stores/open-store.ts";

/** TLS to a broker. Certificates and keys are PEM text. */
export interface TlsSettings {
  /** Certificates to trust instead of Node's. */
  ca?: string | undefined;
  /** Whether a chain must end at a self-signed certificate of `ca`, as in librdkafka. By default any will do, as in Java. */
  needsRoot?: boolean | undefined;
  /** Revocation lists, one for each CA of the broker's chain. */
  crl?: string | undefined;
  /** Client certificate. */
  cert?: string | undefined;
  /** Private key of the client certificate. */
  key?: string | undefined;
  /** Client certificate and key as a PKCS #12 or JKS store, instead of `cert` and `key`. Its CAs aren't trusted. */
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

const ENCRYPTED = /^(?:-----BEGIN |Proc-Type: 4,)ENCRYPTED/m;

const contexts = new WeakMap<TlsSettings, SecureContext>();

/**
 * Loads the certificates, once for each object.
 * @throws KwireError `invalid-value`
 * @internal Its type needs @types/node.
 */
export function contextOf(settings: TlsSettings): SecureContext {
  try {
    if (!contexts.has(settings)) contexts.set(settings, createSecureContext(optionsOf(settings)));
    return contexts.get(settings)!;
  } catch (cause) {
    const reason = describeSocketError(cause).replace(/^bad decrypt$/, "wrong password for the key");
    const hint = cause instanceof KwireError ? cause.hint : undefined;
    throw new KwireError(`cannot load the TLS files: ${reason}`, { code: "invalid-value", hint, cause });
  }
}

/** Checks what Node would accept, only to fail at each handshake. */
function optionsOf(settings: TlsSettings): SecureContextOptions {
  const { ca, crl, needsRoot, pfx, passphrase } = settings;
  const { cert, key } = pfx ? identityOfStore(pfx, passphrase) : settings;
  if (!cert !== !key) throw new Error("expected both a certificate and its key");
  const chain = cert && cleanPem(cert, "certificate");
  const privateKey = key && cleanPem(key, "private key");
  if (privateKey && ENCRYPTED.test(privateKey) && passphrase === undefined)
    throw new KwireError("the key is encrypted, and has no password", {
      code: "invalid-value",
      hint: "Set ssl.key.password in the file of --config, or decrypt the key: openssl pkey -in KEY -out plain.key",
    });
  // With a key of another type, OpenSSL would connect without the certificate.
  if (
    chain &&
    privateKey &&
    !new X509Certificate(chain).checkPrivateKey(createPrivateKey({ key: privateKey, passphrase }))
  )
    throw new Error("the key doesn't belong to the certificate");
  return {
    ca: ca === undefined ? undefined : cleanPem(ca, "certificate"),
    allowPartialTrustChain: ca !== undefined && !needsRoot,
    // Node reads only the first list of a string.
    crl: crl && cleanPem(crl, "revocation list").split(/(?=-----BEGIN)/),
    cert: chain,
    key: privateKey,
    passphrase,
  };
}
