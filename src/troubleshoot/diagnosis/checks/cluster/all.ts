import { type ExplainedCheck, explained } from "../../check.ts";
import { lostBroker, offlineLogDir, oneAddress, otherBroker, silentBroker, weakQuorum } from "./brokers.ts";
import { failingPartition } from "./failing-partitions.ts";
import {
  missingCoordinator,
  missingGroup,
  missingOffsetsTopic,
  missingRights,
  missingTopic,
} from "./names-and-rights.ts";
import { neverCommitted } from "./never-committed.ts";
import { noMembers } from "./no-members.ts";
import { deletedRecords, offsetsBeyondEnd } from "./offsets-out-of-range.ts";
import { throttledProbe } from "./quotas.ts";
import { endlessRebalance, membersWithoutPartitions, restlessGroup } from "./rebalances.ts";
import { belowMinimum, leaderless, tooFewReplicas, underReplicated } from "./replicas.ts";
import { slowMembers } from "./slow-members.ts";
import { stoppedMember, stuckPartition } from "./stopped-members.ts";
import { blockingTransaction, hangingTransaction } from "./transactions.ts";
import { differentSubscriptions, unassignedPartition } from "./unread-partitions.ts";

/** The checks on what a cluster has told a probe. Findings come in this order. */
export const CLUSTER_CHECKS: readonly ExplainedCheck[] = [
  // May I, and does it exist?
  explained(missingTopic),
  explained(missingGroup),
  explained(missingCoordinator),
  explained(missingOffsetsTopic),
  explained(missingRights),

  // Is the cluster well?
  explained(oneAddress),
  explained(otherBroker),
  explained(silentBroker),
  explained(lostBroker),
  explained(weakQuorum),
  explained(offlineLogDir),
  explained(underReplicated, [leaderless, belowMinimum]),
  explained(tooFewReplicas),
  explained(hangingTransaction),
  explained(failingPartition),
  explained(throttledProbe),

  // Why does my group lag?
  explained(deletedRecords),
  explained(offsetsBeyondEnd),
  explained(stoppedMember, [blockingTransaction, stuckPartition, noMembers, neverCommitted]),
  explained(unassignedPartition, [differentSubscriptions]),
  explained(restlessGroup),
  explained(endlessRebalance),
  explained(slowMembers),
  explained(membersWithoutPartitions),
];
