import type { StructValue } from "../../../../src/core/layout/index.ts";
import { encodeBatch } from "../../../../src/core/records/index.ts";
import { exercise } from "../exercise/exercise.ts";
import { chapter, code, codes, excerpt, type Guide, python, section, talk, text } from "../guide.ts";
import { type Message, request, response } from "../message.ts";
import { clientId, order, topicId } from "../orders.ts";

const sessionId = 1893734022;
const records = encodeBatch({ baseOffset: 0n, partitionLeaderEpoch: 0, records: [order] });

/** A Fetch request, from an offset or of a session's partitions. */
function fetch(correlationId: number, { offset, ...session }: { offset?: bigint } & StructValue): Message {
  const partition = { partition: 0, currentLeaderEpoch: 0, fetchOffset: offset, partitionMaxBytes: 1048576 };
  const topics = offset === undefined ? [] : [{ topicId, partitions: [{ ...partition, fetchOffset: offset }] }];
  const limits = { maxWaitMs: 500, minBytes: 1, maxBytes: 52428800 };
  return request(
    "Fetch",
    17,
    { correlationId, clientId },
    { ...limits, sessionId: 0, sessionEpoch: -1, ...session, topics },
  );
}

/** A response with one partition. */
function fetched(correlationId: number, partition: StructValue, more: StructValue = {}): Message {
  const own = {
    partitionIndex: 0,
    highWatermark: -1n,
    abortedTransactions: null,
    records: new Uint8Array(),
    ...partition,
  };
  return response("Fetch", 17, correlationId, { responses: [{ topicId, partitions: [own] }], ...more });
}

const end = { highWatermark: 1n, lastStableOffset: 1n, logStartOffset: 0n };
const talks = {
  start: request(
    "ListOffsets",
    10,
    { correlationId: 10, clientId },
    {
      replicaId: -1,
      topics: [{ name: "orders", partitions: [{ partitionIndex: 0, currentLeaderEpoch: 0, timestamp: -2n }] }],
      timeoutMs: 30000,
    },
  ),
  first: response("ListOffsets", 10, 10, {
    topics: [{ name: "orders", partitions: [{ partitionIndex: 0, offset: 0n, leaderEpoch: 0 }] }],
  }),
  fetch: fetch(11, { offset: 0n }),
  record: fetched(11, { ...end, records }),
  wait: fetch(12, { offset: 1n }),
  nothing: fetched(12, end),
  open: fetch(13, { offset: 1n, sessionEpoch: 0 }),
  on: fetch(14, { sessionId, sessionEpoch: 1 }),
  close: fetch(15, { sessionId, sessionEpoch: -1 }),
  moved: fetched(
    16,
    { errorCode: 6, currentLeader: { leaderId: 2, leaderEpoch: 1 } },
    { nodeEndpoints: [{ nodeId: 2, host: "localhost", port: 9093 }] },
  ),
  gone: fetched(17, { errorCode: 1 }),
};

const loop = `def read(batches, fetch_offset, use):
    position = fetch_offset
    for batch in batches:
        if not batch.is_complete:           # you get it again next time
            break
        if crc32c(batch.covered) != batch.crc:
            raise ValueError("damaged batch")
        position = batch.base_offset + batch.last_offset_delta + 1
        if batch.attributes & 0x20:         # written by Kafka, not for you
            continue
        for record in batch.records():      # decompresses them
            if batch.base_offset + record.offset_delta >= fetch_offset:
                use(record)
    return position                         # fetch this offset next`;

