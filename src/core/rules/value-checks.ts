import { COMPRESSION_TYPES } from "../compression/index.ts";
import { BATCH, RECORD, readAttributes, TRUNCATED_BATCH } from "../records/index.ts";
import { type FormatPart, keyOf, type Node, type NodeValue } from "../trace/index.ts";
import { ZERO_UUID } from "../wire/index.ts";
import { type AcknowledgementBatch, SHARE_CHECKS, type ShareRequestValues } from "./share-checks.ts";

/** Tests a rule on one message, without knowing the cluster's state. The rule says in which APIs and versions. */
export interface ValueCheck {
  rule: string;
  direction: "request" | "response";
  /** The key of a schema's field, or a part of a record batch. */
  field: string | FormatPart;
  /** The rule doesn't forbid the value, but readers often get it wrong. */
  isLegal?: true;
  /** Returns what stands out about the field (`is null`), or false if nothing does. */
  describe(node: Node, above: readonly Node[], version: number): string | false;
}

const MAGIC = 2;
const SOFTWARE_NAME = /^[a-z\d](?:[a-z\d.-]*[a-z\d])?$/i;
/** Matches a name that Kafka allows for a topic. */
export const TOPIC_NAME: RegExp = /^(?!\.\.?$)[\w.-]{1,249}$/;
/** The first version of ListOffsets with each special timestamp. */
export const TIMESTAMP_VERSIONS: Readonly<Record<string, number>> = {
  "-1": 1,
  "-2": 1,
  "-3": 7,
  "-4": 8,
  "-5": 9,
  "-6": 11,
};
/** An int16 version and an int32 epoch. */
const MARKER_VALUE_SIZE = 6;

const IN_REQUESTS: readonly Omit<ValueCheck, "direction">[] = [
  { rule: "topic-ids", field: "topicId", describe: describeZeroTopicId },
  { rule: "metadata-by-name", field: "topicId", describe: ({ value }) => value !== ZERO_UUID && "isn't zero" },
  { rule: "metadata-by-name", field: "name", describe: ({ value }) => value === null && "is null" },
  { rule: "special-timestamps", field: "timestamp", describe: describeSpecialTimestamp },
  { rule: "client-software", field: "clientSoftwareName", describe: (node) => describeName(node, SOFTWARE_NAME) },
  { rule: "client-software", field: "clientSoftwareVersion", describe: (node) => describeName(node, SOFTWARE_NAME) },
  {
    rule: "topic-name",
    field: "name",
    describe: (node, above) => isElementOf("topics", above) && describeName(node, TOPIC_NAME),
  },
  { rule: "valid-acks", field: "acks", describe: ({ value }) => Math.abs(Number(value)) > 1 && `is ${value}` },
  { rule: "records-required", field: "records", describe: ({ value }) => value === null && "is null" },
  { rule: "one-batch", field: "records", describe: describeProducedBatches },
  { rule: "batch-offsets", field: BATCH.baseOffset, describe: ({ value }) => value !== 0n && `is ${value}` },
  { rule: "batch-offsets", field: BATCH.recordsCount, describe: describeRecordCount },
  {
    rule: "offset-deltas",
    field: RECORD.offsetDelta,
    describe: ({ value }, above) => value !== above.at(-1)!.index && `is ${value}`,
  },
  {
    rule: "no-control-batch",
    field: BATCH.attributes,
    describe: ({ value }) => readAttributes(Number(value), MAGIC).control && "marks a control batch",
  },
  {
    rule: "zstd-version",
    field: BATCH.attributes,
    describe: ({ value }) =>
      COMPRESSION_TYPES[readAttributes(Number(value), MAGIC).compressionId] === "zstd" && "names zstd",
  },
  {
    rule: "transactional-id",
    field: BATCH.attributes,
    describe: ({ value }, above) =>
      readAttributes(Number(value), MAGIC).transactional &&
      findValue("transactionalId", above) === null &&
      "marks a transactional batch, but the transactional ID is null",
  },
  { rule: "client-member-id", field: "memberId", describe: ({ value }) => value === "" && "is empty" },
  { rule: "join-by-heartbeat", field: "memberEpoch", describe: describeIncompleteJoin },
  { rule: "share-member-id-from-client", field: "memberId", describe: ({ value }) => value === "" && "is empty" },
  {
    rule: "share-join-with-topics",
    field: "memberEpoch",
    describe: ({ value }, above) =>
      value === 0 && !findValue("subscribedTopicNames", above) && "is 0, but the subscription has no topic",
  },
  ...SHARE_CHECKS.map(({ rule, field, describe }) => ({
    rule,
    field,
    describe: (node: Node, above: readonly Node[]) =>
      node.index < 0 && describe(readShareRequest(above), readAcknowledgements(node)),
  })),
  { rule: "null-cancels", field: "replicas", describe: ({ value }) => value === 0 && "is empty" },
  { rule: "vote-epoch-after-log", field: "lastOffsetEpoch", describe: describeLastOffsetEpoch },
  { rule: "quorum-one-partition", field: "topics", describe: ({ value }) => value !== 1 && `has ${value} topics` },
  {
    rule: "quorum-one-partition",
    field: "partitions",
    describe: ({ value }) => value !== 1 && `has ${value} partitions`,
  },
  { rule: "quorum-one-partition", field: "partitionIndex", describe: ({ value }) => value !== 0 && `is ${value}` },
  {
    rule: "quorum-one-partition",
    field: "topicName",
    describe: ({ value }) => value !== "__cluster_metadata" && "isn't the metadata log's topic",
  },
];

