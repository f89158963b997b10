import { type BrokerOptions, parseAddress } from "../../../src/live/client/index.ts";
import { Dialer, type DialResult } from "../../../src/troubleshoot/reach/index.ts";

/** A result, with all its words in one text. */
export interface Told extends DialResult {
  ids: string[];
  /** Those of the first finding. */
  settings: string[] | undefined;
  text: string;
}

/** Connects to the bootstrap addresses, and then to these advertised ones as nodes 1, 2 and so on. */
export async function dial(
  options: BrokerOptions,
  advertised: string[] = [],
  signal?: AbortSignal,
): Promise<Told & { unreached: number[] }> {
  const dialer = new Dialer(options, {}, signal);
  const first = await dialer.bootstrap("test");
  const tries = first ? advertised.map((to, i) => dialer.reach(parseAddress(to, "test"), i + 1, "test")) : [];
  const nodes = await Promise.all(tries);
  for (const dialed of [first, ...nodes]) dialed?.channel.close();
  return { ...toldOf(await dialer.result()), unreached: nodes.flatMap((joined, i) => (joined ? [] : i + 1)) };
}

/** Adds what tests look at. */
export function toldOf(result: DialResult): Told {
  const { found, status, notChecked } = result;
  const lines = found.flatMap(({ summary, details, fix, settings = [] }) => [summary, ...details, fix, ...settings]);
  const text = [...lines, status.text, ...notChecked].filter(Boolean).join("\n");
  return { ...result, ids: found.map(({ kind }) => kind.id), settings: found[0]?.settings, text };
}

/** Returns the lines of a Java client's login. */
export function javaLogin(mechanism: string, username = "alice", password = "alice-secret"): string {
  const module = mechanism === "PLAIN" ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
  const jaas = `org.apache.kafka.common.security.${module} required username="${username}" password="${password}";`;
  return `sasl.mechanism=${mechanism}\nsasl.jaas.config=${jaas}`;
}

/** Returns the lines of a Java client that gets its tokens from an endpoint. */
export function javaOauth(url: string, options = 'clientId="billing" clientSecret="billing-secret"'): string {
  const oauth = "org.apache.kafka.common.security.oauthbearer";
  return [
    "sasl.mechanism=OAUTHBEARER",
    `sasl.login.callback.handler.class=${oauth}.OAuthBearerLoginCallbackHandler`,
    `sasl.oauthbearer.token.endpoint.url=${url}`,
    `sasl.jaas.config=${oauth}.OAuthBearerLoginModule required ${options};`,
  ].join("\n");
}
