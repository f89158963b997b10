import { KwireError } from "../../core/error/index.ts";
import type { Endpoint } from "../../traffic/capture/index.ts";
import { connect, contextOf, parseAddresses, type TlsSettings } from "../net/index.ts";
import { findLiveBroker } from "./bootstrap.ts";
import { Channel, ChannelError } from "./channel.ts";
import type { ConfigChoice } from "./config/application/application.ts";
import type { ConfigFile } from "./config/config-file.ts";
import { loginOfConfig } from "./config/config-login.ts";
import { tokenSourceOf } from "./config/config-oauth.ts";
import { type ConfigFallback, openConfig } from "./config/open-config.ts";
import { HOW_TO_WRITE } from "./config/readings.ts";
import {
  describeWithheldLogin,
  findWithheldLogin,
  WITHHELD_HINTS,
  type WithheldLogin,
} from "./config/withheld-login.ts";
import { type Login, type LoginParts, logIn, loginOf, offeredMechanisms } from "./login.ts";
import { merged } from "./merged.ts";
import { routeOf } from "./route.ts";

/** Limits time: each address can take the whole timeout. */
const MAX_BOOTSTRAP = 256;

/** How to reach a broker, and what you may send to it. */
export interface BrokerOptions extends ConfigChoice {
  /** `HOST:PORT`, or several with commas: the first that responds is used. By default, the servers of `configFile`. */
  to?: string | undefined;
  /** Path of a file for Java, kcat or Spring, or of a .env or JAAS file. The other options replace its settings. */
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
export interface BrokerTarget {
  endpoint: Endpoint;
  /** The address to dial instead. */
  via?: Endpoint | undefined;
  /** The addresses that were given. While `endpoint` is the first of them, `openChannel` tries each in turn. */
  bootstrap: readonly Endpoint[];
  tls: TlsSettings | undefined;
  login: Login | undefined;
  write: boolean;
  clientId: string;
  timeoutMs: number;
}

/** A target whose login isn't checked yet, with its file. */
export interface TargetDraft {
  target: Omit<BrokerTarget, "login">;
  parts: LoginParts | undefined;
  file: ConfigFile | undefined;
  /** Set if kwire must not send the login. */
  withheld: WithheldLogin | undefined;
}

/**
 * Checks options before anything is sent.
 * @param secrets used if the login lacks them
 * @throws KwireError `usage`, `file` or `invalid-value`
 */
export function targetOf(
  options: BrokerOptions,
  secrets: LoginParts = {},
  warn?: ConfigFallback["warn"],
): BrokerTarget {
  const { target, parts, file, withheld } = draftOf(options, secrets, { to: options.to, warn });
  if (withheld)
    throw new KwireError(describeWithheldLogin(withheld), {
      code: "file",
      location: options.configFile,
      hint: WITHHELD_HINTS[withheld.reason],
    });
  return { ...target, login: parts && loginOf(parts, () => file && tokenSourceOf(file)) };
}

/** Like {@link targetOf}, but the login stays in its parts. So it can be one that kwire can't run. */
export function draftOf(options: BrokerOptions, secrets: LoginParts, fallback?: ConfigFallback): TargetDraft {
  const file = openConfig(options.configFile, options, fallback);
  const { to, tls } = routeOf({ to: options.to, tls: options.tls }, file);
  if (!to) throw explainNoBroker(file, options.configFile);
  if (tls) contextOf(tls);
  const sasl = merged(file && loginOfConfig(file, options.sasl), options.sasl);
  const mechanism = sasl?.token ? "OAUTHBEARER" : "PLAIN";
  const bootstrap = [...new Map(parseAddresses(to, "broker").map((endpoint) => [endpoint.text, endpoint])).values()];
  if (bootstrap.length > MAX_BOOTSTRAP)
    throw new KwireError(`expected at most ${MAX_BOOTSTRAP} addresses, got ${bootstrap.length}`, { code: "limit" });
  const target = {
    endpoint: bootstrap[0]!,
    bootstrap,
    tls,
    write: options.write === true,
    clientId: options.clientId ?? file?.get("client.id") ?? "kwire",
    timeoutMs: options.timeoutMs ?? 10_000,
  };
  const parts: LoginParts | undefined = sasl && merged({ mechanism, ...secrets }, sasl);
  const given = merged(sasl?.password ? {} : secrets, options.sasl) ?? {};
  const tlsFrom = tls && (options.tls ? "options" : "file");
  return { target, parts, file, withheld: file && parts && findWithheldLogin(file, { parts, given, tlsFrom }) };
}

function explainNoBroker(file: ConfigFile | undefined, location: string | undefined): KwireError {
  const fail = (reason: string, hint?: string): KwireError => new KwireError(reason, { code: "usage", location, hint });
  if (!file) return fail("expected a broker: name its HOST:PORT");
  if (file.format === "unknown")
    return fail(
      "kwire doesn't understand this file: expected the settings of Java, kcat or Spring, or a .env file",
      HOW_TO_WRITE,
    );
  if (file.format === "jaas") return fail("a JAAS file has only the login", "Add --to HOST:PORT.");
  const unread = file.unused
    .slice(0, 10)
    .map(({ name }) => name)
    .join(", ");
  const hint = `${unread ? `kwire didn't use ${unread}. ` : ""}Set that key, or add --to HOST:PORT.`;
  return fail(`expected a broker in ${file.spell("bootstrap.servers")}`, hint);
}

/** Picks one live broker from the list and sticks to it. If no broker responds, `openChannel` says why. */
export async function pinTarget(target: BrokerTarget): Promise<BrokerTarget> {
  const endpoint = await endpointToDial(target).catch(() => undefined);
  return endpoint ? { ...target, endpoint, bootstrap: [endpoint] } : target;
}

async function endpointToDial(target: BrokerTarget): Promise<Endpoint> {
  const { endpoint, bootstrap } = target;
  const hasChoice = endpoint === bootstrap[0] && bootstrap.length > 1;
  return hasChoice ? findLiveBroker(bootstrap, (candidate) => dial(target, candidate)) : endpoint;
}

async function dial(target: BrokerTarget, endpoint: Endpoint, maxMiB?: number): Promise<Channel> {
  const socket = await connect(endpoint, target);
  if (maxMiB !== undefined)
    socket.on("readable", () => {
      if (socket.bytesRead > maxMiB << 20) socket.destroy(new Error(`the broker sent more than ${maxMiB} MiB`));
    });
  return new Channel(socket, endpoint.text, target);
}

/**
 * Connects and logs in.
 * @param maxMiB closes the connection when the broker has sent this much in all
 * @throws KwireError with the cause in one line
 */
export async function openChannel(target: BrokerTarget, maxMiB?: number): Promise<Channel> {
  const channel = await dial(target, await endpointToDial(target), maxMiB);
  try {
    if (target.login) await logIn(channel, target.login, target);
    return channel;
  } catch (error) {
    channel.close();
    throw error;
  }
}

/** Returns a better error if a broker closed the connection because it needs a login. Otherwise, the same error. */
export async function explainClose(target: BrokerTarget, error: unknown): Promise<unknown> {
  if (target.login || !(error instanceof ChannelError) || error.kind !== "closed") return error;
  const channel = await openChannel(target).catch(() => undefined);
  const mechanisms = (await (channel && offeredMechanisms(channel).catch(() => undefined))) ?? [];
  channel?.close();
  if (mechanisms.length === 0) return error;
  const reason = `the broker needs a login with ${mechanisms.join(" or ")}. Add --sasl or --config, with security.protocol=SASL_SSL or SASL_PLAINTEXT`;
  return new KwireError(reason, { code: "invalid-value", location: error.location, cause: error });
}
