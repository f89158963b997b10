import { formatUuid, formatUuidHex, parseUuid, Writer } from "../../../../src/core/wire/index.ts";
import { exercise } from "../exercise/exercise.ts";
import { beside, type Cell, type Chip, chapter, code, type Guide, python, table, talk } from "../guide.ts";
import { changed, request, response, withOwnLength } from "../message.ts";
import { topicId } from "../orders.ts";

const header = { correlationId: 7, clientId: "my-app" };
const body = { topics: [{ name: "orders" }], allowAutoTopicCreation: false };
const before = request("Metadata", 8, header, body);
const flexible = request("Metadata", 9, header, body);
const versions = response("ApiVersions", 4, 7, {
  apiKeys: [{ apiKey: 18, minVersion: 0, maxVersion: 4 }],
  finalizedFeaturesEpoch: 5n,
});
const unknown = request(
  "DescribeTopicPartitions",
  0,
  { correlationId: 8, clientId: "my-app" },
  { topics: [{ name: "sales" }], responsePartitionLimit: 100, cursor: null },
);

/** The same messages, each with a wrong byte. */
const tooLong = changed(flexible, (bytes) => {
  bytes[3]! += 4;
});
const tooShort = withOwnLength(
  changed(flexible, (bytes) => {
    bytes[22]!--;
  }),
  22,
);
const extra = changed(
  versions,
  (bytes) => {
    bytes.splice(8, 0, 0);
    bytes[3]!++;
  },
  1,
);

function chip(bytes: Uint8Array): Chip {
  return { bytes, region: "request" };
}

function number(type: "int16" | "int32" | "int64", value: number | bigint): Chip {
  const writer = new Writer(8);
  if (type === "int64") writer.int64(BigInt(value));
  else writer[type](Number(value));
  return chip(writer.finish());
}

/** A row of a table: the same value in a version that isn't flexible and in one that is. */
function both(
  what: string,
  api: "Produce" | "Metadata" | "SaslAuthenticate",
  versions: readonly [number, number],
  value: string | null | Uint8Array | { name: string }[],
  sizes: readonly [number, number],
  rest = "",
): Cell[] {
  const bodies = {
    Produce: { transactionalId: value, acks: 0, timeoutMs: 0, topicData: [] },
    Metadata: { ...body, topics: value },
    SaslAuthenticate: { authBytes: value },
  };
  const cells = versions.map((version, i): Cell => {
    const { bytes, leaves } = request(api, version, header, bodies[api]).traced;
    const { start } = leaves.find(({ region }) => region === "request")!.node;
    const piece = chip(bytes.subarray(start, start + sizes[i]!));
    return rest === "" ? piece : [piece, rest];
  });
  return [what, ...cells];
}

/** The length of the longest topic name takes two bytes. */
const longest = request("Metadata", 9, header, { ...body, topics: [{ name: "a".repeat(249) }] });
const length = longest.traced.bytes.subarray(22, 24);
const [low, high] = length as unknown as [number, number];
const bits = (byte: number): string => `${byte >> 7} ${(byte & 127).toString(2).padStart(7, "0")}`;

/** Bytes as hex, sixteen a line. */
function rows(bytes: Uint8Array): string {
  return [...bytes]
    .map((byte, i) => byte.toString(16).padStart(2, "0") + (i % 16 === 15 ? "\n" : " "))
    .join("")
    .trim();
}

const id = parseUuid(topicId)!;

