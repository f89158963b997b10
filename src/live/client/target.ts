import { KwireError } from "../../core/error/index.ts";
import type { Endpoint } from "../../traffic/capture/index.ts";
import { parseAddress } from "../net/address.ts";
import { connect } from "../net/connect.ts";
import { contextOf, type TlsSettings } from "../net/tls-settings.ts";
import { Channel, ChannelError } from "./channel.ts";
import { readConfigFile } from "./config-file.ts";
import { type Login, type LoginParts, logIn, loginOf, offeredMechanisms } from "./login.ts";

/** How to reach a broker, and what you may send to it. */
export interface BrokerOptions {
  /** `HOST:PORT`. By default, the first bootstrap server of `configFile`. */
  to?: string | undefined;
  /** Path of Java's client.properties, or of a kcat file. The other options replace its settings. */
  configFile?: string | undefined;
  /** `{}` means TLS with Node's trusted certificates. */
  tls?: TlsSettings | undefined;
  /** PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512 with `username` and `password`, or OAUTHBEARER with `token`. */
  sasl?: LoginParts | undefined;
  /** Whether to send requests that can change the cluster. By default, they are refused. */
  write?: boolean | undefined;
  /** `kwire` by default. */
  clientId?: string | undefined;
  /** How long to wait for the connection, and for each response. 10,000 by default. */
  timeoutMs?: number | undefined;
}

/** Options with their files read and their defaults filled in. */
export interface Target {
  endpoint: Endpoint;
  tls: TlsSettings | undefined;
  login: Login | undefined;
  write: boolean;
  clientId: string;
  timeoutMs: number;
}

/**
 * Checks options before anything is sent.
 * @param secrets used if the login lacks them
 * @throws KwireError `usage`, `file` or `invalid-value`
 */
export function targetOf(options: BrokerOptions, secrets: LoginParts = {}): Target {
  const file = options.configFile === undefined ? undefined : readConfigFile(options.configFile, options.tls);
  const to = options.to ?? file?.to;
  if (!to) throw new KwireError("expected a broker: name its HOST:PORT", { code: "usage" });
  const tls = merged(file?.tls, options.tls);
  if (tls) contextOf(tls);
  const sasl = merged(file?.sasl, options.sasl);
  const mechanism = sasl?.token ? "OAUTHBEARER" : "PLAIN";
  return {
    endpoint: parseAddress(to, "broker"),
    tls,
    login: sasl && loginOf(merged({ mechanism, ...secrets }, sasl)!),
    write: options.write === true,
    clientId: options.clientId ?? file?.clientId ?? "kwire",
    timeoutMs: options.timeoutMs ?? 10_000,
  };
}

function merged<Settings extends object>(base: Settings | undefined, over: Settings | undefined): Settings | undefined {
  if (!base || !over) return over ?? base;
  return { ...base, ...Object.fromEntries(Object.entries(over).filter(([, value]) => value !== undefined)) };
}

/**
 * Connects and logs in.
 * @throws KwireError with the cause in one line
 */
export async function openChannel(target: Target): Promise<Channel> {
  const { endpoint, tls, login, timeoutMs } = target;
  const channel = new Channel(await connect(endpoint, { tls, timeoutMs }), endpoint.text, target);
  try {
    if (login) await logIn(channel, login);
    return channel;
  } catch (error) {
    channel.close();
    throw error;
  }
}

/** Returns a better error if a broker closed the connection because it needs a login. Otherwise, the same error. */
export async function explainClose(target: Target, error: unknown): Promise<unknown> {
  if (target.login || !(error instanceof ChannelError) || error.kind !== "closed") return error;
  const channel = await openChannel(target).catch(() => undefined);
  const mechanisms = (await (channel && offeredMechanisms(channel).catch(() => undefined))) ?? [];
  channel?.close();
  if (mechanisms.length === 0) return error;
  const reason = `the broker needs a login with ${mechanisms.join(" or ")}. Add --sasl or --config`;
  return new KwireError(reason, { code: "invalid-value", location: error.location, cause: error });
}
