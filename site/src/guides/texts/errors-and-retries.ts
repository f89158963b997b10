import type { StructValue } from "../../../../src/core/layout/index.ts";
import { exercise } from "../exercise/exercise.ts";
import {
  type Block,
  type CodeRow,
  chapter,
  code,
  codes,
  excerpt,
  type Guide,
  python,
  section,
  talk,
  text,
} from "../guide.ts";
import { catalog, type Message, response } from "../message.ts";
import { topicId } from "../orders.ts";

const produced = (correlationId: number, partition: StructValue, more: StructValue): Message =>
  response("Produce", 13, correlationId, {
    responses: [{ topicId, partitionResponses: [{ index: 0, baseOffset: -1n, ...partition }] }],
    ...more,
  });
const talks = {
  moved: produced(
    9,
    { errorCode: 6, currentLeader: { leaderId: 2, leaderEpoch: 5 } },
    { nodeEndpoints: [{ nodeId: 2, host: "kafka-2", port: 9092 }] },
  ),
  wrong: response("OffsetCommit", 9, 10, {
    topics: [{ name: "orders", partitions: [{ partitionIndex: 0, errorCode: 16 }] }],
  }),
  rebalance: response("Heartbeat", 4, 11, { errorCode: 27 }),
  loading: response("InitProducerId", 5, 12, { errorCode: 14, producerId: -1n, producerEpoch: -1 }),
  exists: response("CreateTopics", 7, 13, {
    topics: [{ name: "orders", errorCode: 36, errorMessage: "Topic 'orders' already exists." }],
  }),
  slow: produced(14, { baseOffset: 812n, logStartOffset: 0n }, { throttleTimeMs: 5006 }),
};

/** Codes by what to do. All others: give up. */
const kinds = {
  refreshMetadata: [3, 5, 6, 9, 13, 41, 56, 72, 74, 100, 103],
  findCoordinator: [15, 16],
  rejoin: [22, 25, 27, 79, 110],
  wait: [2, 7, 14, 19, 20, 51, 75, 78, 80, 83, 88, 89, 133],
};
const common = [10, 17, 29, 30, 42, 58, 82, 87, 90];
const special = [1, 35, 45, 70, 71, 84, 106, 113, 120, 122, 123, 129];
/** Without NONE. */
const count = catalog.errors.length - 1;

