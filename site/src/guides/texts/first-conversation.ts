import { encodeBatch } from "../../../../src/core/records/index.ts";
import { exercise } from "../exercise/exercise.ts";
import { chapter, code, type Guide, section, talk } from "../guide.ts";
import { catalog, request, response } from "../message.ts";
import { clientId, order, topicId } from "../orders.ts";

const records = encodeBatch({ baseOffset: 0n, partitionLeaderEpoch: -1, records: [order] });

const talks = {
  ask: request(
    "ApiVersions",
    4,
    { correlationId: 7, clientId },
    { clientSoftwareName: "my-client", clientSoftwareVersion: "1.0" },
  ),
  supports: response("ApiVersions", 4, 7, {
    apiKeys: [
      { apiKey: 0, minVersion: 0, maxVersion: 13 },
      { apiKey: 1, minVersion: 4, maxVersion: 18 },
      { apiKey: 3, minVersion: 0, maxVersion: 13 },
      { apiKey: 18, minVersion: 0, maxVersion: 5 },
    ],
  }),
  where: request(
    "Metadata",
    12,
    { correlationId: 8, clientId },
    { topics: [{ name: "orders" }], allowAutoTopicCreation: false },
  ),
  there: response("Metadata", 12, 8, {
    brokers: [{ nodeId: 1, host: "localhost", port: 9092 }],
    clusterId: "4L6g3nShT-eMCtK--X86sw",
    controllerId: 1,
    topics: [
      {
        name: "orders",
        topicId,
        partitions: [{ partitionIndex: 0, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1] }],
      },
    ],
  }),
  write: request(
    "Produce",
    13,
    { correlationId: 9, clientId },
    { acks: -1, timeoutMs: 30000, topicData: [{ topicId, partitionData: [{ index: 0, records }] }] },
  ),
  written: response("Produce", 13, 9, {
    responses: [{ topicId, partitionResponses: [{ index: 0, baseOffset: 0n, logStartOffset: 0n }] }],
  }),
};

const own = request(
  "ApiVersions",
  4,
  { correlationId: 300, clientId: "me" },
  { clientSoftwareName: "kwire", clientSoftwareVersion: "1" },
);

const SOFTWARE = {
  pattern: "^[a-zA-Z0-9](?:[a-zA-Z0-9.-]*[a-zA-Z0-9])?$",
  says: "A broker refuses this with INVALID_REQUEST. Start and end with a letter or digit, and use only letters, digits, hyphens and dots in between.",
};

const currentCount = catalog.liveApis.length;
const brokerCount = catalog.liveApis.filter(({ listeners }) => listeners.includes("broker")).length;

