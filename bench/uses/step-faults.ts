import type { Body } from "../../src/conformance/broker/model/check.ts";
import type { ApplicationStep } from "../../src/conformance/broker/results/application-steps.ts";
import { errorCodes } from "../../src/core/messages/index.ts";

interface StepFault {
  /** A run for each of the step's applications, in their order. */
  runs: readonly string[];
  edit(api: string, response: Body, request: Body): void;
  /** Whether the proxy uses each transactional ID once, before it forwards InitProducerId. */
  skipsEpochs?: true;
}

type Change = (entry: Body, request: Body) => Body | false;

/** Changes the entries at a path such as `ListOffsets.topics.partitions`. */
function change(path: string, findChange: Change): StepFault["edit"] {
  const [apiName, ...keys] = path.split(".");
  return (api, response, request) => {
    if (api !== apiName) return;
    const entries = keys.reduce((parents, key) => parents.flatMap((parent) => parent[key] ?? []), [response]);
    for (const entry of entries) Object.assign(entry, findChange(entry, request));
  };
}

function changeLookup(
  isAffected: (timestamp: bigint) => boolean,
  findOffset: (offset: bigint) => bigint,
): StepFault["edit"] {
  return change(
    "ListOffsets.topics.partitions",
    ({ offset }, { topics }) => isAffected(topics[0].partitions[0].timestamp) && { offset: findOffset(offset) },
  );
}

/** Refuses commits from the moment when a second member joins, as a broker does that raises the generation at once. */
function refuseCommitsInRebalance(): StepFault["edit"] {
  const rebalancing = new Set<string>();
  const refuse = change(
    "OffsetCommit.topics.partitions",
    (_, { groupId }) => rebalancing.has(groupId) && { errorCode: errorCodes.ILLEGAL_GENERATION },
  );
  return (api, response, request) => {
    if (api === "JoinGroup" && response.errorCode === errorCodes.MEMBER_ID_REQUIRED) rebalancing.add(request.groupId);
    if (api === "SyncGroup") rebalancing.delete(request.groupId);
    refuse(api, response, request);
  };
}

const REFUSAL = { errorCode: errorCodes.UNKNOWN_SERVER_ERROR };

// biome-ignore format: a table
/** How a proxy gets each step wrong, and no step before it. */
export const STEP_FAULTS: Readonly<Record<ApplicationStep, StepFault>> = {
  "describe-topic": { runs: ["streams-count", "flink-timestamp", "tools-topics"],
    edit: change("DescribeTopicPartitions.topics.partitions", () => ({ eligibleLeaderReplicas: null })) },
  "describe-missing-topic": { runs: ["streams-count"],
    edit: change("DescribeTopicPartitions.topics", () => ({ errorCode: 0 })) },
  "create-with-settings": { runs: ["streams-count", "connect-source-sink", "tools-topics"],
    edit: change("CreateTopics.topics.configs", ({ configSource }) => configSource === 1 && { configSource: -1 }) },
  "create-again": { runs: ["connect-exactly-once"],
    edit: change("CreateTopics.topics", ({ errorCode }) => errorCode !== 0 && REFUSAL) },
  "describe-settings": { runs: ["connect-exactly-once", "tools-topics", "tools-configs"],
    edit: change("DescribeConfigs.results", () => REFUSAL) },
  "change-setting": { runs: ["tools-configs"], edit: change("IncrementalAlterConfigs.responses", () => REFUSAL) },
  "list-groups": { runs: ["tools-groups"], edit: change("ListGroups", () => ({ groups: [] })) },
  "describe-group": { runs: ["tools-groups"], edit: change("DescribeGroups.groups", () => ({ members: [] })) },
  "look-up-time": { runs: ["flink-timestamp", "tools-offsets"], edit: changeLookup((time) => time > 0n, () => 0n) },
  "look-up-newest": { runs: ["tools-offsets"], edit: changeLookup((time) => time === -3n, () => 0n) },
  "reset-offsets": { runs: ["tools-groups"],
    edit: change("OffsetCommit.topics.partitions", (_, { memberId }) => !memberId && { errorCode: errorCodes.UNKNOWN_MEMBER_ID }) },
  "come-back": { runs: ["connect-exactly-once", "flink-recovery"],
    edit: change("InitProducerId", ({ producerEpoch }) => producerEpoch > 0 && REFUSAL) },
  "commit-in-transaction": { runs: ["streams-exactly-once"], edit: change("TxnOffsetCommit.topics.partitions", () => REFUSAL) },
  "read-committed": { runs: ["flink-recovery"], edit: change("Fetch.responses.partitions", () => ({ abortedTransactions: [] })) },
  "read-to-end": { runs: ["connect-exactly-once"], edit: changeLookup((time) => time === -1n, (offset) => offset && offset + 1n) },
  "find-unused-id": { runs: ["flink-recovery"], edit: () => {}, skipsEpochs: true },
  "commit-in-rebalance": { runs: ["streams-second-instance"], edit: refuseCommitsInRebalance() },
};
