import { setTimeout as sleep } from "node:timers/promises";
import { defaultCatalog } from "../../core/catalog/index.ts";
import { freeMemory } from "../../core/wire/index.ts";
import { askVersions, Channel, commonVersions, type Login, logIn, targetOf } from "../client/index.ts";
import { connect, parseAddress } from "../net/index.ts";
import type { LogAccess, LogConnection } from "../verdict/index.ts";
import type { TapOptions } from "./tap-options.ts";
import { Upstream } from "./upstream.ts";

const SETTINGS = { clientId: "kwire-verdict", timeoutMs: 5000 };

/**
 * Reaches the brokers as the tap does, but without its faults. A login that kwire can't run only fails the last read.
 * @param configFile Java's client.properties or a kcat file, for its login
 */
export function logAccessOf(options: TapOptions, configFile?: string): LogAccess {
  const upstream = new Upstream(options);
  let target: { login: Login | undefined } | undefined;
  const loginOf = (): Login | undefined => {
    target ??= targetOf({ to: String(options.to), tls: upstream.tls, sasl: options.sasl, configFile });
    return target.login;
  };
  return {
    seeds: upstream.seeds.map(({ text }) => text),
    hasLogin: options.sasl !== undefined || configFile !== undefined,
    connect: async (address) => open(address, upstream, loginOf()),
    pause: (ms) => sleep(ms),
  };
}

async function open(address: string, upstream: Upstream, login: Login | undefined): Promise<LogConnection> {
  const broker = parseAddress(address, "broker");
  const socket = await connect(broker, { ...SETTINGS, tls: upstream.tls, via: upstream.dialed(broker) });
  const channel = new Channel(socket, address, SETTINGS);
  try {
    if (login) await logIn(channel, login, SETTINGS);
    const { body: versions } = await askVersions(channel);
    let frame: Uint8Array | undefined;
    return {
      versionsOf: (api) => commonVersions(defaultCatalog().api(api), versions),
      async ask(codec, body) {
        if (frame) freeMemory(frame);
        const header = channel.nextHeader();
        await channel.write(codec.encodeFrame(header, body));
        frame = await channel.read();
        return channel.decode(codec.response, header.correlationId, frame);
      },
      close: () => channel.close(),
    };
  } catch (error) {
    channel.close();
    throw error;
  }
}
