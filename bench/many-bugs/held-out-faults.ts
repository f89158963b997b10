// Don't read this file while you tune the checks. Its figures only mean something if you don't know its faults.
import { errorCodes } from "../../src/core/messages/index.ts";
import { editEach, type SmallFault, setFields, swapError } from "./small-fault.ts";

/** The faults for a final measurement. */
export const HELD_OUT_FAULTS: Record<string, SmallFault> = {
  "long-produce": { api: "Produce", spareBytes: 4 },
  "long-find-coordinator": { api: "FindCoordinator", spareBytes: 1 },
  "generation-from-0": {
    api: "JoinGroup",
    before({ groupId }, _call, cluster) {
      const group = cluster.getGroup(groupId);
      if (group.generation === 0 && group.members.size === 0) group.generation = -1;
    },
  },
  "join-without-type": setFields("JoinGroup", "", { protocolType: null }),
  "no-log-start": setFields("Fetch", "responses.partitions", { logStartOffset: -1n }),
  "stable-offset-0": setFields("Fetch", "responses.partitions", { lastStableOffset: 0n }),
  "empty-isr": setFields("Metadata", "topics.partitions", { isrNodes: [] }),
  "created-with-zeros": setFields("CreateTopics", "topics", { numPartitions: 0, replicationFactor: 0 }),
  "commit-drops-metadata": {
    api: "OffsetCommit",
    before({ topics }) {
      for (const { partitions } of topics) for (const partition of partitions) partition.committedMetadata = "";
    },
  },
  "leave-without-members": setFields("LeaveGroup", "", { members: [] }),
  "null-records": editEach("Fetch", "responses.partitions", (partition) => {
    if (partition.records?.length === 0) partition.records = null;
  }),
  "sequence-wrong-error": swapError(
    "Produce",
    "responses.partitionResponses",
    errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER,
    errorCodes.UNKNOWN_PRODUCER_ID,
  ),
};
