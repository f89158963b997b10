import { setTimeout as sleep } from "node:timers/promises";
import { type BrokerTarget, type ConfigChoice, parseAddress, targetOf } from "../../live/client/index.ts";
import { openSession } from "../../live/cluster/index.ts";
import type { LogAccess } from "../verdict/index.ts";
import type { TapOptions } from "./tap-options.ts";
import { Upstream } from "./upstream.ts";

const SETTINGS = { clientId: "kwire-verdict", timeoutMs: 5000 };
const MAX_RESPONSE_MIB = 100;

/**
 * Reaches the brokers as the tap does, but without its faults. A login that kwire can't run only fails the last read.
 * @param configFile Java's client.properties or a kcat file, for its login
 */
export function logAccessOf(
  options: TapOptions,
  configFile?: string,
  { profile, configSection }: ConfigChoice = {},
): LogAccess {
  const upstream = new Upstream(options);
  const { tls } = upstream;
  let target: BrokerTarget | undefined;
  return {
    seeds: upstream.seeds.map(({ text }) => text),
    hasLogin: options.sasl !== undefined || configFile !== undefined,
    async connect(address) {
      target ??= targetOf({
        ...SETTINGS,
        to: String(options.to),
        tls,
        sasl: options.sasl,
        configFile,
        profile,
        configSection,
      });
      const endpoint = parseAddress(address, "broker");
      return openSession({ ...target, tls, endpoint, via: upstream.dialed(endpoint) }, MAX_RESPONSE_MIB);
    },
    pause: (ms) => sleep(ms),
  };
}
