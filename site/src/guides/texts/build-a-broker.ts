import type { StructValue } from "../../../../src/core/layout/index.ts";
import { encodeBatch } from "../../../../src/core/records/index.ts";
import { fromHex } from "../../../../src/core/wire/index.ts";
import { readingOf } from "../../../../src/inspect/render/index.ts";
import { exercise } from "../exercise/exercise.ts";
import {
  type Block,
  chapter,
  code,
  type Fault,
  type FaultBytes,
  type Faults,
  type Guide,
  names,
  python,
  section,
  talk,
  text,
} from "../guide.ts";
import {
  changed,
  request as encodeRequest,
  response as encodeResponse,
  frameOf,
  type Message,
  together,
} from "../message.ts";
import { order, topicId } from "../orders.ts";

const users = "pVr1hFjWQ3-NRpgOMYtNAw";
const batch = (partitionLeaderEpoch: number): Uint8Array => encodeBatch({ partitionLeaderEpoch, records: [order] });
const request = (api: string, version: number, body: StructValue, correlationId = 7): Message =>
  encodeRequest(api, version, { correlationId, clientId: "kafka-tester" }, body);
const response = (api: string, version: number, body: StructValue, correlationId = 7): Message =>
  encodeResponse(api, version, correlationId, body);

const software = { clientSoftwareName: "kafka-cli", clientSoftwareVersion: "0.1" };
const apis = (...list: readonly (readonly [number, number, number])[]): StructValue => ({
  apiKeys: list.map(([apiKey, minVersion, maxVersion]) => ({ apiKey, minVersion, maxVersion })),
});

const describe = (...names: string[]): Message =>
  request("DescribeTopicPartitions", 0, {
    topics: names.map((name) => ({ name })),
    responsePartitionLimit: names.length > 1 ? 3 : 1,
    cursor: null,
  });
const topic = (name: string, partitions: number, more: StructValue): StructValue => ({
  name,
  partitions: Array.from({ length: partitions }, (_, partitionIndex) => ({
    partitionIndex,
    leaderId: 1,
    leaderEpoch: 0,
    replicaNodes: [1],
    isrNodes: [1],
    eligibleLeaderReplicas: [],
    lastKnownElr: [],
  })),
  topicAuthorizedOperations: 0xdf8,
  ...more,
});
const described = (...topics: StructValue[]): Message =>
  response("DescribeTopicPartitions", 0, { topics, nextCursor: null });

const fetch = (...topicIds: string[]): Message =>
  request("Fetch", 16, {
    maxWaitMs: 500,
    minBytes: 1,
    maxBytes: 2147483647,
    sessionEpoch: 0,
    topics: topicIds.map((topicId) => ({
      topicId,
      partitions: [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 2147483647 }],
    })),
  });
const fetched = (errorCode: number, end: bigint, records: Uint8Array): Message => {
  const offsets = { highWatermark: end, lastStableOffset: end, logStartOffset: end < 0n ? end : 0n };
  const partition = { partitionIndex: 0, errorCode, ...offsets, abortedTransactions: [], records };
  return response("Fetch", 16, { responses: [{ topicId, partitions: [partition] }] });
};
const written = (errorCode: number, offset: bigint): Message =>
  response("Produce", 11, {
    responses: [
      {
        name: "orders",
        partitionResponses: [{ index: 0, errorCode, baseOffset: offset, logStartOffset: offset }],
      },
    ],
  });

