import { fileURLToPath } from "node:url";
import { KwireError } from "../../../core/error/index.ts";
import { cleanPem, type TlsSettings } from "../../net/index.ts";
import { type ClientCredentials, requestToken } from "../oauth/request-token.ts";
import { isToken, TokenError } from "../oauth/token.ts";
import { TokenSource } from "../oauth/token-source.ts";
import { readText } from "../small-files.ts";
import { readTrust } from "../tls-files.ts";
import type { ConfigFile } from "./config-file.ts";
import { JAAS, jaasOf } from "./config-login.ts";
import { tlsOfSection } from "./config-tls.ts";

/** The key of the token endpoint, in Java and in librdkafka. */
export const TOKEN_URL = "sasl.oauthbearer.token.endpoint.url";
/** The class that makes Java use the token endpoint. */
export const KAFKA_HANDLER = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler";

const LOGIN_HANDLER = "sasl.login.callback.handler.class";
const STRIMZI_HANDLER = "io.strimzi.kafka.oauth.client.JaasClientOauthLoginCallbackHandler";
const RETRIEVER = "sasl.oauthbearer.jwt.retriever.class";
/** The classes that do what kwire does. Kafka 3 also has the handler in the package `secured`. */
const KNOWN_CLASS =
  /\.oauthbearer\.(?:(?:secured\.)?OAuthBearerLoginCallbackHandler|(?:Default|ClientCredentials|File)JwtRetriever)$/;
/** With these, a client proves who it is in another way than with a secret. */
const OTHER_PROOF = /^sasl\.oauthbearer\.(?:assertion\.|metadata\.authentication\.type)/;

/** Returns the name of a Java class that the login needs and kwire can't replace, if the file has one. */
export function handlerOf(file: ConfigFile): string | undefined {
  const key = [LOGIN_HANDLER, "sasl.client.callback.handler.class", RETRIEVER].find(
    (key) => file.get(key) && !KNOWN_CLASS.test(file.get(key)!),
  );
  return key && (file.isQuotable(key) ? file.get(key) : key);
}

/** Whether a client would ignore the file's token endpoint, because the setting that turns it on is missing. */
export function lacksTokenSwitch(file: ConfigFile): boolean {
  return file.get("sasl.oauthbearer.method")?.toLowerCase() !== "oidc" && !file.get(LOGIN_HANDLER);
}

/**
 * Returns where a file's tokens come from. Undefined if it names no endpoint, or needs more than a client secret.
 * @throws KwireError `file`
 */
export function tokenSourceOf(file: ConfigFile): TokenSource | undefined {
  if (file.get(LOGIN_HANDLER) === STRIMZI_HANDLER) return readStrimziSource(file);
  // librdkafka leaves the URL to curl, which assumes HTTP.
  const text = file.get(TOKEN_URL)?.replace(/^(?=[\w.-]+(?::\d+)?(?:\/|$))/, file.isForKcat ? "http://" : "");
  if (!text || handlerOf(file) || file.keys.some((key) => OTHER_PROOF.test(key))) return undefined;
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol === "file:" && url.host === "") {
    const location = file.isQuotable(TOKEN_URL) ? url.href : TOKEN_URL;
    return new TokenSource(async () => readToken(url, location));
  }
  if (url?.protocol !== "https:" && url?.protocol !== "http:")
    throw file.error(TOKEN_URL, "expected a URL that starts with https://, http:// or file:///");
  const credentials = credentialsOf(file, url);
  return new TokenSource((wait) => requestToken(credentials, wait));
}

/** Strimzi's handler has its own names. Undefined if it has an option beyond plain client credentials. */
function readStrimziSource(file: ConfigFile): TokenSource | undefined {
  const jaas = jaasOf(file);
  const names = [...jaas.written.keys()].filter((name) => name.startsWith("oauth."));
  if (
    names.some(
      (name) => !/^oauth\.(?:client\.(?:id|secret)$|token\.endpoint\.uri$|scope$|ssl\.|username\.claim$)/.test(name),
    )
  )
    return undefined;
  const options = file.nested(JAAS, new Map(names.map((name) => [name, jaas.option(name)!])));
  const [uri = "", clientId, clientSecret, scope] = ["token.endpoint.uri", "client.id", "client.secret", "scope"].map(
    (name) => options.get(`oauth.${name}`),
  );
  if (!clientId || !clientSecret || !/^https?:/.test(uri) || !URL.canParse(uri)) return undefined;
  const url = new URL(uri);
  const tls = url.protocol === "https:" ? tlsOfSection(options, "oauth.") : {};
  const credentials = {
    url,
    location: url.origin,
    clientId,
    clientSecret,
    scope: scope && encodeURIComponent(scope),
    tls,
  };
  return new TokenSource((wait) => requestToken(credentials, wait));
}

function readToken(url: URL, location: string): string {
  let token: string;
  try {
    token = readText(fileURLToPath(url)).trim();
  } catch (error) {
    throw new TokenError("unusable", error instanceof KwireError ? error.reason : "expected a path", location);
  }
  if (isToken(token)) return token;
  throw new TokenError("unusable", "expected a file with only the token", location);
}

/** @source ConfigOrJaas: a setting wins over the option of the login module. */
function credentialsOf(file: ConfigFile, url: URL): ClientCredentials {
  const jaas = jaasOf(file);
  const isEncoded = file.get("sasl.oauthbearer.header.urlencode")?.toLowerCase() === "true";
  const read = (option: string, ...names: string[]): string | undefined => {
    const keys = names.map((name) => `sasl.oauthbearer.${name}`);
    if (file.isForKcat) keys.unshift(file.later(keys[0]!, keys.at(-1)!));
    const value = keys.map((key) => file.get(key)).find(Boolean) ?? jaas.option(option)?.trim();
    return value && isEncoded ? new URLSearchParams({ "": value }).toString().slice(1) : value;
  };
  const clientId = read("clientId", "client.credentials.client.id", "client.id");
  const clientSecret = read("clientSecret", "client.credentials.client.secret", "client.secret");
  if (!clientId || !clientSecret) {
    const hint = file.isForKcat
      ? "Set sasl.oauthbearer.client.id and sasl.oauthbearer.client.secret."
      : `Set clientId and clientSecret in ${JAAS}.`;
    throw file.error(TOKEN_URL, "expected a client ID and a secret for this endpoint", hint);
  }
  // The query and the user of a URL can be secrets.
  const location = file.isQuotable(TOKEN_URL) ? url.origin + url.pathname : url.origin;
  const tls = url.protocol === "https:" ? endpointTlsOf(file) : {};
  return { url, location, clientId, clientSecret, scope: read("scope", "scope"), tls };
}

/** Neither client uses the broker's trust store for the endpoint. Java has options in the login module for it. */
function endpointTlsOf(file: ConfigFile): TlsSettings {
  const pem = file.get("https.ca.pem");
  if (pem) return { ca: file.at("https.ca.pem", () => cleanPem(pem, "certificate")), needsRoot: true };
  const ca = file.get("https.ca.location") === "probe" ? undefined : file.readFile("https.ca.location", readTrust);
  if (ca) return { ca, needsRoot: true };
  const jaas = jaasOf(file);
  const names = [...jaas.written.keys()].filter((name) => name.startsWith("ssl."));
  return tlsOfSection(file.nested(JAAS, new Map(names.map((name) => [name, jaas.option(name)!]))), "");
}
