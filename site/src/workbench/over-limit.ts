import type { KwireError } from "../../../src/core/error/index.ts";
import type { Found } from "../../../src/core/trace/index.ts";

/** Returns whether decoding only stopped at one of kwire's own limits. The bytes may then well be right. */
export function isOnlyOverLimit(decoded: { error?: KwireError | undefined; findings: readonly Found[] }): boolean {
  const codes = decoded.findings.map(({ finding }) => (finding.code === "error" ? finding.error.code : finding.code));
  if (decoded.error) codes.push(decoded.error.code);
  return codes.length > 0 && codes.every((code) => code === "limit");
}
