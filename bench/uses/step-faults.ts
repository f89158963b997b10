import type { Body } from "../../src/conformance/broker/model/check.ts";
import type { ApplicationStep } from "../../src/conformance/broker/results/application-steps.ts";
import { errorCodes, requests } from "../../src/core/messages/index.ts";
import { ask } from "../../test/troubleshoot/tap/sockets.ts";

type Edit = (api: string, response: Body, request: Body) => void;

interface StepFault {
  /** A run for each of the step's applications, in their order. */
  runs: readonly string[];
  edit?: Edit;
  /** Runs before the proxy forwards a request to Kafka at `to`. It can return fields to change. */
  prepare?(api: string, request: Body, to: string): Promise<Body | undefined>;
}

type Change = (entry: Body, request: Body) => Body | false;

/** Changes the entries at a path such as `ListOffsets.topics.partitions`. */
function change(path: string, findChange: Change): Edit {
  const [apiName, ...keys] = path.split(".");
  return (api, response, request) => {
    if (api !== apiName) return;
    const entries = keys.reduce((parents, key) => parents.flatMap((parent) => parent[key] ?? []), [response]);
    for (const entry of entries) Object.assign(entry, findChange(entry, request));
  };
}

function changeLookup(isAffected: (timestamp: bigint) => boolean, findOffset: (offset: bigint) => bigint): Edit {
  return change(
    "ListOffsets.topics.partitions",
    ({ offset }, { topics }) => isAffected(topics[0].partitions[0].timestamp) && { offset: findOffset(offset) },
  );
}

/** Refuses commits from the moment when a second member joins, as a broker does that raises the generation at once. */
function refuseCommitsInRebalance(): Required<StepFault>["prepare"] {
  const rebalancing = new Set<string>();
  return async (api, { groupId, generationIdOrMemberEpoch }) => {
    if (api === "JoinGroup") rebalancing.add(groupId);
    if (api === "SyncGroup") rebalancing.delete(groupId);
    return api === "OffsetCommit" && rebalancing.has(groupId)
      ? { generationIdOrMemberEpoch: generationIdOrMemberEpoch - 1 }
      : undefined;
  };
}

/** Uses a transactional ID once before its producer does. */
async function skipEpoch(api: string, { transactionalId }: Body, to: string): Promise<undefined> {
  if (api === "InitProducerId" && transactionalId)
    await ask(to, requests.InitProducerId(4), { transactionalId, transactionTimeoutMs: 60_000 });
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
  "find-unused-id": { runs: ["flink-recovery"], prepare: skipEpoch },
  "commit-in-rebalance": { runs: ["streams-second-instance"], prepare: refuseCommitsInRebalance() },
};
