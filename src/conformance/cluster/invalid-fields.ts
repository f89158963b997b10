import { errorCodes } from "../../core/messages/index.ts";
import { findRuleNotes } from "../../core/rules/index.ts";
import { ZERO_UUID } from "../../core/wire/index.ts";
import type { AnyRequest, OfferedApi } from "./bodies.ts";
import type { NodeCall, RefusedField } from "./call.ts";

type Checks = { [Api in OfferedApi]?: (request: AnyRequest<Api>, call: NodeCall) => RefusedField | false | undefined };

const { INVALID_REQUEST, INCONSISTENT_GROUP_PROTOCOL, UNKNOWN_SERVER_ERROR } = errorCodes;
const POSITIVE = { min: 1, max: 2 ** 31 - 1 };

/** In the order in which Kafka makes them. Each rule in the catalogue names its source. */
const CHECKS: Checks = {
  ApiVersions: ({ clusterId = null, nodeId = -1 }, call) =>
    checkRule(call, "client-software") ||
    ((clusterId === null) !== (nodeId === -1) &&
      refuse("cluster-and-node", "only one of `clusterId` and `nodeId` is set")),

  Metadata: ({ topics }, call) =>
    checkRule(call, "metadata-by-name") ||
    (topics?.every(({ topicId }) => topicId === ZERO_UUID) &&
      topics.some(({ name }) => name === null) &&
      refuse("names-or-ids", "a topic's `name` is null, and its `topicId` is zero", UNKNOWN_SERVER_ERROR)),

  FindCoordinator: ({ keyType = 0 }) =>
    checkRange("coordinator-key-type", { keyType }, { min: 0, max: 1 }, INVALID_REQUEST),

  Fetch({ replicaState, replicaId = replicaState?.replicaId ?? -1, isolationLevel, maxBytes, topics }) {
    if (replicaId >= 0)
      return refuse(
        "consumer-replica-id",
        `\`replicaId\` is ${replicaId} instead of -1`,
        errorCodes.NOT_LEADER_OR_FOLLOWER,
      );
    const sizes = topics.flatMap(({ partitions }) =>
      partitions.map(({ partitionMaxBytes }) => ({ partitionMaxBytes })),
    );
    return (
      checkIsolation(isolationLevel) ||
      [{ maxBytes }, ...sizes]
        .map((size) => checkRange("fetch-sizes", size, { min: 0, max: 2 ** 31 - 1 }, UNKNOWN_SERVER_ERROR))
        .find(Boolean)
    );
  },

  ListOffsets: ({ replicaId, isolationLevel }) => replicaId === -1 && checkIsolation(isolationLevel),

  JoinGroup: ({ groupId, sessionTimeoutMs, protocolType, protocols }) =>
    checkGroupId({ groupId }) ||
    checkRange("session-timeout-range", { sessionTimeoutMs }, POSITIVE, errorCodes.INVALID_SESSION_TIMEOUT) ||
    checkNotEmpty("name-group-protocol", { protocolType, protocols }, INCONSISTENT_GROUP_PROTOCOL),

  SyncGroup: ({ groupId, protocolType, protocolName }) =>
    (protocolType === null && refuse("repeat-group-protocol", "`protocolType` is null", INCONSISTENT_GROUP_PROTOCOL)) ||
    (protocolName === null && refuse("repeat-group-protocol", "`protocolName` is null", INCONSISTENT_GROUP_PROTOCOL)) ||
    checkGroupId({ groupId }),

  Heartbeat: checkGroupId,
  LeaveGroup: checkGroupId,

  ConsumerGroupHeartbeat: ({ groupId, memberId, memberEpoch, instanceId, rackId, serverAssignor }, call) =>
    checkRule(call, "client-member-id") ||
    ((memberEpoch > 0 || memberEpoch === -1) && checkNotEmpty("member-identity", { memberId })) ||
    checkNotEmpty("group-id-required", { groupId: groupId.trim() }) ||
    checkNotEmpty("null-instance-and-rack", { instanceId: instanceId?.trim(), rackId: rackId?.trim() }) ||
    checkRule(call, "join-by-heartbeat") ||
    (memberEpoch < (instanceId === null ? -1 : -2) &&
      refuse("leave-by-heartbeat", `\`memberEpoch\` is ${memberEpoch}`)) ||
    checkNotEmpty("server-assignor", { serverAssignor }, errorCodes.UNSUPPORTED_ASSIGNOR),

  InitProducerId: ({ transactionalId, transactionTimeoutMs, producerId = -1n, producerEpoch = -1 }) =>
    ((producerId === -1n) !== (producerEpoch === -1) &&
      refuse("producer-id-with-epoch", `\`producerId\` is ${producerId}, but \`producerEpoch\` is ${producerEpoch}`)) ||
    checkNotEmpty("transactional-id-not-empty", { transactionalId }) ||
    (transactionalId !== null &&
      checkRange(
        "transaction-timeout-range",
        { transactionTimeoutMs },
        POSITIVE,
        errorCodes.INVALID_TRANSACTION_TIMEOUT,
      )),

  AddPartitionsToTxn: ({ v3AndBelowTransactionalId }) =>
    checkNotEmpty("transactional-id-not-empty", { v3AndBelowTransactionalId }),

  EndTxn: ({ transactionalId }) => checkNotEmpty("transactional-id-not-empty", { transactionalId }),
};

/** Finds a field for which Kafka refuses the whole request, in any state of the cluster and with any usable settings. */
export function findInvalidField(call: NodeCall): RefusedField | undefined {
  return CHECKS[call.api as OfferedApi]?.(call.decoded!.body as never, call) || undefined;
}

function refuse(ruleId: string, fact: string, errorCode: number = INVALID_REQUEST): RefusedField {
  return { ruleId, fact, errorCode };
}

/** Uses a check that `explain` makes too. */
function checkRule({ decoded }: NodeCall, ruleId: string): RefusedField | undefined {
  const note = findRuleNotes(decoded!.root).find(({ rule }) => rule === ruleId);
  return note && refuse(ruleId, note.text.split(". ")[0]!);
}

function checkNotEmpty(
  ruleId: string,
  fields: Record<string, { length: number } | null | undefined>,
  errorCode?: number,
): RefusedField | false {
  const key = Object.keys(fields).find((name) => fields[name]?.length === 0);
  return key !== undefined && refuse(ruleId, `\`${key}\` is empty`, errorCode);
}

function checkRange(
  ruleId: string,
  fields: Record<string, number | undefined>,
  { min, max }: { min: number; max: number },
  errorCode: number,
): RefusedField | undefined {
  const field = Object.entries(fields).find(([, value = min]) => value < min || value > max);
  return field && refuse(ruleId, `\`${field[0]}\` is ${field[1]}, which isn't from ${min} to ${max}`, errorCode);
}

function checkGroupId({ groupId }: { groupId: string }): RefusedField | false {
  return checkNotEmpty("group-id-required", { groupId }, errorCodes.INVALID_GROUP_ID);
}

function checkIsolation(isolationLevel: number | undefined): RefusedField | undefined {
  return checkRange("valid-isolation-level", { isolationLevel }, { min: 0, max: 1 }, UNKNOWN_SERVER_ERROR);
}
