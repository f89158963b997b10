import { counted } from "../../core/text/index.ts";

const MAX_REFUSALS = 10;

/** The `security.protocol` that the tap's clients need, and the clients that it has refused because of TLS. */
export class ClientSecurity {
  /** Whether the brokers need SASL. Undefined while that is unknown. */
  hasLogin: boolean | undefined;
  readonly #hasTls: boolean;
  /** Numbers of connections, by their host and cause. */
  readonly #refused = new Map<string, number>();

  /** @param hasTls whether the tap's own ports have TLS */
  constructor(hasTls: boolean, hasLogin?: boolean) {
    this.hasLogin = hasLogin;
    this.#hasTls = hasTls;
  }

  /** TLS ends at the tap, but a login passes through. */
  get protocol(): string {
    return `${this.hasLogin ? "SASL_" : ""}${this.#hasTls ? "SSL" : "PLAINTEXT"}`;
  }

  /** The setting, for people. */
  get setting(): string {
    const alternative = this.hasLogin === undefined ? ` (SASL_${this.protocol} with a login)` : "";
    return `security.protocol=${this.protocol}${alternative}`;
  }

  /** A sentence for each kind of refusal, and then the fix. Empty if the tap has refused nobody. */
  get refusals(): string[] {
    const lines = Array.from(
      this.#refused,
      ([who, count]) => `The tap refused ${counted(count, "connection")} ${who}.`,
    );
    return lines.length > 0 ? [...lines, this.#fix] : [];
  }

  /** Counts a refused connection, and returns the fix. The tap can't read a client ID on such a connection. */
  refuse(host: string, cause: string): string {
    const who = `from ${host}: ${cause}`;
    const count = this.#refused.get(who) ?? 0;
    if (count > 0 || this.#refused.size < MAX_REFUSALS) this.#refused.set(who, count + 1);
    return this.#fix;
  }

  get #fix(): string {
    const rest = this.#hasTls
      ? "and let it trust the certificate of --listen-cert"
      : "or add --listen-cert and --listen-key to the tap";
    return `Set ${this.setting} in the client, ${rest}.`;
  }
}
