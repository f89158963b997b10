import { KwireError } from "../../core/error/index.ts";
import {
  authenticate,
  claimsOf,
  inOneLine,
  type Login,
  LoginRefusal,
  secretOf,
  type TokenClaims,
  TokenError,
} from "../../live/client/index.ts";
import { pickVersion } from "../../live/cluster/index.ts";
import type { Greeted } from "./greet.ts";
import type { DialEnd, LoginObstacle } from "./obstacle.ts";

/** Sends credentials, to one broker at a time. After one failure it sends none, so it can't lock an account. */
export class Logins {
  readonly #login: Login;
  readonly #timeoutMs: number;
  #turn: Promise<unknown> = Promise.resolve();
  #hasFailed = false;
  #claims: TokenClaims | undefined;

  constructor(login: Login, timeoutMs: number) {
    this.#login = login;
    this.#timeoutMs = timeoutMs;
    if ("token" in login && typeof login.token === "string") this.#claims = claimsOf(login.token);
  }

  /** The SASL user, or the token's subject as soon as there is a token. */
  get user(): string | undefined {
    return "username" in this.#login ? inOneLine(this.#login.username) : this.#claims?.subject;
  }

  /**
   * Logs in when it's this connection's turn. The broker must have accepted the mechanism.
   * @param race is shared by connections of which only one is needed
   */
  logIn(greeted: Greeted, race: { isWon: boolean }, signal: AbortSignal): Promise<DialEnd> {
    const end = this.#turn.then(async (): Promise<DialEnd> => {
      if (signal.aborted) return { kind: "aborted" };
      if (race.isWon) return { kind: "spare" };
      if (this.#hasFailed) return { kind: "held" };
      this.#hasFailed = true;
      const obstacle = await this.#authenticate(greeted, signal);
      if (obstacle) return { kind: "failed", step: "login", obstacles: [obstacle] };
      this.#hasFailed = false;
      race.isWon = true;
      return { kind: "joined" };
    });
    this.#turn = end.catch(() => {});
    return end;
  }

  async #authenticate({ channel, versions }: Greeted, signal: AbortSignal): Promise<LoginObstacle | undefined> {
    try {
      const secret = await secretOf(this.#login, { timeoutMs: this.#timeoutMs, signal });
      if ("token" in this.#login) this.#claims = claimsOf(secret);
      await authenticate(channel, this.#login, secret, (pickVersion("SaslAuthenticate", versions) ?? 0) >= 1 ? 1 : 0);
      return undefined;
    } catch (error) {
      if (error instanceof TokenError) return { kind: "no-token", error };
      if (error instanceof LoginRefusal) return { kind: "login-refused", refusal: error, claims: this.#claims };
      if (!(error instanceof KwireError)) throw error;
      return { kind: "login-broken", problem: inOneLine(error.reason.replace(/^login failed: /, "")) };
    }
  }
}
