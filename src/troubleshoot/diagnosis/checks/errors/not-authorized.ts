import { hasTrait } from "../../../../core/error-traits/index.ts";
import { errorCodes } from "../../../../core/messages/index.ts";
import { capital, named } from "../../../../core/text/index.ts";
import { type CommandName, type CommandTarget, command } from "../../../advice/index.ts";
import type { ClientFailure } from "../../../ledger/index.ts";
import type { Cause } from "../../check.ts";
import { failurePicture } from "../../picture.ts";
import { failureText, theClient } from "../../words.ts";
import { spanOf } from "./failure-span.ts";

interface Resource {
  kind: string;
  key?: "topic" | "group" | "transactionalId";
  allow?: CommandName;
  /** The operations that APIs need on it. Producers and consumers both send Metadata, so it is under two. */
  operations?: Record<string, RegExp>;
}

const RESOURCES: Record<number, Resource> = {
  [errorCodes.TOPIC_AUTHORIZATION_FAILED]: {
    kind: "topic",
    key: "topic",
    allow: "allowTopic",
    operations: {
      Write: /^(?:Metadata|Produce|AddPartitionsToTxn)$/,
      Read: /^(?:Metadata|ListOffsets|(?:Share)?Fetch|(?:Txn)?OffsetCommit|OffsetFetch)$/,
    },
  },
  [errorCodes.GROUP_AUTHORIZATION_FAILED]: {
    kind: "group",
    key: "group",
    allow: "allowGroup",
    operations: { Read: /^(?:FindCoordinator|(?:Join|Sync|Leave)Group|OffsetFetch)$|Heartbeat$|OffsetCommit$|Txn$/ },
  },
  [errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED]: {
    kind: "transactional ID",
    key: "transactionalId",
    allow: "allowTransactionalId",
    operations: { Write: /^(?:FindCoordinator|InitProducerId|Produce|TxnOffsetCommit)$|Txn$/ },
  },
  [errorCodes.DELEGATION_TOKEN_AUTHORIZATION_FAILED]: { kind: "delegation token" },
};
const CLUSTER: Resource = {
  kind: "cluster",
  allow: "allowCluster",
  operations: { IdempotentWrite: /^InitProducerId$/ },
};
const MAX_ACLS = 4;

/** A client lacks an ACL. */
export const notAuthorized: Cause<ClientFailure> = {
  id: "not-authorized",
  fits: ({ code }) => hasTrait(code, "notAuthorized"),
  keyOf: ({ client, name }) => `${name} ${client.name}`,
  describe(failures, ledger) {
    const { partitions } = ledger;
    const [{ client, code }] = failures;
    const { kind, key, allow, operations = {} } = RESOURCES[code] ?? CLUSTER;
    const names = failures.flatMap((failure) => (key && failure[key]) ?? []);
    const resource = names.length > 0 ? named(kind, names) : `the ${kind}`;
    const acls = failures.slice(0, MAX_ACLS).map(({ api, broker, topic, group, transactionalId }) => ({
      target: { broker, isSecured: true, topic: partitions.nameOf(topic), group, transactionalId },
      choices: Object.keys(operations).filter((operation) => operations[operation]!.test(api)),
    }));
    const hasChoice = acls.some(({ choices }) => choices.length > 1);
    const more = hasChoice ? " Use the command with Write for a producer, or the one with Read for a consumer." : "";
    return {
      // Admin tools often get this error while they check their permissions.
      isNote: !failures.some(({ run, api }) => run && !/^(?:Describe|List(?!Offsets))/.test(api)),
      subjects: [...names, client.name],
      during: spanOf(failures, ledger),
      summary: `${capital(theClient(client))} isn't allowed to use ${resource}`,
      details: [failureText(failures), failures.every(({ run }) => !run) && "Access was allowed later."],
      fix: `Add an ACL on the ${kind} for the user that ${theClient(client)} logs in as.${more}`,
      commands: allow ? acls.flatMap(({ target, choices }) => commandsFor(allow, target, choices)) : [],
      evidence: failures[0].responses.evidence,
      picture: failurePicture(failures),
    };
  },
};

/** Without a known operation, the command has a placeholder for it. */
function commandsFor(allow: CommandName, target: CommandTarget, operations: readonly string[]): string[] {
  if (operations.length === 0) return [command(allow, target)];
  return operations.map((operation) => command(allow, { ...target, operation }));
}
