import { KwireError } from "../../../core/error/index.ts";
import { inOneLine } from "../ask-versions.ts";

/** A token that kwire couldn't get. */
export class TokenError extends KwireError {
  /** `refused` means that the endpoint doesn't accept the client credentials or the scope. */
  readonly kind: "unreachable" | "untrusted" | "weak" | "refused" | "busy" | "unusable";
  /** The cause in words, without the endpoint. */
  readonly problem: string;

  constructor(kind: TokenError["kind"], problem: string, location: string) {
    super(`cannot get a token: ${problem}`, { code: "invalid-value", location });
    this.kind = kind;
    this.problem = problem;
  }
}

/** What a JSON Web Token says about itself. The texts are safe to print. */
export interface TokenClaims {
  subject: string | undefined;
  issuer: string | undefined;
  audience: string[];
  /** In milliseconds since 1970. */
  expiresAt: number | undefined;
}

/** Whether OAUTHBEARER can send a text as its token. @source RFC 7628, 3.1 */
export function isToken(text: string): boolean {
  return /^[\w.~+/-]+=*$/.test(text);
}

/** Reads the claims of a JSON Web Token, without checking its signature. Returns undefined for any other token. */
export function claimsOf(token: string): TokenClaims | undefined {
  const parts = token.split(".");
  const claims = parts.length === 3 ? objectOf(Buffer.from(parts[1]!, "base64url").toString()) : undefined;
  if (!claims) return undefined;
  const textOf = (value: unknown): string | undefined => (typeof value === "string" ? inOneLine(value) : undefined);
  const expiresAt = typeof claims.exp === "number" ? new Date(claims.exp * 1000).getTime() : Number.NaN;
  return {
    subject: textOf(claims.sub),
    issuer: textOf(claims.iss),
    audience: [claims.aud].flat().flatMap((one) => textOf(one) ?? []),
    expiresAt: Number.isNaN(expiresAt) ? undefined : expiresAt,
  };
}

/** Parses a JSON object. Returns undefined for any other text, because an error could quote a secret. */
export function objectOf(json: string): Record<string, unknown> | undefined {
  try {
    const value = JSON.parse(json);
    return typeof value === "object" && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}
