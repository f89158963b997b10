import { hasTrait } from "../../../../core/error-traits/index.ts";
import { errorCodes } from "../../../../core/messages/index.ts";
import { capital, listed, quoted } from "../../../../core/text/index.ts";
import { command, findSetting, setting } from "../../../advice/index.ts";
import type { ClientFailure } from "../../../ledger/index.ts";
import type { Cause } from "../../check.ts";
import { failurePicture } from "../../picture.ts";
import { failureText, messageText, theClient } from "../../words.ts";
import { spanOf } from "./failure-span.ts";

/** A client can't log in. */
export const authFailed: Cause<ClientFailure> = {
  id: "auth-failed",
  // A client may try several mechanisms. With SCRAM, a wrong password passes the first step.
  fits: ({ code, run, api }) => hasTrait(code, "loginFailed") && (run !== undefined || api !== "SaslHandshake"),
  keyOf: ({ client }) => client.name,
  describe(failures, ledger) {
    const [{ client, broker, code, mechanism }] = failures;
    return {
      subjects: [client.name],
      during: spanOf(failures, ledger),
      summary: `${capital(theClient(client))} can't log in at ${broker}${mechanism ? ` with ${quoted(mechanism)}` : ""}`,
      details: [failureText(failures), messageText(failures)],
      fix: fixOf(failures[0]),
      commands: [
        code === errorCodes.SASL_AUTHENTICATION_FAILED && hasPassword(mechanism) && command("diagnoseCluster", {}),
      ],
      evidence: failures[0].responses.evidence,
      picture: failurePicture(failures),
    };
  },
};

function hasPassword(mechanism = ""): boolean {
  return mechanism === "PLAIN" || mechanism.startsWith("SCRAM-");
}

function fixOf({ client, code, mechanism }: ClientFailure): string {
  if (code === errorCodes.ILLEGAL_SASL_STATE)
    return "Use the port of a listener with SASL, or turn SASL off in the client.";
  if (code === errorCodes.UNSUPPORTED_SASL_MECHANISM)
    return `Choose one of the mechanisms in the response, with ${setting(client, "sasl.mechanism")}.`;
  if (mechanism === "OAUTHBEARER")
    return `Check the token's expiry, issuer, audience and scope. The client usually gets it through ${setting(client, "sasl.oauthbearer.token.endpoint.url")}.`;
  if (mechanism === "GSSAPI")
    return "Check the Kerberos principal, its keytab or ticket, and the broker's service name.";
  if (!hasPassword(mechanism)) return "Correct the credentials. The broker's log says why it rejects them.";
  const others = findSetting(client, "sasl.jaas.config")?.requires ?? [];
  const names = listed([...others.map((other) => other.name), setting(client, "sasl.jaas.config")]);
  return `Correct the user and the password (${names}). Check that the user exists for this mechanism. If this command can log in with the same settings, look at the client's library.`;
}
