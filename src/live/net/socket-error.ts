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
  [/SELF_SIGNED|^UNABLE_TO_(?:VERIFY|GET_ISSUER)/, "the certificate isn't trusted. Name its CA with --tls-ca"],
  [/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG|UNKNOWN_PROTOCOL|HTTP_REQUEST/, "expected TLS, got plaintext"],
  [/CERTIFICATE_REQUIRED/, "expected a client certificate. Add --tls-cert and --tls-key"],
];

/** Says in one line why a socket or TLS failed. */
export function describeSocketError(error: unknown): string {
  const { code = "", reason, message } = error as { code?: string; reason?: string; message: string };
  return CAUSES.find(([pattern]) => pattern.test(code))?.[1] ?? (reason || message || code).split("\n")[0]!;
}
