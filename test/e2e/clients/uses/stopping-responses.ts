import type { StoppingResponse } from "../../../../src/conformance/broker/imitation/profile.ts";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import type { DecodedFrame } from "../../../../src/core/protocol/index.ts";
import { BATCH } from "../../../../src/core/records/index.ts";
import { changeField } from "./change-field.ts";

interface StoppingCase {
  useName: string;
  edit(response: DecodedFrame, request: DecodedFrame): unknown;
  adminSettings?: readonly string[];
  /** For a library that would try forever. */
  limitMs?: number;
  /** What the real library reports. */
  error: RegExp;
}

/** librdkafka's mock counts its one entry in a single byte. In v3 and later, the entry reads as a throttle of 20 minutes. */
const REFUSAL_OF_MOCK = "0023 01 001200000002 00000000";

/** Replaces the responses to an API from a version on. kwire's own requests, which prepare the topics, get true ones. */
function respondWith(apiName: string, lowestVersion: number, hex: string): StoppingCase["edit"] {
  return (_response, { api, version, header }) =>
    api.name === apiName && version >= lowestVersion && header.clientId !== "kwire"
      ? Buffer.from(hex.replaceAll(" ", ""), "hex")
      : undefined;
}

function breakCrcs({ api, body }: DecodedFrame): void {
  if (api.name !== "Fetch") return;
  for (const { records } of (body as Body).responses.flatMap(({ partitions }: Body) => partitions))
    if (records?.length) records[BATCH.crc.at] ^= 1;
}

/** How the watching proxy causes each response that a profile may list in `stopsAt`. */
export const STOPPING_RESPONSES: Readonly<Record<StoppingResponse, StoppingCase>> = {
  undecodable: {
    useName: "topics",
    edit: respondWith("CreateTopics", 0, "00 0000"),
    error: /The AdminClient thread has exited/,
  },
  refusalNotInV0: {
    useName: "topics",
    edit: respondWith("ApiVersions", 3, REFUSAL_OF_MOCK),
    error: /unable to read ApiVersions response/,
  },
  endlessThrottle: {
    useName: "topics",
    edit: respondWith("ApiVersions", 3, REFUSAL_OF_MOCK),
    // The default is a minute, which ends in the same way.
    adminSettings: ["default.api.timeout.ms=15000", "request.timeout.ms=15000"],
    error: /TimeoutException: Timed out waiting/,
  },
  unknownController: {
    useName: "idempotent-write",
    edit: changeField("Metadata.controllerId = 99"),
    error: /Broker 99 not found/,
  },
  nullConfigs: {
    useName: "topics",
    edit: changeField("CreateTopics.topics.configs = null"),
    error: /NullPointerException/,
  },
  unknownConfigSource: {
    useName: "topic-settings",
    edit: changeField("CreateTopics.topics.configs.configSource = 0"),
    error: /Unexpected config source/,
  },
  emptyAssignment: {
    useName: "group-offsets",
    edit: changeField("SyncGroup.assignment = empty"),
    error: /insufficient bytes/,
  },
  undecodableLeave: {
    useName: "group-offsets",
    edit: respondWith("LeaveGroup", 0, "00 0000"),
    error: /Failed to close kafka consumer|BufferUnderflow/,
  },
  brokenBatch: {
    useName: "read-in-group",
    edit: breakCrcs,
    limitMs: 60_000,
    error: /seek past the record|calculated crc/,
  },
  readReplica: {
    useName: "read-in-group",
    edit: changeField("Fetch.responses.partitions.preferredReadReplica = 1"),
    limitMs: 60_000,
    error: /It has read 0 records/,
  },
  unknownReadReplica: {
    useName: "read-in-group",
    edit: changeField("Fetch.responses.partitions.preferredReadReplica = 0"),
    limitMs: 60_000,
    error: /It has read 3 records/,
  },
};

/** For each value that a profile may list in `copesWithout`: a use that gets it, and the change that removes it. */
export const MISSING_VALUES: Readonly<Record<string, readonly [useName: string, change: string]>> = {
  "OffsetFetch.partitions": ["read-in-group", "OffsetFetch.groups.topics = empty"],
  "FindCoordinator.key": ["read-in-group", "FindCoordinator.coordinators.key = empty"],
  "Produce.partitionResponses": ["write", "Produce.responses = empty"],
  "ListOffsets.offset": ["read-in-group", "ListOffsets.topics.partitions.offset = -1"],
  "InitProducerId.producerId": ["idempotent-write", "InitProducerId.producerId = -1"],
  "AddPartitionsToTxn.resultsByPartition": ["transaction", "AddPartitionsToTxn.resultsByTopicV3AndBelow = empty"],
  "CreateTopics.topics": ["topics", "CreateTopics.topics = empty"],
  "JoinGroup.metadata": ["read-in-group", "JoinGroup.members.metadata = empty"],
};
