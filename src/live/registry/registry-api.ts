import { KwireError } from "../../core/error/index.ts";
import { describeSocketError } from "../net/index.ts";
import type { Failure, HttpCall, Reply } from "./http-thread.ts";
import type { RegistryTarget } from "./registry-target.ts";

/** Yields calls and takes their replies. It makes no request itself, so a caller can block or not. */
export type Asking<Result> = Generator<HttpCall, Result, Reply>;

/** How long kwire waits for a registry. */
export interface Patience {
  responseMs: number;
  /** For one schema, with its references and all retries. */
  schemaMs: number;
  /** For all slow schemas together. The others don't count, because a tap can run for days. */
  totalMs: number;
  slowMs: number;
  /** Before the first retry. It doubles each time. */
  pauseMs: number;
}

/** The limits of the command. */
export const PATIENCE: Patience = { responseMs: 5000, schemaMs: 15_000, totalMs: 30_000, slowMs: 1000, pauseMs: 250 };

/** @source Confluent's `SchemaRegistryClientConfig.MAX_RETRIES_DEFAULT` */
const MAX_RETRIES = 3;
const PASSING_FAILURES = ["ETIMEDOUT", "ECONNRESET", "EPIPE", "EAI_AGAIN"];
const LOGIN_HINT = "Set basic.auth.user.info in the file of --config, or KWIRE_REGISTRY_LOGIN=USER:PASSWORD";
const URL_HINT = "Check the URL. For Apicurio, it ends in /apis/ccompat/v7 or /apis/ccompat/v6";

/** The registry as a whole can't be used. */
export class Outage extends Error {}

/** What the lookups of a run have learned about a registry. */
export interface RegistryState {
  targets: readonly RegistryTarget[];
  /** Position of the server to ask. */
  current: number;
  /** Whether it has given a schema, so that its URL is right. */
  hasWorked: boolean;
}

/** Makes the requests for one schema, with retries, until a deadline. */
export class RegistryApi {
  readonly #state: RegistryState;
  readonly #patience: Patience;
  readonly #deadline: number;

  constructor(state: RegistryState, patience: Patience) {
    this.#state = state;
    this.#patience = patience;
    this.#deadline = performance.now() + patience.schemaMs;
  }

  /** Whether requests have a login. Karapace then responds with 404 for a missing permission. */
  get hasLogin(): boolean {
    return this.#state.targets[this.#state.current]!.headers.Authorization !== undefined;
  }

  /**
   * Returns the JSON at a path; undefined for 404. Only our own words get into an error, because a response could quote
   * the login.
   * @throws Outage, or KwireError `schema` if only this path is refused
   */
  *get(path: string): Asking<unknown> {
    const reply = yield* this.#send(path);
    const { status } = reply;
    if (status === 401) throw new Outage(`it refused the login (HTTP 401). ${LOGIN_HINT}`);
    if (status === 403) throw new KwireError("the registry doesn't let you read it (HTTP 403)", { code: "schema" });
    if (status >= 300 && status < 400) throw new Outage(`it redirects (HTTP ${status}). Name the final URL`);
    if (status !== 200 && status !== 404) throw new Outage(`expected HTTP 200, got ${status}`);
    const json = jsonOf(reply.body);
    if (json === undefined) throw new Outage(`expected JSON, got other text (HTTP ${status}). ${URL_HINT}`);
    if (status === 200) {
      this.#state.hasWorked = true;
      return json;
    }
    // Each registry has the route for IDs, and error codes from 40401 on for what it lacks.
    const isKnownRoute = /^404\d\d$/.test(String((json as { error_code?: unknown } | null)?.error_code));
    if (isKnownRoute || this.#state.hasWorked) return undefined;
    if (path.startsWith("schemas/ids/")) throw new Outage(`it has no route /schemas/ids (HTTP 404). ${URL_HINT}`);
    // Only new registries have GUIDs, so the URL may still be right.
    yield* this.get("schemas/ids/1");
    return undefined;
  }

  /** Asks once for a route that not each registry has. Returns undefined for any failure. */
  *getOptional(path: string): Asking<unknown> {
    const reply = yield this.#callOf(path, 0);
    return "status" in reply && reply.status === 200 ? jsonOf(reply.body) : undefined;
  }

  /** Tries the servers in turn, until one gives a response that a retry wouldn't change. */
  *#send(path: string): Asking<Exclude<Reply, { failure: Failure }>> {
    const state = this.#state;
    const { length: serverCount } = state.targets;
    let pauseMs = 0;
    for (let tries = 1; ; tries++) {
      if (performance.now() >= this.#deadline)
        throw new Outage(`it took more than ${this.#patience.schemaMs / 1000} s for one schema`);
      const reply = yield this.#callOf(path, pauseMs);
      const isFailure = "failure" in reply;
      if (!isFailure && reply.status !== 408 && reply.status !== 429 && reply.status < 500) return reply;
      const hasOtherServer = tries < serverCount;
      const mayPass = !isFailure || PASSING_FAILURES.includes(reply.failure.code ?? "");
      const askedMs = isFailure ? 0 : 1000 * (Number(reply.retryAfter) || 0);
      pauseMs = hasOtherServer ? 0 : Math.max(askedMs, this.#patience.pauseMs * 2 ** (tries - serverCount));
      const hasTime = performance.now() + pauseMs < this.#deadline;
      if (!hasTime || !(hasOtherServer || (mayPass && tries < serverCount + MAX_RETRIES))) {
        const reason = isFailure ? failureText(reply.failure) : `expected HTTP 200, got ${reply.status}`;
        throw new Outage(tries > 1 ? `${reason} (${tries} tries)` : reason);
      }
      state.current = (state.current + 1) % serverCount;
    }
  }

  #callOf(path: string, pauseMs: number): HttpCall {
    const leftMs = Math.max(Math.ceil(this.#deadline - performance.now() - pauseMs), 1);
    const { targets, current } = this.#state;
    return { target: targets[current]!, path, pauseMs, timeoutMs: Math.min(this.#patience.responseMs, leftMs) };
  }
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function failureText(failure: Failure): string {
  if (/SELF_SIGNED|^UNABLE_TO_(?:VERIFY|GET_ISSUER)/.test(failure.code ?? ""))
    return "its certificate isn't trusted. Set schema.registry.ssl.ca.location in the file of --config";
  if (failure.code === "EPROTO") return "the TLS handshake failed. If the port has no TLS, use http://";
  return describeSocketError(failure);
}