/** The reader finds the first offset, fetches, and handles what goes wrong. */
export const readRecords: Guide = {
  slug: "read-records",
  title: "Read records from Kafka, byte by byte",
  lead: [
    "In [the first guide](guides/first-conversation/), you stored an order. Now you fetch it, wait for the next one, and find out what to do when a broker says no.",
  ],
  ends: ["You", "broker"],
  diagram: [
    {
      ends: ["You", "Broker"],
      lines: [
        ["start", "ListOffsets", "out"],
        ["first", "offset 0", "in"],
        ["fetch", "Fetch", "out"],
        ["record", "1 record", "in"],
        ["wait", "Fetch", "out"],
        ["nothing", "nothing new", "in"],
        ["open", "open session", "out"],
        ["on", "go on", "out"],
        ["close", "close", "out"],
        ["moved", "leader: 2", "in"],
        ["gone", "offset is gone", "in"],
      ],
    },
  ],
  // biome-ignore format: a step is a line
  parts: [
    chapter("where", "Choose where to start", "Kafka numbers the records of a partition: 0, 1, 2 and so on. This number is the offset. Ask the partition's leader for the first one. If you already know where to start, go to [step 2](#read)."),
    talk("start", "“Where does *orders* begin?”", talks.start, [
      [6, "Size and header", "", "API key 2, version 10, correlation ID 10."],
      [1, "Replica", "-1", "You're a client, not a broker."],
      [1, "Isolation level", "0", "Count everything. With 1, the end is where the first open transaction begins."],
      [4, "Topic and partition", "orders, 0", "This request still uses the topic's name, not its ID."],
      [1, "Leader epoch", "0", "From the metadata. It goes up each time the leader changes."],
      [1, "Timestamp", "-2", "-2 means the first record, -1 the end. Or send a time in milliseconds, and you get the first record from then on."],
      [2, "Tagged fields", "0", "End of the partition and the topic."],
      [1, "Timeout", "30 seconds", "Only for topics with tiered storage: how long the broker may search."],
      [1, "Tagged fields", "0", "End of the request."],
    ]),
    talk("first", "“At offset 0.”", talks.first, [
      [3, "Size and header", "", "Correlation ID 10."],
      [5, "Throttle time, topic, partition", "", "No throttling. One topic, one partition."],
      [1, "Error", "0", "All is well."],
      [1, "Timestamp", "-1", "Only set if you searched by time."],
      [1, "Offset", "0", "Start here."],
      [1, "Leader epoch", "0", "The epoch in which that record was written."],
      [3, "Tagged fields", "0", "End of the partition, the topic and the response."],
    ]),
    chapter("read", "Fetch the record", "Ask the same broker for everything from offset 0 on."),
    talk("fetch", "“What's there from offset 0 on?”", talks.fetch, [
      [6, "Size and header", "", "API key 1, version 17, correlation ID 11."],
      [1, "Max wait", "500 ms", "If there's nothing to read, the broker waits this long for new records."],
      [1, "Min bytes", "1", "Respond as soon as there's anything. A higher number means fewer, larger responses."],
      [1, "Max bytes", "50 MB", "A limit for all partitions together. The first batch always comes, even if it's larger."],
      [1, "Isolation level", "0", "Read everything. With 1, you read [only what was committed](guides/transactions/#consumer)."],
      [2, "Session", "none", "ID 0, epoch -1. Sessions save bytes. You'll use one in step 5."],
      [4, "Topic and partition", "orders, 0", "This time, the topic goes by its ID."],
      [1, "Leader epoch", "0", "From the metadata. -1 if you don't know it."],
      [1, "Offset", "0", "The first record you want."],
      [2, "For followers", "-1", "Brokers also use Fetch, to copy records from the leader. You send -1 twice."],
      [1, "Partition max bytes", "1 MB", "The limit for this partition."],
      [2, "Tagged fields", "0", "End of the partition and the topic."],
      [1, "Forgotten topics", "none", "Only for sessions."],
      [1, "Rack", "", "Empty. If you send yours, the broker may name a closer one to read from."],
      [1, "Tagged fields", "0", "End of the request."],
    ]),
    talk("record", "“One record.”", talks.record, [
      [3, "Size and header", "", "Correlation ID 11."],
      [1, "Throttle time", "0 ms", "No throttling."],
      [2, "Error and session", "0", "An error here means that the whole request failed."],
      [4, "Topic and partition", "orders, 0", "One of each."],
      [1, "Error", "0", "Each partition has an error code of its own. Check both."],
      [1, "High watermark", "1", "You can read everything before this offset."],
      [2, "Last stable offset, log start", "1, 0", "All transactions before offset 1 have ended. The log begins at 0."],
      [1, "Aborted transactions", "none", "Only with isolation level 1: the transactions to skip."],
      [1, "Preferred replica", "-1", "The broker names no other replica to read from. A follower always sends -1, so don't go back to the leader because of it."],
      [1, "Size of the batches", "87", "88, minus one. There can be many batches, one after the other."],
      [4, "Start of the batch", "", "Base offset, batch length, leader epoch, magic. The broker has set the epoch to 0. You had sent -1."],
      [1, "CRC", "", "The same as when you wrote it. It doesn't cover the fields before it."],
      [8, "About the records", "", "No compression, no producer ID, one record."],
      [7, "Your record", 'order-1, {"total":10}', "Byte for byte as you sent it."],
      [3, "Tagged fields", "0", "End of the partition, the topic and the response."],
    ]),
    chapter("use", "Use it, and move on", "The broker sends batches as they're stored. The first one may begin before your offset. The last one may be incomplete.", python(loop), text("Now your position is 1. Kafka doesn't remember it for you, unless you commit it in a [consumer group](guides/consumer-groups/).")),
    chapter("tail", "Wait for the next record", "You've read everything. Don't pause between requests: fetch offset 1, which doesn't exist yet, and let the broker wait."),
    excerpt("wait", "“And after that?”", talks.wait, ["maxWaitMs", "minBytes", "fetchOffset"], ["The same request as before, with offset 1. If a record arrives within 500 ms, you get it at once."]),
    excerpt("nothing", "“Nothing new.”", talks.nothing, ["[0].errorCode", "highWatermark", "records"], ["500 ms have passed. No error, and no records: `01` is zero bytes, plus one. Send the request again.", "While it waits, the broker responds to nothing else on this connection. Use a second one for other requests."]),
    exercise("next", "Fetch the next record", "You've read the record at offset 41. Below is the request that you sent for it. Change it so that it fetches the next record, with correlation ID {ID}.", fetch(300, { offset: 42n }), {
      given: fetch(15, { offset: 41n }).traced.bytes,
      why: {
        correlationId: "Each request has its own correlation ID. It's in bytes 8 to 11, the highest first.",
        fetchOffset: "This is the next record that you want: 42, or 2a in hex. It takes eight bytes.",
      },
      done: "The broker waits up to 500 ms for the record at offset 42. Everything else stays the same in each request.",
    }),
    chapter("sessions", "Send less", "If you read 1,000 partitions, you list all of them in each request. In a session, you only list what has changed. Two fields control it."),
    excerpt("open", "Open a session", talks.open, ["sessionId", "sessionEpoch", "topics"], [`ID 0, epoch 0, and all your partitions. The response contains the ID of your session, here ${sessionId}. If it's 0, the broker has no room: keep listing everything.`]),
    excerpt("on", "Go on", talks.on, ["sessionId", "sessionEpoch", "topics"], ["Add 1 to the epoch each time. List a partition if it's new or its offset has changed. Here, nothing has. To remove one, put it in `ForgottenTopicsData`.", "The response is short as well. It leaves out partitions without news."]),
    excerpt("close", "Close it", talks.close, ["sessionId", "sessionEpoch", "topics"], ["Epoch -1. If you get error 70 or 71 instead of records, the broker has closed the session: open a new one."]),
    chapter("trouble", "When the leader has moved", "Brokers restart, and other brokers take over their partitions. Your next fetch fails, but the response tells you where to go."),
    talk("moved", "“Ask broker 2.”", talks.moved, [
      [3, "Size and header", "", "Correlation ID 16."],
      [3, "Throttle time, error, session", "", "All 0: the request itself was fine."],
      [4, "Topic and partition", "orders, 0", "One of each."],
      [1, "Error", "6", "NOT_LEADER_OR_FOLLOWER: this broker no longer leads the partition."],
      [6, "No records", "", "Offsets are -1, lists are empty."],
      [3, "Tagged fields", "1", "This time there is one. Tag 1, nine bytes long."],
      [3, "New leader", "2", "Broker 2, leader epoch 1. Send this epoch from now on."],
      [1, "Tagged fields", "0", "End of the topic."],
      [3, "Tagged fields", "1", "Tag 0 of the response, 21 bytes long. If you don't know a tag, skip its bytes."],
      [6, "Broker 2", "localhost:9093", "A list of one: ID, host name, port, no rack. Connect, and send your fetch again with the same offset."],
    ], { after: "If these fields are missing, ask for [metadata](guides/first-conversation/#leader) again." }),
    chapter("lost", "When the offset is gone", "Kafka deletes old records, by default after seven days. If you come back later than that, your offset may be gone."),
    excerpt("gone", "“There's no offset 0.”", talks.gone, ["[0].errorCode", "highWatermark", "records"], ["Error 1, OFFSET_OUT_OF_RANGE, and no hint where to go on. Ask [ListOffsets](#start) again, and choose:", "**-2** continues with the oldest record that's left.", "**-1** skips everything up to now."]),
    section("errors", "Other errors", "You may also get these. For all others, see [Errors and retries](guides/errors-and-retries/).", codes([[74, "FENCED_LEADER_EPOCH", "Your leader epoch is old. Ask for metadata, as for error 6."], [75, "UNKNOWN_LEADER_EPOCH", "This broker hasn't heard of the new leader yet. Wait a moment, and try again."], [100, "UNKNOWN_TOPIC_ID", "The topic is very new, or it was deleted. Ask for metadata."]])),
    section("try", "Try it", "Ask your own broker where *orders* begins:", code(`kwire encode ListOffsets 10 --frame --binary \\
  --set replicaId=-1 --set 'topics[0].name=orders' \\
  --set 'topics[0].partitions[0].timestamp=-2' |
  nc -w 1 localhost 9092 |
  kwire decode ListOffsets 10 --response`)),
  ],
  connections: [
    [
      talks.start,
      talks.first,
      talks.fetch,
      talks.record,
      talks.wait,
      talks.nothing,
      talks.open,
      fetched(13, end, { sessionId }),
      talks.on,
      response("Fetch", 17, 14, { sessionId }),
      talks.close,
      response("Fetch", 17, 15, {}),
      fetch(16, { offset: 1n }),
      talks.moved,
      fetch(17, { offset: 0n }),
      talks.gone,
    ],
  ],
};