const ask = request("ApiVersions", 4, software);
const supports = response("ApiVersions", 4, apis([0, 0, 11], [1, 0, 16], [18, 0, 4], [75, 0, 0]));
const talks = {
  ask,
  id: frameOf("ApiVersions", "response", 4, Uint8Array.from([0, 0, 0, 4, ...supports.traced.bytes.subarray(4, 8)])),
  odd: {
    ...changed(ask, (bytes) => bytes.splice(6, 2, 1234 >> 8, 1234 & 0xff)),
    says: `ApiVersions request v1234, ${ask.traced.bytes.length} bytes`,
  },
  refuse: response("ApiVersions", 0, { errorCode: 35, ...apis([18, 0, 4]) }),
  supports,
  two: together(ask, request("ApiVersions", 4, software, 8)),
  twice: together(response("ApiVersions", 4, apis([18, 0, 4])), response("ApiVersions", 4, apis([18, 0, 4]), 8)),
  describe: describe("orders"),
  unknown: described(topic("orders", 0, { errorCode: 3 })),
  known: described(topic("orders", 1, { topicId })),
  several: describe("users", "orders"),
  sorted: described(topic("orders", 1, { topicId }), topic("users", 2, { topicId: users })),
  nothing: fetch(),
  nothingThere: response("Fetch", 16, {}),
  fetch: fetch(topicId),
  noTopic: fetched(100, -1n, new Uint8Array()),
  empty: fetched(0, 0n, new Uint8Array()),
  records: fetched(0, 1n, batch(0)),
  write: request("Produce", 11, {
    acks: -1,
    timeoutMs: 30000,
    topicData: [{ name: "orders", partitionData: [{ index: 0, records: batch(-1) }] }],
  }),
  written: written(0, 0n),
  refused: written(3, -1n),
};

/** The stages of the CodeCrafters challenge that a chapter is about. */
function stages(list: string): Block {
  return text(`In the challenge: ${list}`, true);
}

function faults(id: string, list: readonly Fault[]): Faults {
  return { kind: "faults", id, title: "If it doesn't work", faults: list };
}

/** Which fields of a message to show, and what people write instead of `cut` of its bytes. */
interface Mistake {
  fields?: readonly [from: number, to: number];
  at?: number;
  cut?: number;
  put?: string;
}

const programs = { tester: "The challenge prints", kcat: "kcat prints", kafkajs: "kafkajs prints" };

function fault(
  message: Message,
  { fields, at, cut = 0, put = "" }: Mistake,
  prints: Partial<Record<keyof typeof programs, string>>,
  title: string,
  text: string,
): Fault {
  const { bytes, leaves, parents } = message.traced;
  const wrong = fromHex(put.replace(/ /g, ""))!;
  const shown = (fields ? leaves.slice(fields[0], fields[1]) : []).flatMap(({ node, region }): FaultBytes[] => {
    const isHere = at === node.start;
    const isMissing = isHere && cut > 0 && wrong.length === 0;
    const name = readingOf(node, parents.get(node))[0];
    const own = { bytes: bytes.subarray(node.start, node.end), region, label: isMissing ? `${name}, missing` : name };
    const right: FaultBytes = isHere && cut > 0 ? { ...own, mark: "put" } : own;
    if (!isHere || wrong.length === 0) return [right];
    return [{ bytes: wrong, region: "bad", mark: "bad", label: cut > 0 ? "yours" : "remove" }, right];
  });
  const printed = Object.entries(prints).map(
    ([program, line]) => [programs[program as keyof typeof programs], line] as const,
  );
  return { prints: printed, bytes: shown, title, text };
}

const server = `import socket, threading

def serve(connection):
    while size := connection.recv(4, socket.MSG_WAITALL):           # exactly 4 bytes
        request = connection.recv(int.from_bytes(size, "big"), socket.MSG_WAITALL)
        connection.sendall(respond(request))

with socket.create_server(("localhost", 9092)) as server:
    while True:
        connection, address = server.accept()
        threading.Thread(target=serve, args=[connection]).start()`;

