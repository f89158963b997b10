import { exercise } from "../exercise/exercise.ts";
import { chapter, codes, excerpt, type Guide, section, talk } from "../guide.ts";
import { request } from "../message.ts";
import { clientId } from "../orders.ts";
import { Recording } from "../recording.ts";

const recording = new Recording("share-groups");
const join = recording.find(7, "ShareGroupHeartbeat");
const heartbeat = recording.find(11, "ShareGroupHeartbeat");
const firstFetch = recording.find(14, "ShareFetch");
const acknowledgement = recording.find(16, "ShareAcknowledge");
const secondFetch = recording.find(17, "ShareFetch");
const close = recording.find(20, "ShareAcknowledge");
const leave = recording.find(21, "ShareGroupHeartbeat");

const acknowledgementBatches = [{ firstOffset: 3n, lastOffset: 5n, acknowledgeTypes: [2, 1, 1] }];
const nextAcknowledgement = request(
  "ShareAcknowledge",
  2,
  { correlationId: 300, clientId },
  {
    groupId: "packing",
    memberId: "Zw42gcUsQT6bCHtBpgXT7Q",
    shareSessionEpoch: 5,
    topics: [{ topicId: "mCCz0d0lRlmMteHCs68xNg", partitions: [{ acknowledgementBatches }] }],
  },
);
const ACQUIRED = ["baseOffset", "recordsCount", "firstOffset", "lastOffset", "deliveryCount"];
const WITH_COORDINATOR = ["You", "coordinator"] as const;