/** The reader learns the types, and finds wrong bytes. */
export const messages: Guide = {
  slug: "messages",
  title: "How to read a Kafka message, byte by byte",
  lead: [
    "Kafka messages are bytes without names or separators. In ten minutes you can read them by hand, and find the wrong byte when your client doesn't work.",
  ],
  ends: ["You", "broker"],
  // biome-ignore format: a step is a line
  parts: [
    chapter("parts", "Size, header, body", "A client asks a broker about the topic *orders*. This is the whole request."),
    talk("request", "“Tell me about *orders*.”", before, [
      [1, "Size", "31", "31 bytes follow. In hex, that's `1f`: 1 × 16 + 15 = 31. Read these four first, then read until you have the rest. It may arrive in pieces."],
      [1, "API key", "3", "The header starts here. 3 is Metadata."],
      [1, "Version", "8", "The bytes don't name their fields. The API and the version decide which fields follow. Look them up in the [reference](reference/)."],
      [1, "Correlation ID", "7", "Any number. The response repeats it."],
      [1, "Client ID", "my-app", "A string: two bytes of length, then the text in UTF-8."],
      [1, "Number of topics", "1", "The body starts here. An array is four bytes of count, then its elements."],
      [1, "Topic name", "orders", "Another string, with six letters."],
      [3, "Three options", "no", "One byte each. 0 is false, anything else is true."],
    ], { after: 'A response starts with its size and your correlation ID. [It names neither API nor version](gotchas/#anonymous-response), so remember what you asked.' }),
    chapter("numbers", "Numbers", "Numbers are big-endian: the highest byte comes first. The type of the field tells you how many bytes it has.", beside([
      table(["Type", "Bytes", "Value"], [["int16", number("int16", 8), "8"], ["int32", number("int32", 30000), "30000"], ["int32", number("int32", -1), "-1"], ["int64", number("int64", 1000n), "1000"]])],
      ["`75` is 117 and `30` is 48. 117 × 256 + 48 = 30000.", "If all bytes are `ff`, the number is -1. Kafka often uses it for “none”."])),
    chapter("flexible", "Flexible versions", "Newer versions write lengths in fewer bytes and leave room for extra fields. They're called flexible. Here is the same request in version 9, where Metadata became flexible."),
    talk("same", "The same, one version later", flexible, [
      [1, "Size", "30", "It was 31."],
      [4, "API key to client ID", "", "As before. [The client ID keeps its two bytes of length](gotchas/#client-id)."],
      [1, "Tagged fields", "0", "New. The header can have extra fields. [This is their count](gotchas/#header-tags)."],
      [1, "Number of topics", "1", "It was `00 00 00 01`. Now it's the count plus one."],
      [1, "Topic name", "orders", "The length was `00 06`. Now it's `07`, the length plus one."],
      [1, "Tagged fields", "0", "New. [Every struct ends with a count](gotchas/#tag-count), here the topic."],
      [3, "Three options", "no", "As before. Numbers and booleans don't change."],
      [1, "Tagged fields", "0", "New. The body ends with a count as well."],
    ], { after: 'Each API became flexible at a different version. The [reference](reference/) lists them.' }),
    chapter("null", "Null, empty, absent", "“Plus one” keeps zero free for null. Older versions write null as a length of -1.", beside([
      table(["Value", "Before", "Flexible"], [
        both("String *me*", "Produce", [8, 9], "me", [4, 3]),
        both("Empty string", "Produce", [8, 9], "", [2, 1]),
        both("Null string", "Produce", [8, 9], null, [2, 1]),
        both("Array of one", "Metadata", [8, 9], [{ name: "me" }], [4, 1], " …"),
        both("Empty array", "Metadata", [8, 9], [], [4, 1]),
        both("Null array", "Metadata", [8, 9], null, [4, 1]),
        both("Bytes *01 02*", "SaslAuthenticate", [1, 2], new Uint8Array([1, 2]), [6, 3]),
      ])],
      ["[Null and empty](gotchas/#null-empty-absent) mean different things. If you send Metadata an empty array, [you get no topics](gotchas/#metadata-topics). With null you get all of them.", "Only tagged fields can be absent. An absent field has [its default value](gotchas/#tagged-default), and that isn't always zero."])),
    chapter("varints", "Varints", "Lengths in flexible versions are varints. Values up to 127 take one byte; larger ones take more. A topic name can have 249 letters. Plus one is 250, and that takes two bytes.", beside([
      table(["Byte", "Bits", "Value"], [[chip(length.subarray(0, 1)), `\`${bits(low)}\``, `${low & 127}`], [chip(length.subarray(1)), `\`${bits(high)}\``, `${high} × 128 = ${high * 128}`], ["Sum", "", `${low & 127} + ${high * 128} = **${(low & 127) + high * 128}**`]]),
      python(`def uvarint(data, at):
    value = shift = 0
    while True:
        byte = data[at]
        at += 1
        value |= (byte & 0x7f) << shift
        if byte < 0x80:
            return value, at
        shift += 7`)],
      ["The first bit says whether another byte follows. The other seven are the number, lowest part first.", "The code returns the number and the position after it."])),
    chapter("tags", "Tagged fields", "Most tag counts are zero. This one isn't: a broker adds an extra field to its response."),
    talk("tagged", "One extra field", versions, [
      [2, "Size and header", "", "29 bytes follow. Correlation ID 7."],
      [0, "No tag count here", "", "Other flexible responses have one after the correlation ID. [ApiVersions never does](gotchas/#api-versions-header)."],
      [1, "Error", "0", "All is well."],
      [5, "APIs", "1", "API 18, versions 0 to 4, and the tag count of this element."],
      [1, "Throttle time", "0 ms", "The last regular field."],
      [1, "Tagged fields", "1", "One extra field follows."],
      [1, "Tag", "1", "Its number. The reference says which field that is: FinalizedFeaturesEpoch."],
      [1, "Size", "8", "If you don't know the tag, skip this many bytes."],
      [1, "Value", "5", "An int64."],
    ]),
    chapter("uuids", "UUIDs", "Topics have an ID as well as a name. It's 16 bytes, without a length.", beside([
      table(undefined, [["Bytes", [chip(id.subarray(0, 8)), chip(id.subarray(8))]], ["Kafka prints", `\`${formatUuid(id)}\``], ["Other tools print", `\`${formatUuidHex(id)}\``]])],
      ["Kafka prints base64 with `-` and `_`. [It's the same ID](gotchas/#uuid-forms).", "16 zeros mean “none”."])),
    chapter("mistakes", "Three wrong bytes", "One wrong byte is enough. These are the mistakes that nearly everyone makes once."),
    talk("hang", "Nothing happens", tooLong, [
      [1, "Size", "34", "It counts its own four bytes. The broker waits for four more, and you wait for a response. There's no error."],
      [12, "The rest", "", "Correct, but nobody reads it yet."],
    ], { wrong: 0 }),
    talk("closed", "The broker hangs up", tooShort, [
      [7, "Up to the topic", "", "Correct."],
      [1, "Length", "6", "The plain length. It should be `07`."],
      [1, "Topic name", "order", "One letter is missing."],
      [1, "Tagged fields", "115", "That's the letter *s*. The broker's log says “Tried to read 115 tagged fields, but there are only 5 bytes remaining”."],
      [1, "The rest", "", "The broker has closed the connection."],
    ], { wrong: 22 }),
    talk("shifted", "The client reads nonsense", extra, [
      [2, "Size and header", "", "This time, [you wrote the broker](guides/build-a-broker/)."],
      [1, "Tagged fields", "0", "Right for every other flexible response, wrong for ApiVersions."],
      [11, "The rest", "", "The client reads all of it one byte early, and the list of APIs looks like null. Kafka's own client then tries to read version 0, and takes `00 02 00 12` for the count: “Tried to allocate a collection of size 131090”."],
    ], { wrong: 8 }),
    chapter("yours", "Read one yourself", "What does this client want to know? The header has the same fields as in version 9 above.", beside([
      code(rows(unknown.traced.bytes))], [
      "API 75 is DescribeTopicPartitions, and its version 0 is flexible. Its body has three fields:",
      "1. An array of topics, each with a name",
      "2. The most partitions to return, int32",
      "3. Where to continue: one byte, `ff`, if null"])),
    talk("answer", "“Describe *sales*.”", unknown, [
      [6, "Size and header", "", "API key 75, version 0, correlation ID 8, no tagged fields."],
      [1, "Number of topics", "1", "Two, minus one."],
      [1, "Topic name", "sales", "`06` is five letters plus one."],
      [1, "Tagged fields", "0", "End of the topic."],
      [1, "Partitions", "100", "At most 100."],
      [1, "Continue at", "null", "Start at the beginning."],
      [1, "Tagged fields", "0", "End of the request."],
    ], { isHidden: true }),
    exercise("flexible-too", "Write one yourself", "This is the Metadata request in version 8 again. Turn it into version 9.", flexible, {
      given: before.traced.bytes,
      why: {
        requestApiVersion: "The version is in the header. Make it 9.",
      },
      done: "You can read and write any flexible message now.",
    }),
  ],
};
