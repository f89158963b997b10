import { describeWeakChain } from "./weakness-texts.ts";
import { isWeaknessReason, type Weakness } from "./weaknesses.ts";

const CERTIFICATE_ALERT = /ALERT_(?:BAD_CERTIFICATE|CERTIFICATE_UNKNOWN|UNKNOWN_CA)$/;
const UNTRUSTED = /SELF_SIGNED|^UNABLE_TO_(?:VERIFY|GET_ISSUER)/;

const CAUSES: readonly (readonly [code: RegExp, cause: string])[] = [
  [/^ECONNREFUSED$/, "connection refused"],
  [/^(?:ECONNRESET|EPIPE)$/, "connection reset"],
  [/^ETIMEDOUT$/, "timed out"],
  [/^(?:ENOTFOUND|EAI_AGAIN)$/, "unknown host name"],
  [/^E(?:HOST|NET)UNREACH$/, "no route to the host"],
  [/^EADDRINUSE$/, "the port is in use"],
  [/^EADDRNOTAVAIL$/, "this machine doesn't have the address"],
  [/^EACCES$/, "permission denied"],
  [/^EMFILE$/, "too many open files. Raise `ulimit -n`"],
  [UNTRUSTED, "the certificate isn't trusted. Name its CA with --tls-ca, or add it to the trust store of --config"],
  [/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG|UNKNOWN_PROTOCOL|HTTP_REQUEST/, "expected TLS, got plaintext"],
  [/CERTIFICATE_REQUIRED/, "expected a client certificate. Add --tls-cert and --tls-key"],
  // Java sends these for a missing certificate too.
  [CERTIFICATE_ALERT, "expected a client certificate that the broker trusts. Name one with --tls-cert and --tls-key"],
  [/^ERR_OSSL_(?:EVP_)?BAD_DECRYPT$/, "wrong password for the key"],
  [/^UNABLE_TO_GET_CRL$/, "expected a revocation list for each CA of the broker in ssl.crl.location"],
];

/** How a socket failed, for code that treats these cases differently. */
export type SocketFailure = "refused" | "reset" | "timeout" | "other";

const FAILURES: Readonly<Record<string, SocketFailure>> = {
  ECONNREFUSED: "refused",
  ECONNRESET: "reset",
  EPIPE: "reset",
  ETIMEDOUT: "timeout",
};

/** Tells from an error's code how its socket failed. */
export function socketFailureOf(error: unknown): SocketFailure {
  return FAILURES[(error as { code?: string }).code ?? ""] ?? "other";
}

/** Whether an error's code means that no trusted CA signed the peer's certificate. */
export function isUntrusted(code: string): boolean {
  return UNTRUSTED.test(code);
}

/** Makes the error for a timeout of ours. It has the code of the system's. */
export function timeoutError(): Error {
  return Object.assign(new Error("timed out"), { code: "ETIMEDOUT" });
}

/**
 * Says in one line why a socket or TLS failed.
 * @param findWeaknesses examines the certificates, and is only called if OpenSSL finds one too weak
 */
export function describeSocketError(error: unknown, findWeaknesses: () => Weakness[] = () => []): string {
  const { code = "", reason, message } = error as { code?: string; reason?: string; message: string };
  const words = (reason || message || code).split("\n")[0]!;
  if (isWeaknessReason(words)) return describeWeakChain(words, findWeaknesses());
  return CAUSES.find(([pattern]) => pattern.test(code))?.[1] ?? words;
}

/** Says in one line why a client's TLS handshake with one of our ports failed. */
export function describeClientError(error: Error & { code?: string }): string {
  const isRejected = CERTIFICATE_ALERT.test(error.code ?? "");
  return isRejected ? "it doesn't trust the certificate of --listen-cert" : describeSocketError(error);
}
