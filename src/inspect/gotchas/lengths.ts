import { field, message, messageBytes, written } from "./examples.ts";
import type { GotchaEntry } from "./gotcha.ts";
import { hasLength, hasNullable, isNullableStruct, isPage } from "./shown.ts";

const EMPTY_LIST_RETURNS = {
  nothing: [
    "OffsetFetch topics",
    "DescribeLogDirs topics",
    "ListPartitionReassignments topics",
    "DescribeShareGroupOffsets topics",
    "ElectLeaders partitions",
    "DescribeDelegationToken owners",
  ],
  everything: [
    "DescribeUserScramCredentials users",
    "DescribeConfigs configuration keys",
    "DescribeTopicPartitions topics",
    "ListGroups filters",
    "ListTransactions filters",
    "ListConfigResources filters",
  ],
};

/** Requests with a list that can be null to select everything, and the first version in which it can. */
const NULL_ASKS_FOR_ALL: Readonly<Record<string, number>> = {
  OffsetFetch: 2,
  DescribeLogDirs: 0,
  DescribeDelegationToken: 0,
  ElectLeaders: 0,
  ListPartitionReassignments: 0,
  DescribeUserScramCredentials: 0,
  DescribeConfigs: 0,
  DescribeShareGroupOffsets: 0,
};

const HEARTBEATS = ["ConsumerGroupHeartbeat", "ShareGroupHeartbeat", "StreamsGroupHeartbeat"];

/** Fields with a subscription or an assignment in their bytes, and the messages for these two. */
const CONSUMER_PROTOCOL = /^(?:JoinGroup|SyncGroup|DescribeGroups|ConsumerProtocol(?:Subscription|Assignment))$/;