/** The reader connects, asks, and writes a first record. */
export const firstConversation: Guide = {
  slug: "first-conversation",
  title: "A first conversation with Kafka, byte by byte",
  lead: [
    "A client connects to Kafka, asks what the broker can do, finds out where to write, and writes its first record. You see every byte they exchange. Build along in any language, or just read.",
  ],
  ends: ["You", "broker"],
  diagram: [
    {
      ends: ["You", "Broker"],
      lines: [
        ["connect", "connect", "out"],
        ["ask", "ApiVersions", "out"],
        ["supports", "4 APIs", "in"],
        ["where", "Metadata", "out"],
        ["there", "leader: 1", "in"],
        ["write", "Produce", "out"],
        ["written", "offset 0", "in"],
      ],
    },
  ],
  // biome-ignore format: a step is a line
  parts: [
    chapter("connect", "Connect", "A Kafka server is called a broker. Open a TCP connection to one, usually on port 9092. The broker doesn't say hello. It waits for your first request."),
    chapter("versions", "Ask what the broker supports", `Kafka has ${currentCount} kinds of requests, called APIs. Most APIs exist in several versions. Before anything else, find out which ones this broker knows.`),
    talk("ask", "“Which APIs do you support?”", talks.ask, [
      [1, "Size", "32", "32 bytes follow. The bytes are in hex: `20` is 2 × 16 + 0 = 32. [The size doesn't count its own four bytes](gotchas/#size-prefix)."],
      [1, "API key", "18", "The kind of request. 18 is ApiVersions."],
      [1, "Version", "4", "The newest version *you* know. If the broker doesn't know it, it tells you."],
      [1, "Correlation ID", "7", "Any number you like. The response repeats it, and that is how you match the two."],
      [1, "Client ID", "my-app", "Two bytes of length, then the text. It shows up in the broker's logs."],
      [1, "Tagged fields", "0", "Newer versions can carry extra fields. This is their count: none. If you leave the byte out, the broker takes the next byte for the count, and misreads the rest."],
      [1, "Software name", "my-client", "The body starts here. `0a` is ten, but the name has nine letters: newer versions write every [length plus one](gotchas/#compact-length). That keeps `00` free for null."],
      [1, "Software version", "1.0", "The same again. `04` means three letters."],
      [1, "Tagged fields", "0", "The body ends with a count as well. That's the whole request."],
    ]),
    talk("supports", "“These four.”", talks.supports, [
      [1, "Size", "40", "Read four bytes, then 40 more. Now you have the complete response."],
      [1, "Correlation ID", "7", "Your number. [Nothing else in here](gotchas/#anonymous-response) says which request this belongs to, so keep a list of what you sent."],
      [0, "No tag count here", "", "Most other responses have one after the correlation ID. [ApiVersions never does](gotchas/#api-versions-header), so that a client can read the response before it knows the broker's version."],
      [1, "Error", "0", "All is well. If you get 35, the broker doesn't know your version: [read the rest as version 0](gotchas/#api-versions-fallback), then ask again."],
      [1, "Number of APIs", "4", `Five, minus one. A real broker lists up to ${brokerCount}. The other ${currentCount - brokerCount} APIs are only for controllers, which manage the cluster.`],
      [4, "Produce", "0 to 13", "API key 0, lowest version, highest version. Then a tag count, because every element of a list ends with one."],
      [4, "Fetch", "4 to 18", "API key 1."],
      [4, "Metadata", "0 to 13", "API key 3. You need this one next."],
      [4, "ApiVersions", "0 to 5", "API key 18, the request you just sent."],
      [1, "Throttle time", "0 ms", "If this isn't zero, [wait that long](gotchas/#throttle-client) before you send again."],
      [1, "Tagged fields", "0", "The end."],
    ], { after: "For each API, use the highest version that both of you know." }),
    exercise("write-it", "Write one yourself", "Write an ApiVersions request in version 4, with correlation ID {ID}. Choose a client ID, a name and a version for your software.", own, {
      free: ["clientId", "clientSoftwareName", "clientSoftwareVersion"],
      rules: { clientSoftwareName: SOFTWARE, clientSoftwareVersion: SOFTWARE },
      why: {
        requestApiKey: "The API key of ApiVersions is 18, in two bytes.",
        requestApiVersion: "After the API key comes the version, 4, in two bytes.",
        correlationId: "The correlation ID takes four bytes, the highest first.",
      },
      done: "A broker understands this. To send it to your own, paste it into `xxd -r -p | nc -w 1 localhost 9092 | kwire decode ApiVersions 4 --response`, then press Ctrl-D.",
    }),
    chapter("leader", "Find the topic's leader", "Kafka keeps records in topics, and you want to write to the topic *orders*. A topic is split into numbered partitions, and each partition is a list of records that grows at its end. Only one broker accepts writes for a partition: its leader. Any broker can tell you which one that is."),
    talk("where", "“Who leads *orders*?”", talks.where, [
      [6, "Size and header", "", "The same six fields as before, now with API key 3, version 12 and correlation ID 8."],
      [1, "Number of topics", "1", "Two, minus one."],
      [1, "Topic ID", "none", "You can ask by ID or by name. You only have the name, so send 16 zeros."],
      [1, "Topic name", "orders", "`07` means six letters."],
      [1, "Tagged fields", "0", "End of the topic."],
      [1, "Create it?", "no", "If this is 1, the broker may create a missing topic."],
      [1, "Permissions?", "no", "If this is 1, the response says what you may do with the topic."],
      [1, "Tagged fields", "0", "End of the request."],
    ]),
    talk("there", "“Broker 1, at localhost:9092.”", talks.there, [
      [3, "Size and header", "", "Size, correlation ID 8, and this time a tag count."],
      [1, "Throttle time", "0 ms", "As before."],
      [1, "Number of brokers", "1", "Two, minus one."],
      [5, "Broker 1", "localhost:9092", "ID, host name, port, rack (null) and a tag count. Connect to this address, even if you used another one to get here."],
      [1, "Cluster ID", "", "The same on all brokers of the cluster."],
      [1, "Controller", "1", "Only needed for administration."],
      [1, "Number of topics", "1", "One topic follows."],
      [4, "Topic", "orders", "No error, the name, the topic's ID and “not internal”. Keep the ID. You need it in the next request."],
      [1, "Number of partitions", "1", "One partition follows."],
      [4, "Partition 0", "leader 1", "No error, partition number, leader, leader epoch. Send your records to broker 1."],
      [5, "Replicas", "1", "The brokers that have a copy, those that are up to date, and those that are offline."],
      [3, "The rest", "", "A tag count for the partition, your permissions (not requested), a tag count for the topic."],
      [1, "Tagged fields", "0", "The end."],
    ]),
    chapter("records", "Write a record", "You know the leader and the topic's ID. Send the record to that broker. It goes inside a batch, even if it's alone."),
    talk("write", "“Store this order.”", talks.write, [
      [6, "Size and header", "", "API key 0, version 13, correlation ID 9."],
      [1, "Transaction", "none", "`00` is null. You don't use transactions."],
      [1, "Acks", "-1", "Respond when all in-sync replicas have the record. With 1, the leader alone is enough."],
      [1, "Timeout", "30 seconds", "How long the broker may wait for the replicas."],
      [2, "Topic", "orders", "One topic. Since version 13 it goes [by its ID](gotchas/#topic-ids)."],
      [2, "Partition", "0", "One partition."],
      [1, "Size of the batch", "87", "`58` is 88, minus one."],
      [4, "Start of the batch", "", "Base offset, batch length, leader epoch, and the format, called magic. The broker sets the offset and the epoch."],
      [1, "CRC", "", "A checksum of everything after it. If it's wrong, the broker refuses the batch. [How to compute it](guides/record-batches/#crc)"],
      [4, "About the records", "", "No compression. One record, written at midnight on January 1, 2026."],
      [3, "Producer", "none", "All -1. Set these if the broker should [drop duplicates](guides/transactions/)."],
      [1, "Number of records", "1", "Here comes the record."],
      [4, "Start of the record", "", "Its length and attributes, then time and offset, counted from the batch. These numbers are [varints](guides/record-batches/#zigzag): small values take one byte."],
      [1, "Key", "order-1", "`0e` is 14. Varints can be negative, so 7 is written as 14."],
      [1, "Value", '{"total":10}', "Your data. Kafka doesn't look inside."],
      [1, "Headers", "none", "End of the record and of the batch."],
      [3, "Tagged fields", "0", "One count each for the partition, the topic and the request."],
    ]),
    talk("written", "“Stored at offset 0.”", talks.written, [
      [3, "Size and header", "", "Correlation ID 9."],
      [2, "Topic", "orders", "One topic, by its ID."],
      [2, "Partition", "0", "One partition."],
      [1, "Error", "0", "Stored. If you get 6, the leader has moved: ask for metadata again, then send the record to the new leader."],
      [1, "Offset", "0", "Your record is the first one in the partition."],
      [2, "Append time, log start", "-1, 0", "-1: the record keeps your timestamp. The log begins at 0."],
      [2, "Refused records", "none", "If the broker refuses a batch, it can say which record was the reason."],
      [2, "Tagged fields", "0", "End of the partition and the topic."],
      [2, "Throttle time", "0 ms", "And the last tag count."],
    ]),
    section("try", "Try it", "Send the first request to a broker of your own, and read what comes back:", code(`kwire encode ApiVersions 4 --preset realistic --frame --binary |
  nc -w 1 localhost 9092 |
  kwire decode ApiVersions 4 --response`)),
  ],
  connections: [Object.values(talks)],
};
