import { errorCodes } from "../../../core/messages/index.ts";
import type { NodeCall } from "../call.ts";
import { LOGIN, type ScriptedCluster } from "../cluster.ts";
import type { Handlers } from "../handlers.ts";

/** SASL with the mechanism PLAIN. */
export const LOGIN_HANDLERS: Handlers<"SaslHandshake" | "SaslAuthenticate"> = {
  SaslHandshake({ options }, { mechanism }, { connection, version }) {
    if (options.sessionLifetimeMs === undefined) return { errorCode: errorCodes.ILLEGAL_SASL_STATE };
    if (mechanism !== "PLAIN") return { errorCode: errorCodes.UNSUPPORTED_SASL_MECHANISM, mechanisms: ["PLAIN"] };
    connection.login = version === 0 ? "token" : "authenticate";
    return { mechanisms: ["PLAIN"] };
  },

  SaslAuthenticate(cluster, { authBytes }, call) {
    if (call.connection.login !== "authenticate") return { errorCode: errorCodes.ILLEGAL_SASL_STATE };
    if (!logIn(cluster, authBytes, call)) return { errorCode: errorCodes.SASL_AUTHENTICATION_FAILED };
    return { sessionLifetimeMs: BigInt(cluster.options.sessionLifetimeMs!) };
  },
};

/** Checks a token, and starts the connection's session. @source RFC 4616 */
export function logIn({ options: { sessionLifetimeMs } }: ScriptedCluster, token: Uint8Array, call: NodeCall): boolean {
  const credentials = `\0${LOGIN.username}\0${LOGIN.password}`;
  if (![credentials, LOGIN.username + credentials].includes(Buffer.from(token).toString())) return false;
  call.connection.login = "done";
  if (sessionLifetimeMs) call.connection.expiresAt = Date.now() + sessionLifetimeMs;
  call.addLine(undefined, "", 0, sessionLifetimeMs ? `a session of ${sessionLifetimeMs} ms` : "logged in");
  return true;
}
