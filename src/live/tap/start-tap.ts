/// <reference lib="esnext.disposable" preserve="true" />
import { checkKeys } from "../../core/error/index.ts";
import type { Faults } from "../faults/index.ts";
import type { TapObserver } from "./observer.ts";
import type { TapOptions } from "./tap-options.ts";
import { TapServer } from "./tap-server.ts";

const OPTIONS = ["to", "listen", "advertise", "brokerPorts", "dial", "tls", "listenTls", "faults", "onWarning"];

/** A running tap. `await using` closes it. */
export interface Tap extends AsyncDisposable {
  /** The `host:port` to give your client as its bootstrap server. */
  readonly address: string;
  /** The rules. You can change them at any time. */
  readonly faults: Faults;
  /** Closes all ports and connections, and removes the rules. */
  close(): Promise<void>;
}

/**
 * Starts a proxy for a cluster. It rewrites the brokers' addresses, so clients stay with it.
 * @throws KwireError if an option or a rule is wrong, or a port is in use
 */
export function startTap(options: TapOptions): Promise<Tap> {
  return startObservedTap(options, undefined);
}

/** Like {@link startTap}, with an observer of the traffic. */
export async function startObservedTap(options: TapOptions, observer: TapObserver | undefined): Promise<Tap> {
  checkKeys(options, OPTIONS);
  const server = new TapServer(options, observer);
  const close = (): Promise<void> => server.close();
  try {
    return { address: await server.start(), faults: server.injector.rules, close, [Symbol.asyncDispose]: close };
  } catch (error) {
    await close();
    throw error;
  }
}
