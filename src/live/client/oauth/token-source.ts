import { claimsOf } from "./token.ts";

/** A token is replaced this long before it expires, but not in the first half of its lifetime. */
const MARGIN_MS = 10_000;
/** How long to keep a token that doesn't say when it expires. */
const DEFAULT_LIFETIME_MS = 60_000;

/** How long to wait for a token. */
export interface TokenWait {
  timeoutMs: number;
  signal?: AbortSignal | undefined;
}

/** Gets one token for all connections, and another when that expires. */
export class TokenSource {
  readonly #fetch: (wait: TokenWait) => Promise<string>;
  #token: Promise<string> | undefined;
  #renewAt = 0;

  constructor(fetch: (wait: TokenWait) => Promise<string>) {
    this.#fetch = fetch;
  }

  /** @throws TokenError */
  get(wait: TokenWait): Promise<string> {
    if (!this.#token || Date.now() >= this.#renewAt) this.#token = this.#renew(wait);
    return this.#token;
  }

  async #renew(wait: TokenWait): Promise<string> {
    this.#renewAt = Number.POSITIVE_INFINITY;
    try {
      const token = await this.#fetch(wait);
      const expiresAt = claimsOf(token)?.expiresAt ?? Date.now() + DEFAULT_LIFETIME_MS;
      const lifetimeMs = expiresAt - Date.now();
      // With a wrong clock, each connection would get its own token.
      this.#renewAt = lifetimeMs > 0 ? expiresAt - Math.min(MARGIN_MS, lifetimeMs / 2) : Date.now() + MARGIN_MS;
      return token;
    } catch (error) {
      this.#renewAt = 0;
      throw error;
    }
  }
}
