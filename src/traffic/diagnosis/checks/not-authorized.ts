import { type Check, groupsOf } from "../finding.ts";
import type { Failed } from "../model/failures.ts";
import { failurePicture } from "../picture.ts";
import { failureText, listed } from "../words.ts";

const ERRORS = /_AUTHORIZATION_FAILED$/;
const RESOURCES: Record<string, [kind: string, key?: "topic" | "group" | "transactionalId"]> = {
  TOPIC: ["topic", "topic"],
  GROUP: ["group", "group"],
  TRANSACTIONAL_ID: ["transactional ID", "transactionalId"],
  DELEGATION_TOKEN: ["delegation token"],
};

/** A client lacks an ACL. */
export const notAuthorized: Check<Failed> = {
  id: "not-authorized",
  explains: ERRORS,
  find: ({ failures }) => groupsOf(failures.named(ERRORS), ({ client, name }) => `${name} ${client.name}`),
  describe(failures) {
    const [{ client, name }] = failures;
    const [kind, key] = RESOURCES[name.replace(ERRORS, "")] ?? ["cluster"];
    const names = failures.flatMap((failure) => (key && failure[key]) ?? []);
    const resource = names.length > 0 ? `${kind} ${listed(names)}` : `the ${kind}`;
    return {
      // Admin tools try what they may do.
      isNote: !failures.some(({ run, api }) => run && !/^(?:Describe|List(?!Offsets))/.test(api)),
      subjects: [...names, client.name],
      summary: `${client.name} isn't allowed to use ${resource}`,
      details: [failureText(failures), failures.every(({ run }) => !run) && "It was allowed later."],
      fix: `Add an ACL on ${resource} for the user that ${client.name} logs in as: kafka-acls.sh --add --allow-principal.`,
      evidence: failures[0].responses.evidence,
      picture: failurePicture(failures),
    };
  },
};
