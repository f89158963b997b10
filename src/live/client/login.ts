import { KwireError } from "../../core/error/index.ts";
import { errorCodes, requests } from "../../core/messages/index.ts";
import { askSmall } from "./ask-small.ts";
import { brokerError, inOneLine } from "./ask-versions.ts";
import { type Channel, ChannelError } from "./channel.ts";
import { scram } from "./scram.ts";

/** @source RFC 7628, 3.1 */
const TOKEN = /^[\w.~+/-]+=*$/;

/** A SASL login. */
export type Login =
  | {
      mechanism: "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512";
      username: string;
      password: string;
      isDelegationToken?: boolean | undefined;
    }
  | { mechanism: "OAUTHBEARER"; token: string; extensions?: Readonly<Record<string, string>> | undefined };

/** The parts of a login, which can come from several places. */
export interface LoginParts {
  mechanism?: string | undefined;
  username?: string | undefined;
  password?: string | undefined;
  token?: string | undefined;
  extensions?: Readonly<Record<string, string>> | undefined;
  /** Whether `username` and `password` are the ID and the HMAC of a delegation token. Only for SCRAM. */
  isDelegationToken?: boolean | undefined;
}

/** @throws KwireError `usage` if a part is missing */
export function loginOf(parts: LoginParts): Login {
  const { username, password, token, extensions, isDelegationToken } = parts;
  const mechanism = parts.mechanism?.toUpperCase() ?? (token ? "OAUTHBEARER" : "PLAIN");
  const fail = (reason: string): KwireError => new KwireError(reason, { code: "usage" });
  if (mechanism === "OAUTHBEARER") {
    if (!token) throw fail("OAUTHBEARER needs a token: use --token-file or KWIRE_OAUTH_TOKEN");
    if (!TOKEN.test(token))
      throw new KwireError("expected a token of letters, digits and -._~+/=", {
        code: "invalid-value",
        hint: 'Leave out "Bearer" and quotes. From the JSON of a token endpoint, take the value of access_token.',
      });
    return { mechanism, token, extensions };
  }
  if (mechanism !== "PLAIN" && mechanism !== "SCRAM-SHA-256" && mechanism !== "SCRAM-SHA-512")
    throw fail(
      `expected the SASL mechanism PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER, got ${mechanism}${mechanism === "GSSAPI" ? ", the default of sasl.mechanism" : ""}`,
    );
  if (!username) throw fail(`${mechanism} needs a user name: use --user`);
  if (!password) throw fail(`${mechanism} needs a password: use --password-file or KWIRE_PASSWORD`);
  return { mechanism, username, password, isDelegationToken };
}

/**
 * Logs in on a new connection.
 * @throws KwireError with the broker's reason
 */
export async function logIn(channel: Channel, login: Login): Promise<void> {
  const fail = (reason: string): KwireError =>
    new KwireError(`login failed: ${reason}`, { code: "invalid-value", location: channel.address });
  const exchange = async (text: string): Promise<string> => {
    const response = await askSmall(channel, requests.SaslAuthenticate(0), { authBytes: Buffer.from(text) });
    if (response.errorCode !== 0) throw brokerError(channel, failureOf(login), response);
    return Buffer.from(response.authBytes).toString();
  };
  try {
    const { errorCode, mechanisms } = await askSmall(channel, requests.SaslHandshake(1), {
      mechanism: login.mechanism,
    });
    if (errorCode === errorCodes.ILLEGAL_SASL_STATE) throw fail("this port doesn't use SASL. Leave out the login");
    if (errorCode === errorCodes.UNSUPPORTED_SASL_MECHANISM)
      throw fail(`the broker doesn't offer ${login.mechanism}, only ${printable(mechanisms).join(", ")}`);
    if (errorCode !== 0) throw brokerError(channel, "login failed", { errorCode });
    if (login.mechanism === "PLAIN") await exchange(`\0${login.username}\0${login.password}`);
    else if (login.mechanism === "OAUTHBEARER") {
      const pairs = Object.entries({ auth: `Bearer ${login.token}`, ...login.extensions });
      // RFC 7628: the response to a good token is empty.
      const refusal = await exchange(`n,,\x01${pairs.map(([key, value]) => `${key}=${value}\x01`).join("")}\x01`);
      if (refusal) throw fail(`the broker rejects the token: ${inOneLine(refusal)}`);
    } else await scram(login, exchange, fail);
  } catch (error) {
    throw error instanceof ChannelError && error.kind === "closed" ? fail(error.reason) : error;
  }
}

/** Java, too, sends a variable as it is if its provider isn't declared. */
function failureOf(login: Login): string {
  const hasVariable = "password" in login && /^\$\{\w+:.*\}$/.test(login.password);
  return hasVariable ? "login failed with a variable as the password. Declare it in config.providers" : "login failed";
}

/** Returns the SASL mechanisms of a port that needs a login, on a new connection. Empty if it needs none. */
export async function offeredMechanisms(channel: Channel): Promise<string[]> {
  const { errorCode, mechanisms } = await askSmall(channel, requests.SaslHandshake(1), { mechanism: "" });
  return errorCode === errorCodes.UNSUPPORTED_SASL_MECHANISM ? printable(mechanisms) : [];
}

function printable(mechanisms: readonly string[]): string[] {
  return mechanisms.slice(0, 10).map(inOneLine);
}
