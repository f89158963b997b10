import { message } from "./examples.ts";
import type { GotchaEntry } from "./gotcha.ts";
import { hasTags, isPage } from "./shown.ts";

/** Messages with a tagged field whose default is JSON null. */
const JSON_NULL_DEFAULTS = [
  "ConsumerGroupCurrentMemberAssignmentValue",
  "ConsumerGroupMemberMetadataValue",
  "StreamsGroupCurrentMemberAssignmentValue",
  "StreamsGroupMetadataValue",
];

const NODE = { nodeId: 1, host: "h", port: 9092, rack: null };

/** Gotchas about tagged fields and their count. */
export const TAG_GOTCHAS: readonly GotchaEntry[] = [
  {
    id: "fields-without-versions",
    title: "Five fields have taggedVersions but no versions",
    text: "They are `LastAssignmentConfigs` in StreamsGroupMetadataValue and four fields in TransactionLogValue. For these fields, `taggedVersions` counts as `versions` too. If your code generator takes a missing `versions` to mean no version, it loses them.",
    rule: "types/tagged-fields/",
    pages: ["TransactionLogValue/v1", "StreamsGroupMetadataValue/v0"],
    reach: "page",
    applies: (shown) => isPage(shown, "StreamsGroupMetadataValue") || isPage(shown, "TransactionLogValue", 1),
  },
  {
    id: "json-null-default",
    title: 'Only the string "null" makes null the default',
    text: 'In a schema, `"default": null` gives a field an empty array or struct as its default. Only `"default": "null"` makes the default null. So if such a tagged field is null, you must write it, because null isn\'t its default: the tag, a size of 1, and `00`.',
    rule: "types/tagged-nullable-struct/",
    pages: ["ConsumerGroupMemberMetadataValue/v0", "StreamsGroupMetadataValue/v0"],
    reach: "page",
    applies: ({ name }) => JSON_NULL_DEFAULTS.includes(name),
    examples: () => [
      message(
        "StreamsGroupMetadataValue v0, LastAssignmentConfigs null: the last four bytes are the tag count, the tag, the size and null",
        "StreamsGroupMetadataValue",
        0,
        { lastAssignmentConfigs: null },
      ),
    ],
  },
  {
    id: "tagged-array",
    title: "A tagged array is one field, not one per element",
    text: "`NodeEndpoints`, for example, is a compact array of structs in a single tagged field. Write the tag, the size, the count plus one, then each struct with its own tag count. The array's count has nothing to do with the number of tagged fields.",
    rule: "types/tagged-fields/",
    pages: ["Fetch/v16", "Produce/v10", "Vote/v2"],
    reach: "feature",
    applies: ({ fields }) => fields.some(({ tag, type }) => tag !== undefined && type.kind === "array"),
    examples: () => [
      message(
        "Fetch response v16 without topics, with one endpoint: node 1, host h, port 9092, no rack",
        "FetchResponse",
        16,
        {
          nodeEndpoints: [NODE],
        },
      ),
    ],
  },
  {
    id: "tagged-default",
    title: "A tagged field with its default value isn't written",
    text: "If a tagged field is absent, it has its default value. The default isn't always zero or empty, so look it up in the schema. Kafka accepts a default value that you write anyway, but never writes one itself.",
    rule: "types/tagged-fields/",
    pages: ["ApiVersions/v3", "Fetch/v15"],
    reach: "feature",
    applies: hasTags,
    examples: () => [
      message("ApiVersions response v3, FinalizedFeaturesEpoch -1, its default", "ApiVersionsResponse", 3, {
        finalizedFeaturesEpoch: -1n,
      }),
      message("The same, FinalizedFeaturesEpoch 0", "ApiVersionsResponse", 3, { finalizedFeaturesEpoch: 0n }),
    ],
  },
  {
    id: "tag-order",
    title: "Tagged fields come last in their struct, in order of their tags",
    text: "It doesn't matter where the schema lists them. Each one is a uvarint tag, a uvarint size and the content; the size counts only the content. If you don't know a tag, use the size to skip the field, or keep it. Kafka's code doesn't write unknown tags that aren't in ascending order.",
    rule: "types/tagged-fields/",
    pages: ["Fetch/v14", "ApiVersions/v3"],
    reach: "feature",
    applies: hasTags,
    examples: () => [
      message(
        "Fetch response v14, one topic with one partition: tag 1, CurrentLeader 1 at epoch 2, comes after all other fields",
        "FetchResponse",
        14,
        {
          responses: [
            { topicId: "AAAAAAAAAAAAAAAAAAAAAQ", partitions: [{ currentLeader: { leaderId: 1, leaderEpoch: 2 } }] },
          ],
        },
      ),
    ],
  },
  {
    id: "tag-leniency",
    title: "Kafka doesn't check the order or size of tags it knows",
    text: "It accepts them in any order and reads the whole field, whatever the size says. If a tag occurs twice, the last one counts. Other implementations can be stricter, so write each tag once, in order and with the right size.",
    rule: "types/tagged-fields/",
    pages: ["Fetch/v14", "ApiVersions/v3"],
    reach: "every",
    applies: hasTags,
  },
  {
    id: "tag-count",
    title: "Every struct in a flexible version ends with a tag count",
    text: "It is a uvarint, which is `00` if there are no tagged fields. You find one after the header, after each struct in an array and after the body. It is there even if the version defines no tagged fields. If you don't skip it, you read everything after it one byte too early.",
    rule: "types/tagged-fields/",
    pages: ["Vote/v2", "Heartbeat/v4"],
    reach: "encoding",
    applies: ({ flexible }) => flexible,
    examples: () => [
      message("Heartbeat response v3, the body", "HeartbeatResponse", 3, {}),
      message("Heartbeat response v4, the body", "HeartbeatResponse", 4, {}),
    ],
  },
];