/** Errors with their meaning, and what to do about them if the chapter doesn't say it. */
function errorTable(errors: readonly number[], title: string, withAction = false): Block {
  const rows = errors.map((code): CodeRow => {
    const { name, about } = catalog.errors.find((error) => error.code === code)!;
    return [code, name, withAction ? about : about.replace(/(?<=[a-z`)]\.) .*$/s, "")];
  });
  return codes(rows, title);
}

const lists = `${Object.entries(kinds)
  .map(([name, errors]) => `${name.replace(/[A-Z]/, "_$&").toUpperCase()} = {${errors.join(", ")}}`)
  .join("\n")}
# 0 is success. The special cases are above.
# For everything else, give up and show the error.`;

const backoff = `def wait(attempt):                              # in ms
    base = min(1000, 100 * 2 ** attempt)        # 100, 200, 400, 800, then always 1000
    return min(1000, base * random.uniform(0.8, 1.2))`;

/** With the Java client's defaults. */
const times: readonly CodeRow[] = [
  [
    "30 s",
    "Produce: TimeoutMs",
    "How long the broker waits for the replicas. Wait a few seconds longer yourself. The Java client doesn't: it uses 30 s for both.",
  ],
  [
    "0.5 s",
    "Fetch: MaxWaitMs",
    "How long the broker waits for new records. Keep it well below your own timeout, or every quiet topic looks like a failure.",
  ],
  [
    "300 s",
    "JoinGroup: RebalanceTimeoutMs",
    "The response comes when all members have joined. The Java client waits 5 s longer than this.",
  ],
  [
    "45 s",
    "JoinGroup: SessionTimeoutMs",
    "Without a heartbeat for this long, you're out of the group. Send one every 3 s.",
  ],
  [
    "600 s",
    "Idle connection",
    "The broker closes it. The Java client does so after 9 minutes, so that it never writes into a closing connection.",
  ],
];

/** The reader learns what to do about each kind of error. */
export const errorsAndRetries: Guide = {
  slug: "errors-and-retries",
  title: "Kafka errors, retries and timeouts",
  lead: [
    `Kafka has ${count} errors. For almost all of them, a client does one of five things. Here they are, with a response for each.`,
  ],
  ends: ["You", "broker"],
  // biome-ignore format: a step is a line
  parts: [
    section("where", "Look at every error code", "An error code takes two bytes. 0 means that all is well. Many responses have one per partition, so part of your request can succeed. Only retry the rest, and [wait a little](#backoff) first."),
    chapter("metadata", "Refresh metadata", "You asked the wrong broker, or the topic is new. Send a Metadata request, then send the same request to the leader that it names."),
    excerpt("moved", "“I don't lead this partition any more.”", talks.moved, ["[0].errorCode", "leaderId", "leaderEpoch", "host", "port"], ["Error 6, NOT_LEADER_OR_FOLLOWER. Nothing was stored.", 'Since version 10, a Produce response also names the new leader, in [tagged fields](guides/messages/#tags). You can send your records there at once, and refresh the metadata later. Fetch [does the same](guides/read-records/#moved).']),
    errorTable(kinds.refreshMetadata, "Errors that need this"),
    chapter("coordinator", "Find the coordinator", "Each [consumer group](guides/consumer-groups/) and each [transactional ID](guides/transactions/) has a broker that looks after it: the coordinator. It has moved. Send FindCoordinator to any broker, then the same request to the new coordinator."),
    talk("wrong", "“I don't look after your group.”", talks.wrong, [
      [4, "Size and header", "", "Correlation ID 10, and a throttle time of 0."],
      [4, "Partition", "0", "OffsetCommit lists all your partitions again."],
      [1, "Error", "16", "NOT_COORDINATOR. It's the same for each partition."],
      [3, "Tagged fields", "0", "The end."],
    ]),
    errorTable(kinds.findCoordinator, "Errors that need this"),
    chapter("rejoin", "Join the group again", "The group has moved on without you. The same request would fail again, so join first."),
    talk("rebalance", "“The group is changing.”", talks.rebalance, [
      [4, "Size and header", "", "Correlation ID 11, and a throttle time of 0."],
      [1, "Error", "27", "REBALANCE_IN_PROGRESS. Stop reading, commit your offsets, then [join again](guides/consumer-groups/#rebalance) with your member ID."],
      [1, "Tagged fields", "0", "The end."],
    ]),
    errorTable(kinds.rejoin, "Errors that need this", true),
    exercise("say-no", "Be the coordinator", "A member sends a Heartbeat request in version 4, with correlation ID {ID}. You aren't the coordinator of its group any more. Write your response.", response("Heartbeat", 4, 300, { errorCode: 16 }), {
      why: {
        errorCode: "NOT_COORDINATOR is 16, or 10 in hex. An error code takes two bytes.",
        throttleTimeMs: "The throttle time comes before the error, in four bytes.",
      },
      done: "Now the member asks any broker for the new coordinator.",
    }),
    chapter("wait", "Wait", "The broker is the right one, but it isn't ready. Wait a moment, then send the same request again. After 7 and 20, it may be stored twice, unless your producer is [idempotent](guides/transactions/)."),
    talk("loading", "“I've only just started.”", talks.loading, [
      [4, "Size and header", "", "Correlation ID 12, and a throttle time of 0."],
      [1, "Error", "14", "COORDINATOR_LOAD_IN_PROGRESS. A broker that has just started says this for a second or two."],
      [2, "Producer", "none", "-1 and -1. After an error, ignore all other fields."],
      [1, "Tagged fields", "0", "The end."],
    ]),
    errorTable(kinds.wait, "Errors that need this"),
    chapter("stop", "Give up", "You'd get the same error again. Show it to the user, with the broker's message if there is one."),
    talk("exists", "“This topic already exists.”", talks.exists, [
      [4, "Size and header", "", "Correlation ID 13, and a throttle time of 0."],
      [3, "Topic", "orders", "Its ID isn't filled in."],
      [1, "Error", "36", "TOPIC_ALREADY_EXISTS. If this was your second attempt, the first one may have worked."],
      [1, "Error message", "", "Text for people. It can change with any release, so don't parse it."],
      [5, "The rest", "", "Partitions, replicas, settings and tag counts."],
    ]),
    errorTable(common, "The most common ones", true),
    section("special", "Special cases", "These need something else.", errorTable(special, "", true)),
    section("code", "All of it in code", "Copy these lists:", python(lists)),
    section("backoff", "Wait longer each time", "If the broker is in trouble, a thousand clients that retry at once make it worse. Double the wait each time, and make it a little random. This is what the Java client does:", python(backoff), text("Don't count attempts. Set a limit for all of them together: the Java producer gives up on a record after two minutes.")),
    section("throttling", "Throttling isn't an error", "If you go over your quota, the request succeeds. The response comes at once, and says how long to pause."),
    talk("slow", "“Stored. Now slow down.”", talks.slow, [
      [3, "Size and header", "", "Correlation ID 14."],
      [4, "Partition", "0", "One topic, one partition."],
      [2, "Error and offset", "0, 812", "Your records are stored."],
      [6, "The rest", "", "As in any Produce response."],
      [1, "Throttle time", "5006 ms", "[For this long](gotchas/#throttle-client), the broker reads nothing from this connection. If you send anyway, your request waits there, and your own timeout is running."],
      [1, "Tagged fields", "0", "The end."],
    ]),
    section("timeouts", "Whose timeout ends first?", "Some requests tell the broker how long it may take. If you stop waiting before that, you miss the response, and don't know what happened.", codes(times)),
    section("try", "Try it", "Look up a code, or an error message from a log:", code(`kwire errors 6
kwire explain "NOT_ENOUGH_REPLICAS"`), text(`Or see [all ${count} errors](errors/).`)),
  ],
};
