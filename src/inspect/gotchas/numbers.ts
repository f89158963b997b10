import { formatUuid, formatUuidHex, parseUuid } from "../../core/wire/index.ts";
import { field, written } from "./examples.ts";
import type { GotchaEntry } from "./gotcha.ts";
import { hasBatches, hasKind } from "./shown.ts";

const UUID = "ASNFZ4mrze8BI0VniavN7w";

/** The first version of each API that identifies topics only by ID. */
const TOPIC_IDS: Readonly<Record<string, number>> = {
  Fetch: 13,
  Produce: 13,
  OffsetCommit: 10,
  OffsetFetch: 10,
  TxnOffsetCommit: 6,
};

/** Gotchas about numbers, flags and IDs. */
export const NUMBER_GOTCHAS: readonly GotchaEntry[] = [
  {
    id: "topic-ids",
    title: "Newer versions identify topics by ID, not by name",
    text: "Produce and Fetch from v13, OffsetCommit and OffsetFetch from v10, and TxnOffsetCommit from v6 identify a topic only by its UUID. Metadata responses have both the name and the ID from v10. A tool that reads traffic needs such a response to find the name that belongs to an ID.",
    rule: "types/uuid/",
    pages: ["Fetch/v13", "Produce/v13", "OffsetCommit/v10"],
    reach: "page",
    applies: ({ name, version }) => version >= (TOPIC_IDS[name] ?? Number.MAX_VALUE),
  },
  {
    id: "uuid-forms",
    title: "One UUID can be written in two ways",
    text: "On the wire, a UUID is 16 plain bytes. Kafka prints it as base64url without padding, in 22 characters; other tools print hex with hyphens. Compare the bytes, not the text. All zeros means no ID.",
    rule: "types/uuid/",
    pages: ["Metadata/v12", "CreateTopics/v7", "TopicRecord/v0"],
    reach: "feature",
    applies: (shown) => hasKind(shown, "uuid"),
    examples: () => {
      const bytes = parseUuid(UUID)!;
      return [
        written("The bytes", (writer) => writer.raw(bytes)),
        { what: "As Kafka prints it", code: formatUuid(bytes) },
        { what: "As hex", code: formatUuidHex(bytes) },
      ];
    },
  },
  {
    id: "zigzag",
    title: "Records use zigzag varints, everything else uses unsigned ones",
    text: "Compact lengths, tags and the sizes of tagged fields are unsigned varints. Every varint inside a record is zigzag encoded: 1 is `02` and -1 is `01`. The bytes don't tell you which one you have, because `02` is 2 or 1. A zigzag varint needs two bytes from 64, an unsigned one from 128.",
    rule: "types/varint/",
    pages: ["Produce/v9", "Fetch/v12"],
    reach: "feature",
    applies: hasBatches,
    examples: () => [
      written("1 as an unsigned varint", (writer) => writer.unsignedVarint(1)),
      written("1 as a zigzag varint", (writer) => writer.varint(1)),
      written("-1 as a zigzag varint", (writer) => writer.varint(-1)),
      written("100 as an unsigned varint", (writer) => writer.unsignedVarint(100)),
      written("100 as a zigzag varint", (writer) => writer.varint(100)),
    ],
  },
  {
    id: "bool",
    title: "Every byte except 0 is true",
    text: "Kafka writes true as `01`, but reads every byte except `00` as true. If you compare with `01`, you can get false where a broker gets true.",
    rule: "types/bool/",
    pages: ["Metadata/v4", "Vote/v2"],
    reach: "every",
    applies: (shown) => hasKind(shown, "bool"),
    examples: () => [
      field("True", "MetadataRequest", 4, { allowAutoTopicCreation: true }),
      field("False", "MetadataRequest", 4, { allowAutoTopicCreation: false }),
    ],
  },
  {
    id: "int64-json",
    title: "An int64 doesn't fit in a JSON number",
    text: "Most JSON parsers round numbers above 2^53, but Kafka's JSON writes an int64 as a number anyway. 9223372036854775807 becomes 9223372036854775808. Use a parser that keeps all digits.",
    rule: "types/int64/",
    pages: ["Fetch/v18", "ListOffsets/v9"],
    reach: "every",
    applies: (shown) => hasKind(shown, "int64"),
    examples: () => [
      written("9007199254740993, which is 2^53 + 1", (writer) => writer.int64(2n ** 53n + 1n)),
      { what: "The same number, as most JSON parsers read it", code: String(Number(2n ** 53n + 1n)) },
    ],
  },
];