const IN_RESPONSES: readonly Omit<ValueCheck, "direction">[] = [
  { rule: "records-not-null", field: "records", describe: ({ value }) => value === null && "is null" },
  { rule: "marker-value", field: RECORD.value, describe: describeMarkerValue },
  {
    rule: "partial-batch",
    field: "records",
    isLegal: true,
    describe: ({ children }) => children.at(-1)?.of === TRUNCATED_BATCH && "ends in the middle of a batch",
  },
  { rule: "empty-batch", field: BATCH.recordsCount, isLegal: true, describe: ({ value }) => value === 0 && "is 0" },
];

/** The checks that `explain` and the workbench make. */
export const VALUE_CHECKS: readonly ValueCheck[] = [
  ...IN_REQUESTS.map((check): ValueCheck => ({ ...check, direction: "request" })),
  ...IN_RESPONSES.map((check): ValueCheck => ({ ...check, direction: "response" })),
];

/** Returns the value of the closest field with this key, in the structs around a node. */
export function findValue(key: string, above: readonly Node[]): NodeValue | undefined {
  for (const around of above.toReversed()) {
    // A list can be long. Its last child may be a truncated batch, which has no index.
    const isList = around.children.slice(-2).some(({ index }) => index >= 0);
    const field = isList ? undefined : around.children.find((child) => keyOf(child) === key);
    if (field) return field.value;
  }
  return undefined;
}

function isElementOf(arrayKey: string, above: readonly Node[]): boolean {
  return above.length > 1 && keyOf(above.at(-2)!) === arrayKey;
}

/** Kafka ignores a forgotten topic that it doesn't know. */
function describeZeroTopicId({ value }: Node, above: readonly Node[]): string | false {
  return value === ZERO_UUID && !isElementOf("forgottenTopicsData", above) && "is zero";
}

function describeSpecialTimestamp({ value }: Node, _above: readonly Node[], version: number): string | false {
  const firstVersion = TIMESTAMP_VERSIONS[String(value)];
  if (firstVersion === undefined) return Number(value) < 0 && `is ${value}`;
  return version < firstVersion && `is ${value}, which needs v${firstVersion}`;
}

function describeName({ value }: Node, pattern: RegExp): string | false {
  return !pattern.test(String(value)) && (value === "" ? "is empty" : "isn't valid");
}

function describeProducedBatches({ value, children }: Node): string | false {
  if (!(value instanceof Uint8Array)) return false;
  if (value.length === 0) return "is empty";
  const batches = children.filter(({ of }) => of.kind === "record-batch");
  if (batches.length > 1) return "has more than one batch";
  if (batches.length === 0) return children.at(-1)?.of === TRUNCATED_BATCH && "has no complete batch";
  return value[BATCH.magic.at] !== MAGIC && `has magic ${value[BATCH.magic.at]}`;
}

function describeRecordCount({ value }: Node, above: readonly Node[]): string | false {
  const lastOffsetDelta = Number(findValue("lastOffsetDelta", above));
  if (value === 0) return "is 0";
  return value !== lastOffsetDelta + 1 && `is ${value}, but the last offset delta is ${lastOffsetDelta}`;
}

function describeIncompleteJoin({ value }: Node, above: readonly Node[]): string | false {
  if (value !== 0) return false;
  if (findValue("rebalanceTimeoutMs", above) === -1) return "is 0, but the rebalance timeout is -1";
  if (findValue("topicPartitions", above) !== 0) return "is 0, but the partitions aren't an empty list";
  const subscription = findValue("subscribedTopicNames", above) ?? findValue("subscribedTopicRegex", above) ?? null;
  return subscription === null && "is 0, but the subscription is null";
}

function readShareRequest(above: readonly Node[]): ShareRequestValues {
  const body = above.find(({ children }) => children.some((child) => keyOf(child) === "shareSessionEpoch"))!;
  return Object.fromEntries(body.children.map((field) => [keyOf(field), field.value]));
}

function readAcknowledgements(list: Node): AcknowledgementBatch[] {
  const elementsOf = ({ children }: Node): Node[] => children.filter(({ index }) => index >= 0);
  return elementsOf(list).map((batch) => ({
    firstOffset: findValue("firstOffset", [batch]) as bigint,
    lastOffset: findValue("lastOffset", [batch]) as bigint,
    acknowledgeTypes: batch.children.flatMap(elementsOf).map(({ value }) => Number(value)),
  }));
}

function describeLastOffsetEpoch({ value }: Node, above: readonly Node[]): string | false {
  const replicaEpoch = Number(findValue("replicaEpoch", above));
  const highestAllowed = findValue("preVote", above) ? replicaEpoch : replicaEpoch - 1;
  return Number(value) > highestAllowed && `is ${value}, and the replica's epoch is ${replicaEpoch}`;
}

function describeMarkerValue({ value }: Node, above: readonly Node[]): string | false {
  const size = value instanceof Uint8Array ? value.length : 0;
  if (value === undefined || size >= MARKER_VALUE_SIZE) return false;
  const key = above.at(-1)!.children.find(({ of }) => of === RECORD.key);
  const isMarker = key?.children.some(({ notes }) => notes?.symbol === "COMMIT" || notes?.symbol === "ABORT") ?? false;
  return isMarker && `has ${size} of a marker's ${MARKER_VALUE_SIZE} bytes`;
}