/** Gotchas about lengths and null. */
export const LENGTH_GOTCHAS: readonly GotchaEntry[] = [
  {
    id: "metadata-topics",
    title: "An empty topic list means all topics only in v0",
    text: "In Metadata v0, an empty array returns all topics. From v1, null returns all topics and an empty array returns none. If you move to a newer version and keep the empty array, you get the brokers but no topics.",
    rule: "types/compact-array/",
    pages: ["Metadata/v0", "Metadata/v1", "Metadata/v9"],
    reach: "page",
    applies: (shown) => isPage(shown, "Metadata"),
    examples: () => [
      field("v0, empty: all topics", "MetadataRequest", 0, { topics: [] }),
      field("v1, null: all topics", "MetadataRequest", 1, { topics: null }),
      field("v1, empty: no topics", "MetadataRequest", 1, { topics: [] }),
      field("v9, null: all topics", "MetadataRequest", 9, { topics: null }),
      field("v9, empty: no topics", "MetadataRequest", 9, { topics: [] }),
    ],
  },
  {
    id: "null-asks-for-all",
    title: "Null asks for everything, and sometimes an empty list does too",
    text: "In a list that selects what to return, null asks for everything. An empty list returns nothing in some APIs, such as OffsetFetch, and everything in others, such as DescribeConfigs. Check the field before you send an empty list.",
    rule: "types/array/",
    pages: ["OffsetFetch/v2", "DescribeLogDirs/v4", "ElectLeaders/v2"],
    reach: "page",
    applies: ({ name, version }) => version >= (NULL_ASKS_FOR_ALL[name] ?? Number.MAX_VALUE),
    examples: () => [
      field("OffsetFetch v2, null: all topics", "OffsetFetchRequest", 2, { topics: null }),
      field("OffsetFetch v2, empty: no topics", "OffsetFetchRequest", 2, { topics: [] }),
      field("OffsetFetch v6, null: all topics", "OffsetFetchRequest", 6, { topics: null }),
      field("OffsetFetch v6, empty: no topics", "OffsetFetchRequest", 6, { topics: [] }),
      ...Object.entries(EMPTY_LIST_RETURNS).flatMap(([code, fields]) =>
        fields.map((name) => ({ what: `${name}: an empty list returns`, code })),
      ),
    ],
  },
  {
    id: "null-is-unchanged",
    title: "In the newer group heartbeats, null means unchanged",
    text: "In a ConsumerGroupHeartbeat, ShareGroupHeartbeat or StreamsGroupHeartbeat request, a null field hasn't changed since your last heartbeat. An empty array means that you have none. In the response, a null assignment means that the broker didn't send one, so keep yours. An empty assignment means that you have nothing assigned.",
    rule: "types/compact-array/",
    pages: ["ConsumerGroupHeartbeat/v1", "ShareGroupHeartbeat/v1"],
    reach: "page",
    applies: ({ name }) => HEARTBEATS.includes(name),
    examples: () => [
      field("Unchanged", "ConsumerGroupHeartbeatRequest", 0, { topicPartitions: null }),
      field("No partitions left", "ConsumerGroupHeartbeatRequest", 0, { topicPartitions: [] }),
    ],
  },
  {
    id: "null-cancels",
    title: "Null replicas cancel a reassignment",
    text: "In AlterPartitionReassignments, `Replicas` lists the brokers that the partition should move to. Send null to cancel the reassignment in progress. An empty list returns INVALID_REPLICA_ASSIGNMENT instead.",
    rule: "types/compact-array/",
    pages: ["AlterPartitionReassignments/v0", "AlterPartitionReassignments/v1"],
    reach: "page",
    applies: (shown) => isPage(shown, "AlterPartitionReassignments"),
  },
  {
    id: "empty-bytes",
    title: "AuthBytes can be empty, but not null",
    text: "If your SASL mechanism has nothing to send, send `AuthBytes` with a length of 0. Kafka's code rejects null with “non-nullable field authBytes was serialized as null”.",
    rule: "types/bytes/",
    pages: ["SaslAuthenticate/v0", "SaslAuthenticate/v2"],
    reach: "page",
    applies: (shown) => isPage(shown, "SaslAuthenticate"),
    examples: () => [
      field("v0, empty", "SaslAuthenticateRequest", 0, { authBytes: new Uint8Array(0) }),
      field("v2, empty", "SaslAuthenticateRequest", 2, { authBytes: new Uint8Array(0) }),
    ],
  },
  {
    id: "embedded-version",
    title: "Subscriptions and assignments start with their own version",
    text: "For consumers, `Metadata` in JoinGroup and `Assignment` in SyncGroup contain another message. They start with an int16 version, followed by a ConsumerProtocolSubscription or ConsumerProtocolAssignment of that version. These messages are never flexible, even in a flexible request: they have int16 and int32 lengths and no tag counts.",
    rule: "ConsumerProtocolSubscription/",
    pages: ["JoinGroup/v9", "SyncGroup/v5", "ConsumerProtocolSubscription/v1"],
    reach: "page",
    applies: ({ name }) => CONSUMER_PROTOCOL.test(name),
    examples: () => {
      const subscription = messageBytes("ConsumerProtocolSubscription", 1, { topics: ["t"], userData: null });
      return [
        written('Subscription to "t": version 1, the topics, no user data, no partitions', (writer) => {
          writer.int16(1);
          writer.raw(subscription);
        }),
      ];
    },
  },
  {
    id: "nullable-struct",
    title: "A nullable struct has an extra byte before it",
    text: "The byte is an int8: `ff` (-1) if the struct is null, `01` if it follows. It isn't a compact length or an int16. Inside a tagged field it is a uvarint instead, `00` or `01`. Only ClassicMemberMetadata in ConsumerGroupMemberMetadataValue uses that form.",
    rule: "types/nullable-struct/",
    pages: ["DescribeTopicPartitions/v0", "ConsumerGroupHeartbeat/v1", "ConsumerGroupMemberMetadataValue/v0"],
    reach: "feature",
    applies: ({ types }) => types.some(isNullableStruct),
    examples: () => [
      field("DescribeTopicPartitions v0, Cursor null", "DescribeTopicPartitionsRequest", 0, { cursor: null }),
      field("The same, Cursor with topic t and partition 7", "DescribeTopicPartitionsRequest", 0, {
        cursor: { topicName: "t", partitionIndex: 7 },
      }),
      message(
        "ConsumerGroupMemberMetadataValue v0, ClassicMemberMetadata null: the last four bytes",
        "ConsumerGroupMemberMetadataValue",
        0,
        {
          classicMemberMetadata: null,
        },
      ),
    ],
  },
  {
    id: "bytes-int32",
    title: "BYTES have a 4-byte length, a STRING has a 2-byte length",
    text: "Before flexible versions, bytes, records and arrays start with an int32 length, and strings with an int16. If you read only an int16 for bytes, you get length 0, unless there are more than 65535 of them. Everything after that is wrong.",
    rule: "types/bytes/",
    pages: ["SaslAuthenticate/v0", "JoinGroup/v5", "SyncGroup/v3"],
    reach: "feature",
    applies: ({ types }) => types.some((type) => type.kind === "bytes" && type.length === "int32"),
    examples: () => [
      field("BYTES 66 6f 6f", "SaslAuthenticateRequest", 0, { authBytes: Uint8Array.of(0x66, 0x6f, 0x6f) }),
      field('STRING "foo"', "SaslHandshakeRequest", 0, { mechanism: "foo" }),
    ],
  },
  {
    id: "compact-length",
    title: "A compact length is the count plus one",
    text: "In flexible versions, strings, bytes, records and arrays start with a uvarint: their count plus one, because 0 means null. One element is `02`, none is `01`. If you write the plain count, an empty array becomes null and every other array loses its last element.",
    rule: "types/compact-array/",
    pages: ["Vote/v2", "ApiVersions/v3"],
    reach: "encoding",
    applies: (shown) => hasLength(shown, "uvarint"),
    examples: () => [
      field('Array of one string, "t"', "DeleteGroupsRequest", 2, { groupsNames: ["t"] }),
      field("Empty array", "DeleteGroupsRequest", 2, { groupsNames: [] }),
      field('String "foo"', "FindCoordinatorRequest", 3, { key: "foo" }),
      field("Empty string", "FindCoordinatorRequest", 3, { key: "" }),
    ],
  },
  {
    id: "null-is-minus-one",
    title: "Before flexible versions, null is a length of -1",
    text: "Null is `ff ff` for a string and `ff ff ff ff` for bytes, records and arrays. It is allowed only where the schema says that the field is nullable. Read the length as a signed number, or you get 65535 or 4294967295.",
    rule: "types/nullable-string/",
    pages: ["Metadata/v1", "Produce/v3"],
    reach: "feature",
    applies: ({ types }) => types.some((type) => "nullable" in type && type.nullable && type.length !== "uvarint"),
    examples: () => [
      field("TransactionalId null", "ProduceRequest", 3, { transactionalId: null }),
      field("Topics null", "MetadataRequest", 1, { topics: null }),
    ],
  },
  {
    id: "null-empty-absent",
    title: "Null, empty and absent are three different things",
    text: "Null and empty are different values with different bytes, and each field decides what null means. An absent tagged field has its default value, whatever that is. If you mix them up, the request means something else.",
    rule: "types/#null",
    pages: ["Produce/v9", "Metadata/v9"],
    reach: "encoding",
    applies: hasNullable,
    examples: () => [
      field("String, null", "ProduceRequest", 3, { transactionalId: null }),
      field("String, empty", "ProduceRequest", 3, { transactionalId: "" }),
      field("Array, null", "MetadataRequest", 1, { topics: null }),
      field("Array, empty", "MetadataRequest", 1, { topics: [] }),
      field("Compact string, null", "ProduceRequest", 9, { transactionalId: null }),
      field("Compact string, empty", "ProduceRequest", 9, { transactionalId: "" }),
      field("Compact array, null", "MetadataRequest", 9, { topics: null }),
      field("Compact array, empty", "MetadataRequest", 9, { topics: [] }),
    ],
  },
];
