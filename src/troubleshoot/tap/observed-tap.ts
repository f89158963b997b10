/// <reference lib="esnext.disposable" preserve="true" />
import type { RuleBook } from "../../live/faults/index.ts";
import type { Trial } from "../verdict/index.ts";
import type { ClientSecurity } from "./client-security.ts";
import type { TapObserver } from "./observer.ts";
import type { TapOptions } from "./tap-options.ts";
import { type ProgramOptions, TapServer } from "./tap-server.ts";

/** A running tap, for the command and for `startTap`. */
export interface ObservedTap extends Trial, AsyncDisposable {
  readonly address: string;
  readonly faults: RuleBook;
  readonly security: ClientSecurity;
  /** Asks a broker whether clients must log in, unless `security` knows it. */
  learnLogin(): Promise<void>;
  /** Returns why no broker can be reached, or undefined if one can. */
  probe(): Promise<string | undefined>;
  close(): Promise<void>;
}

/**
 * Starts a tap that passes its traffic to an observer. It only takes rules, so read a scenario with `readPlan` first.
 * @throws KwireError if an option or a rule is wrong, or a port is in use
 */
export async function startObservedTap(
  options: TapOptions & ProgramOptions,
  observer: TapObserver | undefined,
): Promise<ObservedTap> {
  const server = new TapServer(options, observer);
  try {
    await server.start();
    return server;
  } catch (error) {
    await server.close();
    throw error;
  }
}