/** The reader is the server, in the order of the CodeCrafters challenge. */
export const buildABroker: Guide = {
  slug: "build-a-broker",
  title: "Build a Kafka broker, byte by byte",
  lead: [
    "Write a server that Kafka clients can talk to. You see each request as it arrives, and the response byte by byte. It follows the CodeCrafters challenge “Build your own Kafka”.",
  ],
  ends: ["Client", "you"],
  diagram: [
    {
      ends: ["Client", "You"],
      lines: [
        ["connect", "connect", "out"],
        ["ask", "ApiVersions", "out"],
        ["id", "ID 7", "in"],
        ["odd", "version 1234", "out"],
        ["refuse", "error 35", "in"],
        ["supports", "4 APIs", "in"],
        ["two", "2 requests", "out"],
        ["twice", "2 responses", "in"],
        ["describe", "Describe…", "out"],
        ["unknown", "error 3", "in"],
        ["known", "1 partition", "in"],
        ["fetch", "Fetch", "out"],
        ["noTopic", "error 100", "in"],
        ["records", "1 record", "in"],
        ["write", "Produce", "out"],
        ["written", "offset 0", "in"],
      ],
    },
  ],
  // biome-ignore format: a step is a line
  parts: [
    chapter("connect", "Respond to the first request", "Listen on port 9092 and accept a connection. The client talks first. Read four bytes: they are the size of its request. Then read exactly that many.", stages("Bind to a port, Send Correlation ID, Parse Correlation ID")),
    talk("ask", "“Which APIs do you support?”", talks.ask, [
      [1, "Size", "38", "38 bytes follow. The bytes are in hex: `26` is 2 × 16 + 6 = 38."],
      [1, "API key", "18", "The kind of request. 18 is ApiVersions."],
      [1, "Version", "4", "It decides how the rest is laid out, and your response too."],
      [1, "Correlation ID", "7", "Keep these four bytes. You need them in the response."],
      [1, "Client ID", "kafka-tester", "Two bytes of length, then the name. This is the challenge's own client."],
      [4, "The rest", "", "A tag count, the client's software and its version, another tag count. You can ignore them."],
    ]),
    talk("id", "“This is for request 7.”", talks.id, [
      [1, "Size", "4", "Four bytes follow. [The size doesn't count itself](gotchas/#size-prefix)."],
      [1, "Correlation ID", "7", "Copied from the request."],
    ], { after: "The first stages accept this. Real clients also need a body, and so do all later stages." }),
    faults("id-faults", [
      fault(talks.id, { fields: [0, 2], at: 4, cut: 4, put: "07 00 00 00" }, { tester: "Error: Expected INT32 value to be 7, got 117440512" }, "Wrong byte order", "Kafka writes the highest byte first. Look for “big-endian” in your language."),
      fault(talks.id, { fields: [0, 2], at: 0, cut: 4, put: "00 00 00 08" }, { tester: "Expected the first four bytes be 4 (message size), got 8\nHint:The Message Size field should not count itself.", kcat: "Timed out ApiVersionRequest in flight" }, "The size counts itself", "Clients wait for the bytes you promised. The challenge checks this from its fifth stage on."),
      fault(talks.id, {}, { tester: "Looks like your program has terminated. A Kafka server is expected to be a long-running process." }, "Your program ends", "Keep accepting connections after the first one."),
    ]),
    chapter("versions", "Say what you support", "Every client begins with ApiVersions. Look at the version in its header. If you know it, list your APIs. If not, say so.", stages("Parse API Version, Handle APIVersions requests")),
    talk("odd", "“I speak version 1234.”", talks.odd, [
      [2, "Size and API key", "", "ApiVersions again."],
      [1, "Version", "1234", "Nobody knows this version. The challenge sends one between 1000 and 2000."],
      [1, "Correlation ID", "7", "Still at byte 8, in every version."],
      [5, "The rest", "", "Don't read it. You don't know its layout."],
    ]),
    talk("refuse", "“I don't. Try 0 to 4.”", talks.refuse, [
      [2, "Size and ID", "", ""],
      [1, "Error", "35", "Unsupported version. The challenge stops reading here."],
      [1, "Number of APIs", "1", "This response is [in version 0](gotchas/#api-versions-fallback), because every client can read that. Its counts are plain: four bytes, no “plus one”."],
      [3, "ApiVersions", "0 to 4", "API key 18, lowest version, highest version. The client picks one of them and asks again."],
    ]),
    talk("supports", "“Here's what I can do.”", talks.supports, [
      [2, "Size and ID", "", "To a request in version 4, respond in version 4."],
      [0, "No tag count here", "", "All the other responses in this guide have one after the correlation ID. [ApiVersions never does](gotchas/#api-versions-header)."],
      [1, "Error", "0", "All is well."],
      [1, "Number of APIs", "4", "Write [the number plus one](gotchas/#compact-length). `00` would mean null."],
      [4, "Produce", "0 to 11", "API key, lowest version, highest version, tag count. Add this API when you get to chapter 6."],
      [4, "Fetch", "0 to 16", "Chapter 5."],
      [4, "ApiVersions", "0 to 4", "Start with this one alone."],
      [4, "DescribeTopicPartitions", "0 to 0", "Chapter 4."],
      [1, "Throttle time", "0 ms", "If this isn't zero, the client waits that long."],
      [1, "Tagged fields", "0", "The end."],
    ]),
    faults("supports-faults", [
      fault(talks.supports, { fields: [1, 4], at: 8, put: "00" }, { tester: "Expected ApiKeys array to include atleast 4 keys, got 0", kcat: "ApiVersionRequest failed: Local: Bad message format: probably due to broker version < 0.10", kafkajs: "The Kafka server does not support the requested API version" }, "A tag count in the header", "Remove it. Everything after it moves by one byte, so clients read a wrong number of APIs."),
      fault(talks.supports, { fields: [2, 8], at: 10, cut: 1, put: "04" }, { tester: "Expected ApiKeys array to include atleast 4 keys, got 3" }, "A plain count", "Write 5 for four APIs. With a plain 4, the client stops one API early and reads the last one as the throttle time."),
      fault(talks.supports, { fields: [4, 9], at: 17, cut: 1 }, { tester: "TAG_BUFFER (decode error)\nInsufficient bytes to decode UNSIGNED_VARINT", kcat: "ApiVersionRequest failed: Local: Read underflow: probably due to broker version < 0.10" }, "No tag count after an API", "Each API in the list ends with a tag count, and so does the response."),
    ]),
    exercise("respond", "Write the response", "A client sends ApiVersions in version 4, with correlation ID {ID}. Write your response. You support ApiVersions (API key 18) in versions 0 to 4, and any other API you like.", response("ApiVersions", 4, apis([18, 0, 4]), 300), {
      lists: { apiKeys: { includes: { ApiKey: 18, MinVersion: 0, MaxVersion: 4 }, range: ["MinVersion", "MaxVersion"] } },
      stray: {
        errorCode: "Remove this byte. ApiVersions is the only response that never has a tag count in its header.",
      },
      why: {
        correlationId: "Copy the correlation ID from the request. It takes four bytes, the highest first.",
        errorCode: "You support version 4, so there's no error: 0, in two bytes.",
        throttleTimeMs: "After the list comes the throttle time: 0, in four bytes.",
      },
      done: "Every client can read this. Now let your broker write it.",
    }),
    section("check", "Read your own response", "This sends the request to your broker and explains what comes back, byte by byte:", code(`kwire encode ApiVersions 4 --preset realistic --frame --binary |
  nc -w 1 localhost 9092 |
  kwire decode ApiVersions 4 --response`)),
    chapter("clients", "Keep the connection open", "A client sends all its requests over one connection. Other clients connect in the meantime. You need two loops:", stages("Serial requests, Concurrent requests"), python(server)),
    talk("two", "“Two requests.”", talks.two, [
      [9, "First request", "ID 7", "One `read()` can return two requests, or half of one. Only the size tells you where a request ends."],
      [9, "Second request", "ID 8", "It starts right after the first."],
    ]),
    talk("twice", "“Two responses.”", talks.twice, [
      [10, "First response", "ID 7", "Respond [in the order of the requests](gotchas/#response-order)."],
      [10, "Second response", "ID 8", "Same bytes, other correlation ID."],
    ]),
    faults("twice-faults", [
      fault(talks.twice, { fields: [0, 3], at: 4, cut: 4, put: "00 00 00 08" }, { tester: "Error: Expected INT32 value to be 7, got 8", kcat: "Timed out ApiVersionRequest in flight" }, "The ID of another request", "Two threads share a variable. Keep the correlation ID local to the request."),
      fault(talks.twice, {}, { tester: "error reading from connection: EOF", kcat: "Disconnected: verify that security.protocol is correctly configured, broker might require SASL authentication", kafkajs: "Closed connection" }, "You close after one response", "Go back to reading. Only the client closes the connection."),
      fault(talks.twice, {}, { tester: "timed out, test exceeded 10 seconds" }, "One client blocks the others", "The challenge connects several clients, then reads the last one's response first. Handle each connection in its own thread or task."),
    ]),
    chapter("topics", "Describe a topic", "DescribeTopicPartitions asks which partitions a topic has. Add API key 75 to your list of APIs first.", stages("the five stages of Listing Partitions")),
    talk("describe", "“Tell me about *orders*.”", talks.describe, [
      [6, "Size and header", "", "API key 75, version 0, correlation ID 7."],
      [1, "Number of topics", "1", "Two, minus one."],
      [1, "Topic name", "orders", "`07` means six letters."],
      [1, "Tagged fields", "0", "End of the topic."],
      [1, "Limit", "1", "The most partitions the client wants in one response."],
      [1, "Cursor", "none", "`ff` is [null](gotchas/#nullable-struct). When a list was too long, the client says here where to go on."],
      [1, "Tagged fields", "0", "End of the request."],
    ]),
    talk("unknown", "“I don't know that topic.”", talks.unknown, [
      [3, "Size and header", "", "Correlation ID 7, and this time a tag count."],
      [1, "Throttle time", "0 ms", ""],
      [1, "Number of topics", "1", "One entry for each topic in the request, known or not."],
      [1, "Error", "3", "Unknown topic."],
      [1, "Topic name", "orders", "As in the request."],
      [1, "Topic ID", "none", "16 zeros."],
      [1, "Internal?", "no", "1 for Kafka's own topics."],
      [1, "Number of partitions", "0", "One, minus one."],
      [1, "Permissions", "all", "One bit for each thing the client may do with the topic. The challenge ignores them."],
      [1, "Tagged fields", "0", "End of the topic."],
      [1, "Next cursor", "none", "`ff`: the list is complete."],
      [1, "Tagged fields", "0", "The end."],
    ]),
    talk("known", "“It has one partition.”", talks.known, [
      [5, "Up to the topics", "", "As before."],
      [1, "Error", "0", "You know this topic."],
      [1, "Topic name", "orders", ""],
      [1, "Topic ID", "", "It's in the log of `__cluster_metadata`, and so are the partitions. [How to read it](guides/files-on-disk/#metadata)"],
      [1, "Internal?", "no", ""],
      [1, "Number of partitions", "1", "One partition follows."],
      [2, "Partition 0", "", "No error, partition number."],
      [2, "Leader", "1", "The broker that accepts writes, and its leader epoch."],
      [4, "Replicas", "1", "Two lists: the brokers that have a copy, and those that are up to date."],
      [3, "Three empty lists", "", "Possible leaders, the last known ones, and replicas that are offline."],
      [3, "The rest", "", "End of the partition, permissions, end of the topic."],
      [2, "Next cursor", "none", "And the last tag count."],
    ]),
    talk("several", "“What about *users* and *orders*?”", talks.several, [
      [6, "Size and header", "", ""],
      [1, "Number of topics", "2", ""],
      [4, "Topics", "users, orders", "In any order."],
      [3, "Limit and cursor", "", "Up to three partitions, from the start."],
    ]),
    talk("sorted", "“One partition and two.”", talks.sorted, [
      [5, "Up to the topics", "", ""],
      [19, "First topic", "orders", "Sort the topics by name, as Kafka does."],
      [31, "Second topic", "users", "Its partitions are in order, too: 0, then 1."],
      [2, "Next cursor", "none", ""],
    ]),
    faults("unknown-faults", [
      fault(talks.unknown, { fields: [1, 6], at: 8, cut: 1 }, { tester: "Error: Expected COMPACT_ARRAY_LENGTH value to be 2 (Array length(1) + 1), got 0 (Null array)" }, "No tag count in the header", "Add `00` after the correlation ID. Only ApiVersions does without."),
      fault(talks.unknown, { fields: [4, 7], at: 16, cut: 1, put: "00 06" }, { tester: "IsCursorPresent (0)\nError: Expected INT8 value to be -1, got 0" }, "A length of two bytes", "Only the client ID has one. Here it's a single byte: the number of letters plus one."),
      fault(talks.unknown, { fields: [10, 14], at: 46, cut: 1, put: "00" }, { tester: "IsCursorPresent (0)\nError: Expected INT8 value to be -1, got 0" }, "The cursor isn't null", "A null struct is `ff`. A null string or array is `00`."),
    ]),
    chapter("read", "Send records", "Fetch reads records. Add API key 1 to your list of APIs.", stages("the six stages of Consuming Messages")),
    talk("nothing", "“Nothing, thanks.”", talks.nothing, [
      [6, "Size and header", "", "API key 1, version 16, correlation ID 7."],
      [1, "Max wait", "500 ms", "How long you may wait for new records."],
      [2, "Min and max bytes", "", "The least and the most that the client wants."],
      [1, "Isolation level", "0", "1 leaves out transactions that are still open."],
      [2, "Session", "0, 0", "The client asks for a [session](guides/read-records/#sessions). You don't need sessions. They only keep requests short."],
      [1, "Number of topics", "0", "One, minus one. A strange request, but the challenge starts with it."],
      [3, "The rest", "", "No topics to forget, an empty rack name, tag count."],
    ]),
    talk("nothingThere", "“Here you are.”", talks.nothingThere, [
      [3, "Size and header", "", "Correlation ID 7 and a tag count."],
      [2, "Throttle time and error", "0", ""],
      [1, "Session", "0", "You didn't open one."],
      [1, "Number of topics", "0", ""],
      [1, "Tagged fields", "0", ""],
    ]),
    talk("fetch", "“Partition 0, from the start.”", talks.fetch, [
      [12, "Up to the topics", "", "As before."],
      [1, "Number of topics", "1", ""],
      [1, "Topic ID", "", "Since version 13, Fetch has no topic names. [Look up the ID](guides/files-on-disk/#topic) to find the folder."],
      [2, "Partition", "0", "One partition."],
      [1, "Leader epoch", "-1", "The client doesn't know it."],
      [1, "Offset", "0", "The first record that the client wants."],
      [2, "For followers", "-1", "Only other brokers set these."],
      [1, "Partition max bytes", "", "The most for this partition."],
      [5, "The rest", "", "End of the partition and the topic, then as before."],
    ]),
    talk("noTopic", "“I don't know that ID.”", talks.noTopic, [
      [6, "Up to the topics", "", "No error here. It belongs to the partition."],
      [2, "Topic ID", "", "One topic, with the ID from the request."],
      [2, "Partition", "0", ""],
      [1, "Error", "100", "Unknown topic ID. Error 3 is for names."],
      [3, "Offsets", "-1", "High watermark, last stable offset and log start. -1 means unknown."],
      [2, "Transactions and replica", "none", ""],
      [1, "Records", "none", "One, minus one: zero bytes."],
      [3, "Tagged fields", "0", "End of the partition, the topic and the response."],
    ]),
    talk("empty", "“It's empty.”", talks.empty, [
      [10, "Up to the error", "", "As before."],
      [1, "Error", "0", "You know this topic, but its log file is empty."],
      [3, "Offsets", "0", "The next record will have offset 0."],
      [6, "The rest", "", "As before, with zero bytes of records."],
    ]),
    talk("records", "“One record.”", talks.records, [
      [11, "Up to the offsets", "", "As before."],
      [2, "High watermark", "1", "The offset after the last record. Take the last batch in the file: base offset, plus last offset delta, plus one. Without transactions, the last stable offset is the same."],
      [1, "Log start", "0", "The first offset in the log."],
      [2, "Transactions and replica", "none", ""],
      [1, "Size of the batches", "87", "`58` is 88, minus one. It's a [varint](guides/messages/#varints), so above 126 it takes two bytes or more."],
      [20, "Records", "", "The file `orders-0/00000000000000000000.log`, copied byte by byte. [What's in it](guides/files-on-disk/#segment)"],
      [3, "Tagged fields", "0", ""],
    ]),
    faults("records-faults", [
      fault(talks.records, { fields: [15, 19], at: 72, cut: 1, put: "57" }, { tester: "Expected RecordBatch byte count to be 87, got 86 instead" }, "A plain size", "Write the number of bytes plus one, as a varint."),
      fault(talks.records, { fields: [20, 24], at: 90, cut: 4, put: "63 75 06 a6" }, { tester: "Expected CRC value for the record batch to be -1670052186, got 1668613798 instead" }, "The CRC is wrong", "You decoded the file and encoded it again. Send its bytes as they are."),
      fault(talks.noTopic, { fields: [8, 12], at: 41, cut: 2, put: "00 03" }, { tester: "Expected PartitionResponse[0] Error Code to be 100 (UNKNOWN_TOPIC_ID), got 3" }, "Error 3 for an unknown ID", "Topic IDs have their own error, 100."),
    ]),
    chapter("store", "Store records", "Produce writes records. Add API key 0 to your list of APIs.", stages("the seven stages of Producing Messages")),
    talk("write", "“Store this order.”", talks.write, [
      [6, "Size and header", "", "API key 0, version 11, correlation ID 7."],
      [3, "Settings", "", "No transaction. Respond when all in-sync replicas have the record (-1), within 30 seconds."],
      [2, "Topic", "orders", "One topic. Up to version 12 it goes by its name."],
      [2, "Partition", "0", "One partition."],
      [1, "Size of the batch", "87", "`58` is 88, minus one."],
      [20, "The batch", "", "Append it to `orders-0/00000000000000000000.log`. If the log isn't empty, first set the batch's base offset to the next free one. The CRC doesn't cover it."],
      [3, "Tagged fields", "0", ""],
    ]),
    talk("written", "“Stored at offset 0.”", talks.written, [
      [3, "Size and header", "", ""],
      [2, "Topic", "orders", "One entry for each topic in the request. In it, one for each partition."],
      [2, "Partition", "0", ""],
      [1, "Error", "0", ""],
      [1, "Offset", "0", "The offset of the batch's first record."],
      [1, "Append time", "-1", "The records keep their own time."],
      [1, "Log start", "0", "The first offset in the log."],
      [2, "Refused records", "none", "An empty list is `01`, no message is `00`."],
      [2, "Tagged fields", "0", "End of the partition and the topic."],
      [2, "Throttle time", "0 ms", "And the last tag count."],
    ]),
    talk("refused", "“I don't have that partition.”", talks.refused, [
      [7, "Up to the error", "", "As before. Repeat the topic and the partition from the request."],
      [1, "Error", "3", "Unknown topic or partition."],
      [3, "Offset, time, log start", "-1", "Nothing was stored."],
      [6, "The rest", "", "As before."],
    ]),
    faults("written-faults", [
      fault(talks.written, { fields: [7, 9], at: 24, cut: 8, put: "00 00 00 00" }, { tester: "ThrottleTimeMS (decode error)\nExpected INT32 length to be 4 bytes, got 1 bytes" }, "Offsets of four bytes", "Offsets and times take eight bytes, partition numbers four, errors two."),
      fault(talks.refused, { fields: [7, 9], at: 24, cut: 8, put: "00 00 00 00 00 00 00 00" }, { tester: "Expected Topic[0].Partition[0].BaseOffset to be -1, got 0" }, "Offset 0 for an error", "0 is a real offset. With an error, send -1."),
      fault(talks.written, { fields: [2, 6], at: 9, put: "00 00 00 00" }, { tester: "Error: Expected INT32 value to be 0, got 2" }, "The throttle time comes first", "In Fetch it does. In Produce it comes after the topics."),
    ]),
    section("real", "Let kcat and kafkajs in", 'They find topics with Metadata (API key 3), which [A first conversation](guides/first-conversation/#where) explains. Both use older versions than the challenge. With your list of APIs and Metadata 0 to 12, they ask for these:', names([
      ["kcat 1.7.1", "ApiVersions 3, Metadata 4, Produce 7, Fetch 11. For `-o beginning` also ListOffsets 2."],
      ["kafkajs 2.2.4", "ApiVersions 2, Metadata 6, Produce 7. To read, it needs a [consumer group](guides/consumer-groups/)."],
    ]), text("So list only versions that you have built."), code(`kcat -b localhost:9092 -L
kcat -b localhost:9092 -C -t orders -p 0 -o 0 -e`)),
    section("conformance", "Check it against Kafka", "`kwire test broker` sends a request for each version that you list. It also tries what clients do less often: split frames, null client IDs and unknown tags. With `--only`, a failure shows the field and the byte, with Kafka's response next to yours.", text("With `--allow-changes`, it also produces and fetches. For that, your broker must create topics, with CreateTopics or on a Metadata request."), code("kwire test broker localhost:9092 --allow-changes")),
  ],
  connections: [
    [talks.odd, talks.refuse],
    [talks.ask, talks.supports],
    [talks.describe, talks.known],
    [talks.several, talks.sorted],
    [talks.write, talks.written],
    [talks.fetch, talks.records],
  ],
};
