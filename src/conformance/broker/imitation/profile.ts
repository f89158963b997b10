import type { CompressionType } from "../../../core/compression/index.ts";
import type { ApiName } from "../../../core/messages/index.ts";
import type { NewBatch } from "../../../core/records/index.ts";
import type { Body } from "../model/check.ts";

/** The bytes of a subscription or an assignment, apart from its topic and partitions. */
export interface MemberBytes {
  version: number;
  /** The fields after the topic and its partitions, as hex. */
  end: string;
}

/** How one release of a client library talks to a broker. The scripts of the uses are the same for all clients. */
export interface WireProfile {
  /** Its part of a check's ID. */
  id: string;
  name: string;
  release: string;
  /** kwire replaces `{group}` with a consumer's group and its number. */
  clientIds: { usual: string; consumer?: string };
  /** The lowest and the highest version of each API that it sends. */
  versions: Readonly<Partial<Record<ApiName, readonly [lowest: number, highest: number]>>>;
  /** The fields that have the same value in all its requests. */
  values: Readonly<Partial<Record<ApiName, Body>>>;
  /** The timeout in InitProducerId, without and with a transactional ID. */
  transactionTimeoutsMs: { idempotent: number; transactional: number };
  /** The header of a batch without a producer ID. */
  batch: Pick<NewBatch, "partitionLeaderEpoch" | "producerEpoch" | "baseSequence">;
  /** Its default compression, if it has one. */
  compression?: CompressionType;
  assignors: Readonly<Record<string, MemberBytes>>;
  assignment: MemberBytes;
  committedMetadata: "empty" | "null" | "member ID";
  /** What its admin client sends in ListOffsets, unlike its consumer. */
  adminLookup: { isolationLevel?: number; timeoutMs?: number; currentLeaderEpoch?: number };
  /** Which Metadata requests allow the broker to create a topic. A `list` names no topic. */
  autoCreates: readonly ("producer" | "consumer" | "list")[];
  /** What it gives as the reason in LeaveGroup. */
  leaveReason?: string;
  habits: readonly ClientHabit[];
  stopsAt: readonly StoppingResponse[];
  /** The values that other clients need, but that it finishes without, as `Api.field`. They make a use unclear. */
  copesWithout: readonly string[];
  /** The coordinators that it looks up in Metadata, whatever address FindCoordinator has. */
  coordinatorsById: Readonly<Partial<Record<"group" | "transaction", "always" | "if listed">>>;
  /** The error codes that it doesn't act on, or not always, by their paths. They make a use unclear. */
  ignoredErrors: readonly string[];
}

/** A response that stops only some clients. For each client that lists one, a test shows the real library failing. */
export type StoppingResponse =
  /** Kafka's own decoder refuses it. */
  | "undecodable"
  /** It refuses a version of ApiVersions, and is too short to be read as v0. */
  | "refusalNotInV0"
  /** ApiVersions throttles the connection for longer than the client keeps an idle one. */
  | "endlessThrottle"
  /** Metadata names a controller that isn't among its brokers. */
  | "unknownController"
  /** CreateTopics describes the new topic, but its `configs` are null. */
  | "nullConfigs"
  /** A setting has the source 0, which Kafka calls UNKNOWN. */
  | "unknownConfigSource"
  /** SyncGroup succeeds with an assignment of no bytes. */
  | "emptyAssignment"
  /** The response to LeaveGroup doesn't decode, so closing the consumer throws. */
  | "undecodableLeave"
  /** A fetched batch doesn't match its CRC, or doesn't decode. */
  | "brokenBatch"
  /** Fetch names a preferred read replica, and the client drops the records of that response. */
  | "readReplica"
  /** Fetch names a preferred read replica that Metadata doesn't list, so the client never fetches again. */
  | "unknownReadReplica";

/** What only some clients do. */
export type ClientHabit =
  /** Only its first connection starts with ApiVersions. */
  | "asksVersionsOnce"
  /** If ApiVersions is refused, it tries the next lower version, and not the one that the response names. */
  | "stepsDownVersions"
  /** If ApiVersions resets the connection, it tries v0. */
  | "stepsDownAfterReset"
  /** It sends its highest version that isn't above the broker's, even if the broker's lowest is higher. */
  | "ignoresLowestVersion"
  /** Its producers and consumers name the cluster and the node in ApiVersions (KIP-1242). */
  | "namesNode"
  /** Its admin client names them too. */
  | "adminNamesNode"
  /** It reads any response to ApiVersions in the request's version, and in v0 if that fails. */
  | "fallsBackToV0"
  /** It asks for all topics, where others ask for none. */
  | "listsAllTopics"
  /** An idempotent or transactional producer first gets a producer ID from the controller. */
  | "initsAtController"
  /** It leaves out AddPartitionsToTxn if the cluster has `transaction.version` 2 (KIP-890). */
  | "usesTransactionV2"
  /** It accepts a response to ApiVersions that ends before `throttleTimeMs`. */
  | "acceptsShortVersions"
  /** In some APIs, it doesn't read the tagged fields at the end of a response. */
  | "skipsLastTags"
  /** Without InitProducerId, its default producer writes without idempotence. */
  | "dropsIdempotence"
  /** Its admin client resets offsets with a consumer that joins the group. */
  | "resetsAsMember"
  /** It refuses to send a version that lacks what the application asks for. Others send it anyway. */
  | "refusesOldVersions"
  /** It throws if a lookup by time returns an offset without a timestamp. */
  | "needsFoundTimestamp"
  /** It only sends a transaction's offsets when it commits. */
  | "abortsWithoutOffsets"
  | "usesFetchSessions"
  | "sendsLeaderEpochs"
  /** OffsetFetch has its member ID and generation. */
  | "namesMemberInOffsetFetch"
  /** It only writes record batches if the broker has Fetch v4 or later too. */
  | "needsFetchForBatches"
  /** It takes the highest version of Produce, even if the topic has no ID. */
  | "assumesTopicIds"
  /** It joins no group on a broker without LeaveGroup. Any version will do, even one that it can't send. */
  | "needsLeaveGroup";
