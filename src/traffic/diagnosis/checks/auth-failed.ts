import { type Check, groupsOf } from "../finding.ts";
import type { Failed } from "../model/failures.ts";
import { failurePicture } from "../picture.ts";
import { failureText, setting } from "../words.ts";

const ERRORS = /^(?:SASL_AUTHENTICATION_FAILED|UNSUPPORTED_SASL_MECHANISM|ILLEGAL_SASL_STATE)$/;

/** A client can't log in. */
export const authFailed: Check<Failed> = {
  id: "auth-failed",
  explains: ERRORS,
  // A client may try several mechanisms. With SCRAM, a wrong password passes the first step.
  find: ({ failures }) =>
    groupsOf(
      failures.named(ERRORS).filter(({ run, api }) => run || api !== "SaslHandshake"),
      ({ client }) => client.name,
    ),
  describe(failures) {
    const [{ client, broker, mechanism, name }] = failures;
    const fixes: Record<string, string> = {
      UNSUPPORTED_SASL_MECHANISM: `Set ${setting(client, "sasl.mechanism")} to one of the mechanisms in the response.`,
      ILLEGAL_SASL_STATE: "Use the port of a listener with SASL, or turn SASL off in the client.",
    };
    return {
      subjects: [client.name],
      summary: `${client.name} can't log in at ${broker}${mechanism ? ` with ${mechanism}` : ""}`,
      details: [failureText(failures)],
      fix:
        fixes[name] ??
        `Correct the credentials (${setting(client, "sasl.jaas.config")}), and check that the user exists for this mechanism.`,
      evidence: failures[0].responses.evidence,
      picture: failurePicture(failures),
    };
  },
};
