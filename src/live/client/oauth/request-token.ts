import type { IncomingMessage } from "node:http";
import {
  describeSocketError,
  isUntrusted,
  isWeaknessReason,
  secureOptionsOf,
  type TlsSettings,
  timeoutError,
} from "../../net/index.ts";
import { inOneLine } from "../ask-versions.ts";
import { isToken, objectOf, TokenError } from "./token.ts";
import type { TokenWait } from "./token-source.ts";

const MAX_BODY_BYTES = 1 << 20;

/** A token endpoint, and the credentials for it. The texts are sent as they are. */
export interface ClientCredentials {
  url: URL;
  /** The URL as errors print it. */
  location: string;
  clientId: string;
  clientSecret: string;
  scope: string | undefined;
  tls: TlsSettings;
}

/**
 * Gets a token with one request. It follows no redirect, which could lead the secret to another host.
 * @throws TokenError
 * @source RFC 6749, 4.4; ClientSecretRequestFormatter; librdkafka's rdkafka_sasl_oauthbearer_oidc.c
 */
export async function requestToken(credentials: ClientCredentials, wait: TokenWait): Promise<string> {
  const { location, clientId, clientSecret } = credentials;
  const basic = Buffer.from(`${clientId}:${clientSecret}`).toString("base64");
  const { status, body } = await post(credentials, basic, wait).catch((error) => {
    if (error instanceof TokenError) throw error;
    if (isUntrusted(error.code ?? "")) throw new TokenError("untrusted", "its certificate isn't trusted", location);
    if (isWeaknessReason(error.reason ?? error.message))
      throw new TokenError("weak", describeSocketError(error), location);
    // The usual texts for TLS name flags that only apply to brokers.
    const isAlert = /ALERT/.test(error.code ?? "");
    const problem = isAlert ? `the TLS handshake failed (${error.code})` : inOneLine(describeSocketError(error));
    throw new TokenError("unreachable", problem, location);
  });
  const reply = objectOf(body) ?? {};
  if (status >= 300 && status < 400)
    throw new TokenError("unusable", `expected a token, got a redirect (HTTP ${status})`, location);
  if (status >= 400) {
    const secrets = [clientSecret, new URLSearchParams(`=${clientSecret}`).get("")!, basic];
    const words = [reply.error, reply.error_description]
      .filter((text) => typeof text === "string")
      .filter((text) => !secrets.some((secret) => text.includes(secret)));
    const problem = `HTTP ${status}${words.length > 0 ? ` (${inOneLine(words.join(": "))})` : ""}`;
    if ([429, 502, 503, 504].includes(status)) throw new TokenError("busy", problem, location);
    throw new TokenError([400, 401, 403].includes(status) ? "refused" : "unusable", problem, location);
  }
  const token = reply.access_token || reply.id_token;
  if (typeof token === "string" && isToken(token.trim())) return token.trim();
  throw new TokenError("unusable", "expected JSON with a token in access_token", location);
}

async function post(
  { url, location, scope, tls }: ClientCredentials,
  basic: string,
  { timeoutMs, signal }: TokenWait,
): Promise<{ status: number; body: string }> {
  const { request } = url.protocol === "https:" ? await import("node:https") : await import("node:http");
  const headers = {
    accept: "application/json",
    authorization: `Basic ${basic}`,
    "content-type": "application/x-www-form-urlencoded",
  };
  const options = { ...secureOptionsOf(tls), rejectUnauthorized: true, method: "POST", headers, agent: false, signal };
  const call = request(url, options);
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    call.destroy();
  }, timeoutMs);
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      call.on("response", resolve).on("error", reject);
      call.on("close", () => reject(new Error("expected an HTTP response")));
      call.end(`grant_type=client_credentials${scope ? `&scope=${scope}` : ""}`);
    });
    const chunks: Buffer[] = [];
    let size = 0;
    for await (const chunk of response) {
      size += chunk.length;
      if (size > MAX_BODY_BYTES) throw new TokenError("unusable", "expected a response of at most 1 MiB", location);
      chunks.push(chunk);
    }
    return { status: response.statusCode!, body: Buffer.concat(chunks).toString() };
  } catch (error) {
    throw isLate ? timeoutError() : error;
  } finally {
    clearTimeout(timer);
    call.destroy();
  }
}
