import type { StructValue } from "../../../../src/core/layout/index.ts";
import { encodeMessage } from "../../../../src/core/protocol/index.ts";
import { exercise } from "../exercise/exercise.ts";
import { chapter, code, codes, excerpt, type Guide, section, table, talk, time } from "../guide.ts";
import { catalog, type Message, request, response } from "../message.ts";
import { clientId, topicId } from "../orders.ts";

const groupId = "billing";
const memberId = "my-app-0b6f1c9e-3a57-4d21-9c84-7e52d8a1f603";
const newId = "7qRJaDFLQyyeGCjpkEgdZg";

/** What members tell each other: a version, then the message. */
function inner(name: string, value: StructValue): Uint8Array {
  return Uint8Array.from([0, 0, ...encodeMessage(catalog.layout(name, 0), value)]);
}
const metadata = inner("ConsumerProtocolSubscription", { topics: ["orders"] });
const assignment = inner("ConsumerProtocolAssignment", {
  assignedPartitions: [{ topic: "orders", partitions: [0, 1] }],
});

const ask = (api: string, version: number, correlationId: number, body: StructValue): Message =>
  request(api, version, { correlationId, clientId }, { groupId, ...body });
const protocolType = "consumer";
const join = (correlationId: number, memberId: string): Message =>
  ask("JoinGroup", 9, correlationId, {
    sessionTimeoutMs: 45000,
    rebalanceTimeoutMs: 60000,
    memberId,
    protocolType,
    protocols: [{ name: "range", metadata }],
  });
const joined = { generationId: 1, protocolType, protocolName: "range", leader: memberId, memberId };
const sync = (correlationId: number, assignments: StructValue[]): Message =>
  ask("SyncGroup", 5, correlationId, { generationId: 1, memberId, protocolType, protocolName: "range", assignments });
const alive = (correlationId: number): Message => ask("Heartbeat", 4, correlationId, { generationId: 1, memberId });
const commit = (correlationId: number, generation: number, offset: bigint): Message =>
  ask("OffsetCommit", 9, correlationId, {
    generationIdOrMemberEpoch: generation,
    memberId,
    topics: [
      {
        name: "orders",
        partitions: [{ partitionIndex: 0, committedOffset: offset, committedLeaderEpoch: 0, committedMetadata: "" }],
      },
    ],
  });

/* The new protocol */
const partitions = (...own: number[]): StructValue[] => [{ topicId, partitions: own }];
const beat = (correlationId: number, body: StructValue): Message =>
  ask("ConsumerGroupHeartbeat", 1, correlationId, { memberId: newId, memberEpoch: 2, topicPartitions: null, ...body });
const beaten = (correlationId: number, topicPartitions?: StructValue[], memberEpoch = 2): Message =>
  response("ConsumerGroupHeartbeat", 1, correlationId, {
    memberId: newId,
    memberEpoch,
    heartbeatIntervalMs: memberEpoch < 0 ? 0 : 5000,
    assignment: topicPartitions ? { topicPartitions } : null,
  });

const talks = {
  find: request("FindCoordinator", 6, { correlationId: 20, clientId }, { keyType: 0, coordinatorKeys: [groupId] }),
  found: response("FindCoordinator", 6, 20, {
    coordinators: [{ key: groupId, nodeId: 1, host: "localhost", port: 9092, errorMessage: "" }],
  }),
  join: join(21, ""),
  id: response("JoinGroup", 9, 21, { errorCode: 79, protocolName: null, leader: "", memberId }),
  again: join(22, memberId),
  lead: response("JoinGroup", 9, 22, { ...joined, members: [{ memberId, metadata }] }),
  split: sync(23, [{ memberId, assignment }]),
  mine: response("SyncGroup", 5, 23, { protocolType, protocolName: "range", assignment }),
  follow: sync(23, []),
  place: request(
    "OffsetFetch",
    9,
    { correlationId: 24, clientId },
    { groups: [{ groupId, topics: [{ name: "orders", partitionIndexes: [0, 1] }] }], requireStable: true },
  ),
  unset: response("OffsetFetch", 9, 24, {
    groups: [
      {
        groupId,
        topics: [
          {
            name: "orders",
            partitions: [0, 1].map((partitionIndex) => ({ partitionIndex, committedOffset: -1n, metadata: "" })),
          },
        ],
      },
    ],
  }),
  alive: alive(25),
  fine: response("Heartbeat", 4, 25, {}),
  commit: commit(26, 1, 1n),
  saved: response("OffsetCommit", 9, 26, { topics: [{ name: "orders", partitions: [{ partitionIndex: 0 }] }] }),
  change: response("Heartbeat", 4, 27, { errorCode: 27 }),
  leave: ask("LeaveGroup", 5, 28, { members: [{ memberId }] }),
  enter: beat(30, {
    memberEpoch: 0,
    rebalanceTimeoutMs: 60000,
    subscribedTopicNames: ["orders"],
    topicPartitions: [],
  }),
  given: beaten(30, partitions(0, 1)),
  hold: beat(31, { topicPartitions: partitions(0, 1) }),
  less: beaten(32, partitions(0)),
  back: beat(33, { topicPartitions: partitions(0) }),
  bye: beat(34, { memberEpoch: -1 }),
};

