import { errorCodes } from "../../../../core/messages/index.ts";
import { capital } from "../../../../core/text/index.ts";
import { mayBe } from "../../../../traffic/analysis/index.ts";
import { adjustServer, command, serverSetting } from "../../../advice/index.ts";
import { CLOSED, type ClientFailure, type Ledger } from "../../../ledger/index.ts";
import { timestampFix, timestampText } from "../writes/wrong-timestamps.ts";
import { closingOf, type Reason } from "./closings.ts";
import { quorumReasonOf } from "./quorum-errors.ts";

/** It's the default of `offsets.topic.replication.factor` and of `transaction.state.log.replication.factor`. */
const INTERNAL_REPLICAS = 3;

/** The catalogue's usual cause is a new leader, which only Metadata can prove. */
const NOT_THE_LEADER: Reason = {
  text: "The broker that responded doesn't lead the partition.",
  fix: "Refresh metadata, and send the request to the leader that it names. If it names none, start the brokers that have the partition's replicas.",
  isOpen: true,
};

/** Explains an error without a known incident from the capture. */
export function reasonOf(failure: ClientFailure, ledger: Ledger): Reason | undefined {
  if (failure.name === CLOSED) return closingOf(failure, ledger);
  const quorumReason = quorumReasonOf(failure);
  if (quorumReason) return quorumReason;
  if (failure.code === errorCodes.NOT_LEADER_OR_FOLLOWER) return leaderOf(failure, ledger);
  if (failure.code === errorCodes.UNKNOWN_MEMBER_ID && failure.lacksMemberId && failure.api === "OffsetCommit")
    return {
      text: "The client commits without a member ID, like a consumer that assigns partitions itself. A group with members rejects such commits.",
      fix: "Give this consumer its own group ID, or let it subscribe.",
    };
  if (failure.code === errorCodes.INVALID_TIMESTAMP) return timestampOf(failure, ledger);
  if (failure.code !== errorCodes.COORDINATOR_NOT_AVAILABLE) return undefined;
  return (failure.api === "FindCoordinator" && coordinatorOf(failure, ledger)) || pointToOffsetsTopic(failure, ledger);
}

/** @source Kafka 4.3.1: `CoordinatorOperationExceptionHelper`, `GroupMetadataManager.appendGroupMetadataErrorToResponseError` */
function pointToOffsetsTopic({ api, group, responses }: ClientFailure, { injected }: Ledger): Reason | undefined {
  if (group === undefined || responses.evidence.some((exchange) => injected.has(exchange))) return undefined;
  return {
    text:
      api === "FindCoordinator"
        ? "The group's partition of `__consumer_offsets` has no leader, or that topic doesn't exist yet. Creating it takes as many brokers as offsets.topic.replication.factor says."
        : "The coordinator is starting or stopping, or it can't write to `__consumer_offsets`, for example because of min.insync.replicas.",
    fix: "Check the group's partition of that topic with this command.",
    commands: [command("diagnoseGroup", { group })],
  };
}

function leaderOf(failure: ClientFailure, { cluster, injected, partitions }: Ledger): Reason | undefined {
  const { topic = "", partition = -1, broker, client, responses } = failure;
  const listed = cluster.topics.get(topic);
  const leader = listed?.leaders[partition];
  if (!listed || leader === undefined) return NOT_THE_LEADER;
  // Older Metadata can't show a leader that has moved since.
  const isRecent = listed.last >= responses.first;
  if (leader < 0 && isRecent)
    return {
      text: `Metadata names no leader for partition ${partition}.`,
      fix: "Start the brokers that have the partition's replicas. This command lists them.",
      commands: [command("describeTopic", { ...client, topic: partitions.nameOf(topic) })],
      situationId: "offline-partition",
    };
  if (leader < 0) return NOT_THE_LEADER;
  const formerLeaders = [...(listed.formerLeaders?.get(partition) ?? [])];
  if (formerLeaders.some((id) => id !== leader)) return undefined;
  // Behind NAT, a proxy or the tap, an address in the capture doesn't tell which broker it leads to.
  const [node, ...others] = [...cluster.nodes].flatMap(([id, address]) => (mayBe(address, broker) ? id : []));
  const isInjected = responses.evidence.some((exchange) => injected.has(exchange));
  if (node === undefined || others.length > 0 || formerLeaders.length > 0 || isInjected) return NOT_THE_LEADER;
  if (node !== leader)
    return { text: `The client sent the request to ${broker}, but Metadata names broker ${leader} as the leader.` };
  if (!isRecent) return NOT_THE_LEADER;
  return {
    text: `Metadata names broker ${leader} at ${broker} as the leader, but the broker there disagrees.`,
    fix: `The address in ${serverSetting("advertised.listeners")} of broker ${leader} may lead to another broker, or the broker may have lost touch with the controller. This command checks which broker responds there.`,
    commands: [command("diagnoseCluster", {})],
  };
}

function timestampOf({ client, topic = "", partition = -1 }: ClientFailure, ledger: Ledger): Reason | undefined {
  const own = ledger.partitions.find(topic, partition);
  const odd = own && ledger.producers.timestamps.all.get(own, client);
  if (!odd) return undefined;
  const limit = odd.ageMs < 0 ? "after" : "before";
  return {
    text: timestampText(odd),
    fix: `${timestampFix(odd)} The topic's limit is message.timestamp.${limit}.max.ms${odd.ageMs < 0 ? ", which is 1 hour by default since Kafka 4.0" : ""}.`,
  };
}

function coordinatorOf({ transactionalId }: ClientFailure, { cluster }: Ledger): Reason | undefined {
  const { size } = cluster.nodes;
  if (size === 0 || size >= INTERNAL_REPLICAS) return undefined;
  // Two brokers are enough for the default of `transaction.state.log.min.isr`.
  const minimum = size === 1 ? (["transaction.state.log.min.isr"] as const) : [];
  const lower =
    transactionalId === undefined
      ? adjustServer("lower", "offsets.topic.replication.factor")
      : adjustServer("lower", "transaction.state.log.replication.factor", minimum);
  return {
    text: `The cluster has ${size === 1 ? "1 broker" : `${size} brokers`}. By default, the coordinator's internal topic needs ${INTERNAL_REPLICAS} replicas.`,
    fix: `${capital(lower)} to ${size}, or start more brokers.`,
  };
}
