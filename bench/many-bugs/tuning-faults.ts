import { randomUUID } from "node:crypto";
import { apiKeys, errorCodes } from "../../src/core/messages/index.ts";
import { editBatches } from "../../test/conformance/broker/editing-proxy.ts";
import { editEach, type SmallFault, setFields, swapError } from "./small-fault.ts";

/** The faults to look at while you change the checks. */
export const TUNING_FAULTS: Record<string, SmallFault> = {
  "long-metadata": { api: "Metadata", spareBytes: 4 },
  "long-offset-commit": { api: "OffsetCommit", spareBytes: 1 },
  "no-member-id-required": {
    api: "JoinGroup",
    before(request, _call, cluster) {
      if (request.memberId || request.groupInstanceId) return;
      request.memberId = `member-${randomUUID()}`;
      cluster.getGroup(request.groupId).pendingIds.add(request.memberId);
    },
  },
  "append-time-0": setFields("Produce", "responses.partitionResponses", { logAppendTimeMs: 0n }),
  "low-high-watermark": editEach("Fetch", "responses.partitions", (partition) => {
    if (partition.highWatermark > 0n) partition.highWatermark--;
  }),
  // The cluster lacks the API, so it closes the connection.
  "create-partitions-closes": editEach("ApiVersions", "", (response) => {
    if (!response.errorCode) response.apiKeys.push({ apiKey: apiKeys.CreatePartitions, minVersion: 0, maxVersion: 3 });
  }),
  "no-headers": editEach("Fetch", "responses.partitions", (partition) =>
    editBatches(partition, ({ records }) => {
      for (const record of records) record.headers = [];
    }),
  ),
  "null-configs": setFields("CreateTopics", "topics", { configs: null }),
  "lookup-time-0": setFields("ListOffsets", "topics.partitions", { timestamp: 0n }),
  "sync-without-protocol": setFields("SyncGroup", "", { protocolType: null, protocolName: null }),
  "heartbeat-wrong-error": swapError("Heartbeat", "", errorCodes.UNKNOWN_MEMBER_ID, errorCodes.GROUP_ID_NOT_FOUND),
  "commit-to-unknown-partition": swapError(
    "OffsetCommit",
    "topics.partitions",
    errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
    0,
  ),
};
