import { type CommandName, command } from "../advice/commands.ts";
import { type Check, groupsOf } from "../finding.ts";
import type { Failed } from "../model/failures.ts";
import { failurePicture } from "../picture.ts";
import { failureText, listed, theClient } from "../words.ts";

const ERRORS = /_AUTHORIZATION_FAILED$/;

interface Resource {
  kind: string;
  key?: "topic" | "group" | "transactionalId";
  allow?: CommandName;
  /** The operations that APIs need on it. Read and Write include Describe. */
  operations?: Record<string, RegExp>;
}

const RESOURCES: Record<string, Resource> = {
  TOPIC: {
    kind: "topic",
    key: "topic",
    allow: "allowTopic",
    operations: {
      Write: /^(?:Produce|AddPartitionsToTxn)$/,
      Read: /^(?:(?:Share)?Fetch|(?:Txn)?OffsetCommit|OffsetFetch)$/,
      Describe: /^(?:Metadata|ListOffsets)$/,
    },
  },
  GROUP: {
    kind: "group",
    key: "group",
    allow: "allowGroup",
    operations: { Read: /^(?:FindCoordinator|(?:Join|Sync|Leave)Group|OffsetFetch)$|Heartbeat$|OffsetCommit$|Txn$/ },
  },
  TRANSACTIONAL_ID: {
    kind: "transactional ID",
    key: "transactionalId",
    allow: "allowTransactionalId",
    operations: { Write: /^(?:FindCoordinator|InitProducerId|Produce|TxnOffsetCommit)$|Txn$/ },
  },
  DELEGATION_TOKEN: { kind: "delegation token" },
};
const CLUSTER: Resource = {
  kind: "cluster",
  allow: "allowCluster",
  operations: { IdempotentWrite: /^InitProducerId$/ },
};
const MAX_COMMANDS = 4;

/** A client lacks an ACL. */
export const notAuthorized: Check<Failed> = {
  id: "not-authorized",
  explains: ERRORS,
  find: ({ failures }) => groupsOf(failures.named(ERRORS), ({ client, name }) => `${name} ${client.name}`),
  describe(failures, { partitions }) {
    const [{ client, name }] = failures;
    const { kind, key, allow, operations = {} } = RESOURCES[name.replace(ERRORS, "")] ?? CLUSTER;
    const names = failures.flatMap((failure) => (key && failure[key]) ?? []);
    const resource = names.length > 0 ? `${kind} ${listed(names)}` : `the ${kind}`;
    const acls = failures.slice(0, MAX_COMMANDS).map(({ api, broker, topic, group, transactionalId }) => ({
      broker,
      isSecured: true,
      topic: partitions.nameOf(topic),
      group,
      transactionalId,
      operation: Object.keys(operations).find((operation) => operations[operation]!.test(api)),
    }));
    const onlyDescribes = acls.some(({ operation }) => operation === "Describe");
    const more = onlyDescribes
      ? " A producer needs the operation Write instead of Describe, and a consumer needs Read."
      : "";
    return {
      // Admin tools often get this error while they check their permissions.
      isNote: !failures.some(({ run, api }) => run && !/^(?:Describe|List(?!Offsets))/.test(api)),
      subjects: [...names, client.name],
      summary: `${client.name} isn't allowed to use ${resource}`,
      details: [failureText(failures), failures.every(({ run }) => !run) && "It was allowed later."],
      fix: `Add an ACL on the ${kind} for the user that ${theClient(client)} logs in as.${more}`,
      commands: allow ? acls.map((acl) => command(allow, acl)) : [],
      evidence: failures[0].responses.evidence,
      picture: failurePicture(failures),
    };
  },
};
