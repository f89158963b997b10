/// <reference lib="esnext.disposable" preserve="true" />
import { loadCodecs } from "../../core/compression/index.ts";
import { checkKeys, KwireError } from "../../core/error/index.ts";
import type { CapturedExchange, Filter } from "../../traffic/analysis/index.ts";
import { TopicNames } from "../../traffic/dissect/index.ts";
import type { Faults } from "../faults/index.ts";
import { type TapReport, TapWatch } from "../verdict/index.ts";
import { observeEvents } from "./observe-events.ts";
import { startObservedTap } from "./observed-tap.ts";
import { RecentExchanges } from "./recent-exchanges.ts";
import type { TapOptions } from "./tap-options.ts";

const OPTIONS = [
  ...["to", "listen", "advertise", "brokerPorts", "dial", "tls", "listenTls"],
  ...["faults", "scenario", "seed", "watch", "onWarning"],
];

/** A running tap. `await using` closes it. */
export interface Tap extends AsyncDisposable {
  /** The `host:port` to give your client as its bootstrap server. */
  readonly address: string;
  /** The rules. You can change them at any time. */
  readonly faults: Faults;
  /** The seed of `chance=` and of random delays. Pass it to another tap to get the same faults. */
  readonly seed: number;
  /** Says what has become of the records, and what is wrong. Call it after your producers have finished. */
  report(): TapReport;
  /**
   * Returns the exchanges that match, the oldest first. The tap keeps only the last 10,000 exchanges, or 64 MiB.
   * `injected` is the rule that hit an exchange.
   * @throws KwireError if the filter is wrong
   */
  exchanges(filter?: Filter): (CapturedExchange & { injected: string | undefined })[];
  /** Closes all ports and connections, and removes the rules. `report()` and `exchanges()` still work. */
  close(): Promise<void>;
}

/**
 * Starts a proxy for a cluster. It rewrites the brokers' addresses, so clients stay with it.
 * @throws KwireError if an option or a rule is wrong, or a port is in use
 */
export async function startTap(options: TapOptions): Promise<Tap> {
  checkKeys(options, OPTIONS);
  const names = new TopicNames();
  const views =
    options.watch === false ? undefined : { watch: new TapWatch(names), recent: new RecentExchanges(names) };
  if (views) await loadCodecs();
  const tap = await startObservedTap(options, views && observeEvents([views.watch, views.recent], names));
  const watched = (): NonNullable<typeof views> => {
    if (views) return views;
    throw new KwireError("this tap doesn't watch its traffic: leave out watch: false", { code: "usage" });
  };
  const close = (): Promise<void> => tap.close();
  return {
    address: tap.address,
    faults: tap.faults,
    seed: tap.seed,
    report: () => watched().watch.report(tap),
    exchanges: (filter = {}) => watched().recent.published(filter),
    close,
    [Symbol.asyncDispose]: close,
  };
}
