import { KwireError } from "../../core/error/index.ts";
import { duration } from "../../core/text/index.ts";
import type { ApiVersionsBody, BrokerOptions, Channel, LoginParts } from "../../live/client/index.ts";
import { distinguishedName } from "../../live/net/index.ts";
import type { Endpoint } from "../../traffic/capture/index.ts";
import { Greeter, type Greeting } from "./greet.ts";
import { investigate } from "./investigate.ts";
import { checkListener, isController } from "./listener.ts";
import { Logins } from "./logins.ts";
import { type DialEnd, type DialOutcome, isSound } from "./obstacle.ts";
import { type DialResult, resultOf } from "./report/result.ts";
import { type DialSetup, setupOf } from "./setup.ts";

/** A connection that is ready for requests. The caller closes its channel. */
export interface Joined {
  endpoint: Endpoint;
  /** Undefined for a bootstrap address. */
  nodeId: number | undefined;
  channel: Channel;
  versions: ApiVersionsBody;
}

/** Connects to the brokers of one cluster, and remembers what failed. */
export class Dialer {
  /** Whether the file or the flags have TLS or a login. */
  readonly isSecured: boolean;
  /** Whether the client certificate was to be the login, and the listener didn't ask for it. */
  isCertificateUnused = false;
  readonly #startedAt = performance.now();
  /** The lifetime of a session that has been replaced, in ms. */
  #renewedLifetimeMs = 0;
  readonly #setup: DialSetup;
  readonly #signal: AbortSignal;
  readonly #logins: Logins | undefined;
  readonly #outcomes: Promise<DialOutcome>[] = [];
  /** A sentence for each address at which a later login failed. */
  readonly #failedRejoins = new Set<string>();

  /**
   * Reads the files.
   * @param secrets used if the login lacks them
   * @param signal ends the tries that are under way. Channels that you already have stay open.
   * @throws KwireError `usage`, `file` or `invalid-value`
   */
  constructor(options: BrokerOptions, secrets: LoginParts, signal: AbortSignal | undefined) {
    this.#setup = setupOf(options, secrets);
    const { tls, mechanism, login, timeoutMs } = this.#setup;
    this.isSecured = tls !== undefined || mechanism !== undefined;
    this.#logins = login && new Logins(login, timeoutMs);
    this.#signal = signal ?? new AbortController().signal;
  }

  /** The user that logs in, as far as it is known: the SASL user, the token's subject, or the client certificate's. */
  get user(): string | undefined {
    const { mechanism, tls, certificate } = this.#setup;
    if (mechanism !== undefined) return this.#logins?.user;
    if (this.isCertificateUnused) return "ANONYMOUS";
    return tls && certificate && distinguishedName(certificate.subject);
  }

  /** Whether a login has failed at an address where an earlier one worked. */
  get hasFailedLogin(): boolean {
    return this.#failedRejoins.size > 0;
  }

  /** The settings of `--config`. */
  get file(): DialSetup["file"] {
    return this.#setup.file;
  }

  /** Tries all bootstrap addresses at once, and logs in at the fastest. Undefined if none works. */
  bootstrap(clientId: string): Promise<Joined | undefined> {
    const race = { isWon: false };
    const tries = this.#setup.bootstrap.map((endpoint) => this.#dial(endpoint, undefined, clientId, race));
    return new Promise((resolve, reject) => {
      const ends = tries.map((attempt) => attempt.then((joined) => joined && resolve(joined)));
      Promise.all(ends).then(() => resolve(undefined), reject);
    });
  }

  /** Tries an address from Metadata. If you try a node again, the later result counts. */
  reach(endpoint: Endpoint, nodeId: number, clientId: string): Promise<Joined | undefined> {
    return this.#dial(endpoint, nodeId, clientId, { isWon: false });
  }