/** Java's share consumer accepts, releases and rejects a record. */
export const shareGroups: Guide = {
  slug: "share-groups",
  title: "Kafka share groups, byte by byte",
  lead: [
    "A share group reads a topic like a queue. Several members can read one partition: the broker locks records for a member, which then acknowledges each of them.",
    "These bytes were recorded from Java's share consumer and Kafka 4.4. The topic *orders* has one batch of three records.",
  ],
  ends: ["You", "leader"],
  recording,
  diagram: [
    {
      ends: ["You", "Broker"],
      lines: [
        ["join", "join", "out"],
        ["assigned", "partition 0", "in"],
        ["fetch", "ShareFetch", "out"],
        ["acquired", "offsets 0 to 2", "in"],
        ["results", "acknowledge", "out"],
        ["stored", "stored", "in"],
        ["more", "ShareFetch", "out"],
        ["again", "offset 1 again", "in"],
        ["close", "close the session", "out"],
        ["leave", "leave", "out"],
      ],
    },
  ],
  // biome-ignore format: a step is a line
  parts: [
    chapter("member", "Join the group", "[Find the coordinator](guides/consumer-groups/#coordinator) as for a consumer group, with key type 0. Then send it heartbeats."),
    excerpt("join", "“I'd like to read *orders*.”", join.request, ["groupId", "memberId", "memberEpoch", "subscribedTopicNames[0]"], ["Generate a random UUID as your member ID, and write it in URL-safe base64 without padding. Epoch 0 joins the group.", "In later heartbeats, send the epoch of the last response. Send null for the topics unless they change.", "**After an error or a lost response, send the topics again.** Otherwise, Kafka doesn't repeat an assignment that you have missed."], WITH_COORDINATOR),
    excerpt("assigned", "“Read partition 0.”", heartbeat.response, ["memberEpoch", "heartbeatIntervalMs", "topicId", "partitions[0]"], ["The first response had an empty assignment, because the group was new. This is the second one, 5 seconds later.", "Other members can get the same partition. A null assignment means that nothing has changed."], WITH_COORDINATOR),
    chapter("acquire", "Acquire records", "Fetch from the partition's leader. You send no offset, because the broker chooses the records. A new group starts at the end of the log, but this one has the [group setting](formats/share-group-settings/) `share.auto.offset.reset=earliest`. By default, a group also gets the records of aborted transactions."),
    talk("fetch", "“Give me some records.”", firstFetch.request, [
      [6, "Size and header", "", "API key 78, version 2, correlation ID 26."],
      [2, "Group and member", "packing", "As in the heartbeat."],
      [1, "Session epoch", "0", "0 opens a share session on this broker. This isn't your member epoch."],
      [3, "Wait and sizes", "", "Wait up to 500 ms for at least 1 byte, and return up to 50 MB."],
      [2, "Records and batch size", "500", "How many records you want, and how many in each acquired range."],
      [1, "Acquire mode", "0", "0 lets the broker exceed that number to finish a batch. 1 makes it a strict limit."],
      [1, "Renewing locks?", "no", "A request that renews locks fetches nothing."],
      [4, "Topic and partition", "", "Adds partition 0 of *orders* to the session."],
      [1, "Acknowledgements", "none", "Later fetches can have some, which saves a request. The first one can't."],
      [4, "The rest", "", "No partitions to remove from the session, and no tagged fields."],
    ]),
    excerpt("acquired", "“0 to 2 are yours for 30 seconds.”", firstFetch.response, ["acquisitionLockTimeoutMs", ...ACQUIRED], ["After the [record batches](guides/record-batches/), `AcquiredRecords` lists the offsets that are locked for you. Each range includes its last offset."]),
    chapter("acknowledge", "Acknowledge them", "Give each acquired offset one of these types before its lock expires:", codes([
      [0, "Gap", "The offset has no record, or only a control record."],
      [1, "Accept", "You have processed the record."],
      [2, "Release", "You failed, but another attempt may work."],
      [3, "Reject", "The record can't be processed. The group won't get it again."],
      [4, "Renew", "You need more time. This needs v2 and `IsRenewAck`."],
    ])),
    talk("results", "“Accept, release, reject.”", acknowledgement.request, [
      [6, "Size and header", "", "API key 79, version 2, correlation ID 28."],
      [2, "Group and member", "packing", "Only the member that holds a record can acknowledge it."],
      [1, "Session epoch", "1", "One more than in your last request. ShareFetch and ShareAcknowledge use the same counter."],
      [1, "Renewing locks?", "no", "None of the types is 4."],
      [4, "Topic and partition", "", "Partition 0 of *orders*."],
      [3, "Offsets", "0 to 2", "One range. If you send several, sort them by offset and don't let them overlap."],
      [4, "Types", "1, 2, 3", "One for each offset. A single type would apply to the whole range."],
      [4, "Tagged fields", "0", "End of the range, the partition, the topic and the request."],
    ]),
    excerpt("stored", "“Stored.”", acknowledgement.response, ["partitionIndex", "[0].errorCode"], ["Each partition has its own error code. If you acknowledge in a ShareFetch request, read `AcknowledgeErrorCode` instead."]),
    chapter("redelivery", "Get a record again", "If a record is released or its lock expires, any member that reads the partition can get it. By default, the broker gives up after 5 deliveries."),
    excerpt("more", "“More, please.”", secondFetch.request, ["shareSessionEpoch", "topics"], ["The session remembers your partitions, so the list of topics is empty."]),
    excerpt("again", "“Offset 1, for the second time.”", secondFetch.response, ACQUIRED, ["The broker sends the whole batch again, with all three records. Only offset 1 is yours.", "**Skip every record that isn't in `AcquiredRecords`.** Otherwise, you process the accepted and the rejected record again."]),
    exercise("acknowledge-next", "Acknowledge the next records", "A ShareFetch request with session epoch 4 got you offsets 3 to 5. The first record needs another attempt, and the other two are done. Change the request below, keeping one range, and give it correlation ID {ID}.", nextAcknowledgement, {
      given: acknowledgement.request.traced.bytes,
      why: {
        shareSessionEpoch: "Both APIs use the same counter, so the next epoch is 5.",
        lastOffset: "The range includes its last offset: send 5.",
        "acknowledgeTypes[0]": "Release offset 3 with type 2, so that it's delivered again.",
      },
      done: "Offsets 4 and 5 are done. Offset 3 will be delivered again.",
    }),
    chapter("stop", "Leave", "Close your session on each broker, then leave the group."),
    excerpt("close", "“I'm done here.”", close.request, ["shareSessionEpoch", "topics"], ["Epoch -1 closes the session, and releases the records that you still hold. So does closing the connection."]),
    excerpt("leave", "“Goodbye.”", leave.request, ["memberEpoch"], ["Member epoch -1 leaves the group."], WITH_COORDINATOR),
    section("errors", "Errors", "", codes([
      [121, "INVALID_RECORD_STATE", "You don't hold the record, usually because its lock has expired. It may be delivered again."],
      [122, "SHARE_SESSION_NOT_FOUND", "Open a new session: send ShareFetch with epoch 0 and all your partitions on this broker."],
      [123, "INVALID_SHARE_SESSION_EPOCH", "Your counter differs from the broker's. Open a new session."],
      [133, "SHARE_SESSION_LIMIT_REACHED", "The broker has no room for another session. Wait, then send epoch 0 again."],
    ])),
  ],
};