/** The reader joins a group, with the classic and with the new protocol. */
export const consumerGroups: Guide = {
  slug: "consumer-groups",
  title: "Kafka consumer groups, byte by byte",
  lead: [
    "A busy topic can be too much for one consumer. In a group, several share its partitions, and when one of them stops, the others take over.",
    "Steps 1 to 8 use the classic protocol. The versions shown here need Kafka 3.9 or later; send older versions to older brokers. If all of yours run Kafka 4.0 or later, [step 9](#new) is simpler.",
  ],
  ends: ["You", "coordinator"],
  diagram: [
    {
      ends: ["You", "Coordinator"],
      lines: [
        ["find", "FindCoordinator", "out"],
        ["found", "broker 1", "in"],
        ["join", "JoinGroup", "out"],
        ["id", "your ID", "in"],
        ["again", "JoinGroup", "out"],
        ["lead", "you lead", "in"],
        ["split", "SyncGroup", "out"],
        ["mine", "0 and 1", "in"],
        ["place", "OffsetFetch", "out"],
        ["alive", "Heartbeat", "out"],
        ["commit", "OffsetCommit", "out"],
        ["change", "rebalance", "in"],
        ["leave", "LeaveGroup", "out"],
      ],
    },
    {
      ends: ["New protocol", ""],
      lines: [
        ["enter", "join", "out"],
        ["given", "0 and 1", "in"],
        ["hold", "got them", "out"],
        ["less", "keep 0", "in"],
        ["back", "gave 1 back", "out"],
        ["bye", "leave", "out"],
      ],
    },
  ],
  // biome-ignore format: a step is a line
  parts: [
    chapter("coordinator", "Find the coordinator", "Each group has a broker that looks after it: the coordinator. Any broker can tell you which one it is."),
    talk("find", "“Who looks after *billing*?”", talks.find, [
      [6, "Size and header", "", "API key 10, version 6, correlation ID 20."],
      [1, "Key type", "0", "0 is a group, 1 is a [transactional ID](guides/transactions/#coordinator)."],
      [2, "Group ID", "billing", "Any name you like. Everyone who sends the same name is in the same group."],
      [1, "Tagged fields", "0", "End of the request."],
    ], { ends: ["You", "any broker"] }),
    talk("found", "“Broker 1.”", talks.found, [
      [4, "Header and throttle time", "", "Correlation ID 20, no throttling."],
      [2, "Group ID", "billing", "One group."],
      [3, "Coordinator", "localhost:9092", "Broker ID, host name, port. All requests below go there. Open a connection just for them, so that a waiting fetch can't block them."],
      [2, "Error", "0", "And its message, empty. On a new cluster, you may get 15 first: wait a moment and ask again."],
      [2, "Tagged fields", "0", "End of the coordinator and the response."],
    ], { ends: ["You", "broker"] }),
    chapter("member", "Join the group", "You join in two tries: the first one gets you an ID, the second one gets you in."),
    talk("join", "“I'd like to read *orders*.”", talks.join, [
      [6, "Size and header", "", "API key 11, version 9, correlation ID 21."],
      [1, "Group ID", "billing", "The group you want to join."],
      [1, "Session timeout", "45 seconds", "If the coordinator doesn't hear from you for this long, others get your partitions."],
      [1, "Rebalance timeout", "1 minute", "How long the others wait for you when the group changes."],
      [1, "Member ID", "", "Empty: you don't have one yet."],
      [1, "Instance ID", "none", "A fixed name, if you want your partitions back after a restart."],
      [1, "Protocol type", "consumer", "Others, such as Kafka Connect, use groups too."],
      [2, "Assignor", "range", "A way to split the partitions. All members must have one in common."],
      [1, "Size of the metadata", "18", "`13` is 19, minus one. The coordinator doesn't read these bytes. It passes them on to the member that splits the partitions."],
      [1, "Version", "0", "The metadata is a small message of its own. It starts with [its version](gotchas/#embedded-version)."],
      [0, "Different lengths", "", "This message is [not flexible](guides/messages/#flexible). An array starts with four bytes of count and a string with two of length, without “plus one”. There are no tagged fields."],
      [2, "Topics", "orders", "What you want to read."],
      [1, "User data", "none", "Four times `ff` is null."],
      [1, "Tagged fields", "0", "End of the assignor. You're back in the request."],
      [2, "Reason", "none", "Why you join, for the broker's log. Then the last tag count."],
    ]),
    excerpt("id", "“Use this ID.”", talks.id, ["errorCode", "memberId"], ["79 is MEMBER_ID_REQUIRED. Nothing has failed: keep the ID, and ask again."]),
    excerpt("again", "“It's me.”", talks.again, ["memberId"], ["The same request, now with your ID.", "The response can take a while, because the coordinator waits for other members: 3 seconds in a new group, later up to the rebalance timeout."]),
    talk("lead", "“You're in. You lead.”", talks.lead, [
      [5, "Header, throttle time, error", "0", "All is well."],
      [1, "Generation", "1", "Goes up each time the group changes. You send it back from now on."],
      [2, "Assignor", "range", "The one that all members have."],
      [1, "Leader", "you", "This is your own ID, so you split the partitions."],
      [1, "Skip the split?", "no", "If this is 1, nothing has to move: send an empty list in the next request."],
      [1, "Member ID", "you", "Your ID again."],
      [1, "Number of members", "1", "Only the leader gets this list. For all others, it's empty."],
      [2, "Member 1", "you", "Member ID and instance ID."],
      [5, "Metadata", "orders", "The bytes that this member sent when it joined."],
      [2, "Tagged fields", "0", "End of the member and the response."],
    ]),
    chapter("partitions", "Split the partitions", "Here, *orders* has two partitions. You're alone, so you take both."),
    talk("split", "“I take 0 and 1.”", talks.split, [
      [6, "Size and header", "", "API key 14, version 5, correlation ID 23."],
      [4, "Who you are", "", "Group, generation, member ID, no instance ID."],
      [2, "Assignor", "range", "As in the response."],
      [2, "For member 1", "you", "One entry for each member. Split as you like, but give each partition to only one of them."],
      [2, "Size and version", "", "Again a small message of its own, version 0."],
      [2, "Topic", "orders", "One topic."],
      [3, "Partitions", "0, 1", "Two partitions."],
      [3, "The rest", "", "No user data. The last tag counts."],
    ]),
    talk("mine", "“You have 0 and 1.”", talks.mine, [
      [5, "Header, throttle time, error", "0", "All is well."],
      [2, "Assignor", "range", "As before."],
      [2, "Size and version", "", "The bytes that the leader sent for you."],
      [5, "Your partitions", "orders: 0, 1", "These are yours. Nobody else in the group reads them."],
      [2, "The rest", "", "No user data. End of the response."],
    ]),
    excerpt("follow", "If you don't lead", talks.follow, ["generationId", "assignments"], ["Send the same request with an empty list. The response comes when the leader has sent the partitions."]),
    chapter("position", "Find your place", "Perhaps someone has read these partitions before you. Ask how far they got."),
    talk("place", "“Where did we stop?”", talks.place, [
      [6, "Size and header", "", "API key 9, version 9, correlation ID 24."],
      [2, "Group ID", "billing", "One group."],
      [2, "Member", "none", "Only for the new protocol."],
      [2, "Topic", "orders", "One topic."],
      [3, "Partitions", "0, 1", "Both of yours."],
      [2, "Tagged fields", "0", "End of the topic and the group."],
      [1, "Only stable offsets?", "yes", "If a transaction is about to change an offset, you get error 88: try again."],
      [1, "Tagged fields", "0", "End of the request."],
    ]),
    excerpt("unset", "“Nobody has read them yet.”", talks.unset, ["[0].committedOffset", "[1].committedOffset"], ['Offset -1 isn\'t an error. Nothing is committed, so [choose where to start](guides/read-records/#where). Then fetch your partitions from their leaders.']),
    chapter("stay", "Stay in the group", "Send a heartbeat every 3 seconds, even while you're busy with a record."),
    talk("alive", "“I'm still here.”", talks.alive, [
      [6, "Size and header", "", "API key 12, version 4, correlation ID 25."],
      [5, "Who you are", "", "Group, generation, member ID, no instance ID."],
    ]),
    excerpt("fine", "“Good.”", talks.fine, ["errorCode"], ["Other numbers are [errors](#errors)."]),
    chapter("save", "Commit your offset", "You've read the record at offset 0. Save where to go on, so that nobody has to read it again."),
    talk("commit", "“Next is offset 1.”", talks.commit, [
      [6, "Size and header", "", "API key 8, version 9, correlation ID 26."],
      [4, "Who you are", "", "Group, generation, member ID, no instance ID."],
      [4, "Topic and partition", "orders, 0", "One of each."],
      [1, "Offset", "1", "The *next* record, not the last one you've read."],
      [1, "Leader epoch", "0", "Send the leader epoch of the last batch that you've read, or -1 if you don't know it."],
      [4, "The rest", "", "An empty comment, and the last tag counts."],
    ]),
    excerpt("saved", "“Saved.”", talks.saved, ["[0].errorCode"], ["Each partition has its own error code."]),
    exercise("commit-next", "Commit another offset", "The group is now in generation 3, and you've just read the record at offset 99. Below is your last OffsetCommit request. Change it, and give it correlation ID {ID}.", commit(300, 3, 100n), {
      given: talks.commit.traced.bytes,
      why: {
        generationIdOrMemberEpoch: "This is the generation, 3. With another one, you get error 22.",
        committedOffset: "Commit the next offset, not the one that you've read: 100, or 64 in hex. It takes eight bytes.",
      },
      done: "After a restart, the group goes on with the record at offset 100.",
    }),
    chapter("rebalance", "When the group changes", "A second member, B, joins. Everyone stops, you split the partitions again, and everyone goes on:", time("A rebalance with the classic protocol", [["You", [2, "reads 0 and 1", "reads"], [1, "joins again"], [1, "splits"], [1, "reads 0", "reads"]], ["B", [1, "joins"], [3, "waits", "waits"], [1, "reads 1", "reads"]]])),
    excerpt("change", "“The group is changing.”", talks.change, ["errorCode"], ["Error 27, REBALANCE_IN_PROGRESS, in response to a heartbeat. Stop reading, commit your offsets, and join again with your ID. B's request has been waiting for this.", "Both of you get generation 2. You still lead, so you send two entries in SyncGroup: 0 for you, 1 for B. B asks for the offset of partition 1 and goes on where you stopped."]),
    chapter("end", "Leave", "Tell the coordinator when you shut down. If you don't, nobody reads your partitions until the session timeout is over."),
    talk("leave", "“I'm leaving.”", talks.leave, [
      [6, "Size and header", "", "API key 13, version 5, correlation ID 28."],
      [1, "Group ID", "billing", "The group you're in."],
      [2, "Member", "you", "A list of one."],
      [4, "The rest", "", "No instance ID, no reason. The last tag counts."],
    ]),
    section("errors", "Errors", "They mean the same in all of these requests. For all others, see [Errors and retries](guides/errors-and-retries/).", codes([[14, "COORDINATOR_LOAD_IN_PROGRESS", "The coordinator isn't ready. Wait a moment, and send the request again."], [15, "COORDINATOR_NOT_AVAILABLE", "There's no coordinator yet. Wait a moment, and find it again."], [16, "NOT_COORDINATOR", "Another broker is the coordinator now. Find it again."], [22, "ILLEGAL_GENERATION", "The group went on without you. Stop reading, and join again."], [25, "UNKNOWN_MEMBER_ID", "You were away for too long, or committed to an active group without joining. Stop reading, and join with an empty ID."], [27, "REBALANCE_IN_PROGRESS", "The group is changing. Join again."]])),
    chapter("new", "The new protocol", "Since Kafka 4.0, one request does all of this: ConsumerGroupHeartbeat. The coordinator splits the partitions. You still have to find it. You commit offsets as before, with the member epoch instead of the generation."),
    talk("enter", "“I'm new, and I read *orders*.”", talks.enter, [
      [6, "Size and header", "", "API key 68, version 1, correlation ID 30."],
      [1, "Group ID", "billing", "As before."],
      [1, "Member ID", "", "Make it up: any random UUID. Keep it until you stop."],
      [1, "Member epoch", "0", "0 means that you want to join."],
      [2, "Instance ID, rack", "none", "Both are optional."],
      [1, "Rebalance timeout", "1 minute", "How long you may take to give a partition back."],
      [2, "Topics", "orders", "What you want to read."],
      [2, "Pattern, assignor", "none", "You could send a regular expression instead of names, and choose how to split."],
      [1, "Your partitions", "none", "`01` is an empty list. When you join, null isn't allowed here."],
      [1, "Tagged fields", "0", "End of the request."],
    ]),
    talk("given", "“Take 0 and 1.”", talks.given, [
      [3, "Size and header", "", "Correlation ID 30."],
      [3, "Throttle time, error", "0", "All is well."],
      [1, "Member ID", "", "Yours."],
      [1, "Member epoch", "2", "Send this number from now on. When you get a new one, send that."],
      [1, "Heartbeat interval", "5 seconds", "Send the next heartbeat after this time."],
      [1, "Assignment", "yes", "`01`: [it follows](gotchas/#nullable-struct). `ff`: nothing has changed."],
      [2, "Topic", "orders", "One topic, by its ID."],
      [3, "Partitions", "0, 1", "Start reading."],
      [3, "Tagged fields", "0", "End of the topic, the assignment and the response."],
    ]),
    excerpt("hold", "“I have 0 and 1.”", talks.hold, ["memberEpoch", "partitions", "partitions[0]", "partitions[1]"], ["Confirm this at once. After that, a heartbeat only needs the group, your ID and the epoch. Everything else is null, and the timeout is -1: [“not changed”](gotchas/#null-is-unchanged).", "**After an error or a lost response, send all fields again**, with the partitions that you hold. Otherwise, Kafka doesn't repeat an assignment that you have missed, and can fence you."]),
    excerpt("less", "“Keep 0.”", talks.less, ["partitions", "partitions[0]"], ["B has joined. Partition 1 isn't in your list any more: stop reading it, and commit its offset. Don't stop reading 0."]),
    excerpt("back", "“I have 0.”", talks.back, ["partitions", "partitions[0]"], ["Report what's left. You get a new epoch, and B gets partition 1 with its next heartbeat."]),
    excerpt("bye", "“Goodbye.”", talks.bye, ["memberEpoch"], ["Epoch -1, and you're out.", "If you get error 25 or 110, FENCED_MEMBER_EPOCH, you're out as well. Stop reading, and join again with epoch 0."]),
    section("compare", "Which one?", "If the broker lists API 68, use the new protocol. It's less work, and a rebalance only stops the partitions that move:", time("A rebalance with the new protocol", [["You", [2, "reads 0 and 1", "reads"], [3, "reads 0", "reads"]], ["B", [1, "joins"], [2, "waits", "waits"], [2, "reads 1", "reads"]]]), table(["Protocol", "Classic", "New"], [["Works with", "all brokers", "Kafka 4.0 and later"], ["Requests", "JoinGroup, SyncGroup, Heartbeat, LeaveGroup", "ConsumerGroupHeartbeat"], ["Splits the partitions", "a member, the leader", "the coordinator"], ["Makes up the member ID", "the coordinator", "you"], ["In a rebalance", "everyone stops, unless the assignor is a cooperative one", "only moved partitions stop"]])),
    section("try", "Try it", "Ask your own broker for a coordinator:", code(`kwire encode FindCoordinator 6 --frame --binary \\
  --set 'coordinatorKeys[0]=billing' |
  nc -w 1 localhost 9092 |
  kwire decode FindCoordinator 6 --response`)),
  ],
  connections: [
    [
      talks.find,
      talks.found,
      talks.join,
      talks.id,
      talks.again,
      talks.lead,
      talks.split,
      talks.mine,
      talks.place,
      talks.unset,
      talks.alive,
      talks.fine,
      talks.commit,
      talks.saved,
      alive(27),
      talks.change,
      talks.leave,
      response("LeaveGroup", 5, 28, { members: [{ memberId, groupInstanceId: null }] }),
    ],
    [
      talks.enter,
      talks.given,
      talks.hold,
      beaten(31),
      beat(32, {}),
      talks.less,
      talks.back,
      beaten(33, undefined, 3),
      talks.bye,
      beaten(34, undefined, -1),
    ],
  ],
};