  /**
   * Connects to an address again. A failure isn't a finding, because the address and the settings have worked.
   * @throws KwireError `usage` if no later try can work
   */
  async rejoin(former: Joined, clientId: string, signal: AbortSignal): Promise<Joined> {
    using greeter = this.#createGreeter(former.endpoint, clientId, signal);
    const { sessionLifetimeMs } = former.channel;
    const greeting = await greeter.greet(this.#setup.tls);
    if (!greeting.channel) throw greeting.error;
    const end = await this.#proceed(greeter, greeting, { isWon: false });
    const isAtCredentials = isSound({ ...former, tlsVersion: undefined, end });
    if (isAtCredentials && end.kind === "failed" && !signal.aborted) {
      const result = end.obstacles[0]?.kind === "login-refused" ? "the broker refused the login" : "the login failed";
      const expiry = sessionLifetimeMs
        ? ` The first session was set to expire after ${duration(sessionLifetimeMs / 1000)}.`
        : "";
      this.#failedRejoins.add(`A new connection to ${former.endpoint.text}: ${result}.${expiry}`);
    }
    if (end.kind !== "joined")
      throw new KwireError("cannot log in again", { code: isAtCredentials ? "usage" : "invalid-value" });
    this.#renewedLifetimeMs ||= sessionLifetimeMs;
    greeter.release(greeting.channel);
    return { ...former, channel: greeting.channel, versions: greeting.versions };
  }

  /** Waits for the tries that are under way, and says what all of them showed. */
  async result(): Promise<DialResult> {
    const result = resultOf(await Promise.all(this.#outcomes), this.#setup, this.user);
    if (this.#renewedLifetimeMs > 0 && this.#renewedLifetimeMs < performance.now() - this.#startedAt)
      result.status.text += `; the session expired after ${duration(this.#renewedLifetimeMs / 1000)}, and kwire logged in again`;
    return { ...result, notChecked: [...result.notChecked, ...this.#failedRejoins] };
  }

  /** The application's client ID follows kwire's own, because some services route by it. */
  #createGreeter(endpoint: Endpoint, ownId: string, signal: AbortSignal): Greeter {
    const { file, timeoutMs } = this.#setup;
    const clientId = [ownId, file?.get("client.id")].filter(Boolean).join(",");
    return new Greeter(endpoint, { clientId, timeoutMs, signal });
  }

  async #dial(
    endpoint: Endpoint,
    nodeId: number | undefined,
    clientId: string,
    race: { isWon: boolean },
  ): Promise<Joined | undefined> {
    const signal = this.#signal;
    using greeter = this.#createGreeter(endpoint, clientId, signal);
    let joined: Joined | undefined;
    const run = async (): Promise<DialOutcome> => {
      if (!isDialable(endpoint)) return { endpoint, nodeId, tlsVersion: undefined, end: INVALID_ADDRESS };
      const greeting = await greeter.greet(this.#setup.tls);
      const end = await this.#proceed(greeter, greeting, race);
      const { tlsVersion, wantsCertificate } = greeting;
      const outcome = { endpoint, nodeId, tlsVersion, wantsCertificate, end };
      if (signal.aborted) return { ...outcome, end: { kind: "aborted" } };
      if (greeting.channel && end.kind === "joined") {
        greeter.release(greeting.channel);
        if (nodeId === undefined && !this.#logins && this.user !== undefined)
          this.isCertificateUnused = !wantsCertificate;
        joined = { endpoint, nodeId, channel: greeting.channel, versions: greeting.versions };
      }
      return outcome;
    };
    const outcome = run();
    this.#outcomes.push(outcome);
    await outcome;
    return joined;
  }

  /** Takes the steps after ApiVersions, or finds out why the try didn't get there. */
  async #proceed(greeter: Greeter, greeting: Greeting, race: { isWon: boolean }): Promise<DialEnd> {
    const { tls, mechanism, foreignLogin, withheld } = this.#setup;
    if (!greeting.channel)
      return { kind: "failed", step: greeting.step, obstacles: await investigate(greeter, greeting, this.#setup) };
    if (isController(greeting.versions))
      return { kind: "failed", step: "versions", obstacles: [{ kind: "controller" }] };
    const obstacle = await checkListener(greeter, greeting, tls, mechanism);
    if (obstacle) return { kind: "failed", step: "login", obstacles: [obstacle] };
    if (foreignLogin || withheld) return { kind: "cannot-log-in" };
    if (this.#logins) return this.#logins.logIn(greeting, race, this.#signal);
    if (race.isWon) return { kind: "spare" };
    race.isWon = true;
    return { kind: "joined" };
  }
}

const INVALID_ADDRESS: DialEnd = { kind: "failed", step: "name", obstacles: [{ kind: "invalid-address" }] };

/** Node would take an empty host for `localhost`, which nobody named. */
function isDialable({ address, port }: Endpoint): boolean {
  return /^[\w.:%-]{1,253}$/.test(address) && port > 0 && port < 65536;
}
