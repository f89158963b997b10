import type { BrokerOptions } from "../../live/client/index.ts";
import type { TestPlan } from "../verdict/index.ts";

/** Settings of a tap. Addresses are `host:port`. Certificates and keys are PEM text. */
export interface TapOptions extends TestPlan {
  /** A broker of the cluster. With several, separated by commas, the tap moves on when one can't be reached. */
  to: string;
  /** Address for clients to bootstrap from. By default, a free port of 127.0.0.1. */
  listen?: string | undefined;
  /** Host that clients get for all brokers. By default, the one that the tap listens on. */
  advertise?: string | undefined;
  /** Fixed ports by node ID. Other brokers get free ports. */
  brokerPorts?: Readonly<Record<number, number>> | undefined;
  /** Addresses to dial, by the address that a broker advertises. */
  dial?: Readonly<Record<string, string>> | undefined;
  /** TLS to the brokers. It verifies their certificates, unless `insecure` is set. `cert` and `key` are the tap's own. */
  tls?:
    | boolean
    | {
        ca?: string | undefined;
        cert?: string | undefined;
        key?: string | undefined;
        serverName?: string | undefined;
        insecure?: boolean | undefined;
      }
    | undefined;
  /** TLS from clients. */
  listenTls?: { cert: string; key: string } | undefined;
  /** The login with which `finalReport()` reads the log. Clients log in by themselves. */
  sasl?: BrokerOptions["sasl"];
  /** The seed of `chance=` and of random delays. By default, a random one. */
  seed?: number | undefined;
  /** With false, the tap needs less time and memory, but has no `report()` and no `exchanges()`. */
  watch?: boolean | undefined;
  /** Gets a line for each problem, such as a broker that can't be reached. `console.warn` by default. */
  onWarning?: ((line: string) => void) | undefined;
}
