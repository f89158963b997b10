import { errorCodes } from "../../../core/messages/index.ts";
import { batch, writeBatches } from "../batch-spec.ts";
import type { ClientCheck } from "../check.ts";
import { type ConsumerCase, defineConsumerChecks } from "../consumer-check.ts";
import type { ConsumerTest } from "../consumer-test.ts";
import { deliver, nameCase, recreateTopic, reverseLists, useOneLeader } from "./common.ts";

const fetchLimit = { batches: 1 };

/** With one batch in each response, a client that has sessions has continued one by the end of the log. */
async function readInSession(test: ConsumerTest): Promise<void> {
  useOneLeader(test.cluster);
  await test.delivered();
  if (test.cluster.fetchSessions.incrementalCount === 0)
    test.state.reportAbsence("The client doesn't use fetch sessions.");
}

function moveAfterFirstBatch({ cluster, script }: ConsumerTest): void {
  const log = cluster.getPartition("a-0");
  script.after("Fetch", "each", (_response, { lines }) => {
    if (log.leader === 1 && lines.some(({ partition }) => partition === log.name)) log.moveLeader(2);
  });
}

/** How a consumer keeps its position while leaders, sessions and logs change. */
export const FETCH_CHECKS: readonly ClientCheck[] = defineConsumerChecks(
  "fetch",
  [],
  [
    {
      id: "metadata-order",
      rule: "match-by-name",
      story: "Metadata lists brokers, topics and partitions in reverse.",
      topics: ["a", "b"],
      run: ({ script }) => script.after("Metadata", "each", reverseLists),
    },
    {
      id: "other-order",
      rule: "match-by-name",
      story: "Fetch and ListOffsets list topics and partitions in reverse.",
      topics: ["a", "b"],
      run({ cluster, script }) {
        useOneLeader(cluster);
        script.after("Fetch", "each", reverseLists);
        script.after("ListOffsets", "each", reverseLists);
      },
    },
    {
      id: "leader-moves",
      rule: "deliver-in-order",
      story: "After its first batch, a partition moves to a node from which the consumer already fetches.",
      mayGiveUp: true,
      cluster: { fetchLimit },
      run: moveAfterFirstBatch,
    },
    {
      id: "leader-named",
      rule: "deliver-in-order",
      story: "A partition moves after its first batch, and the error names the new leader.",
      mayGiveUp: true,
      cluster: { fetchLimit, namesLeaders: true },
      run: moveAfterFirstBatch,
    },
    {
      id: "leader-moves-at-start",
      rule: "follow-leader",
      story: "The leader moves just before the consumer asks for the earliest offset.",
      mayGiveUp: true,
      partitionCount: 1,
      startOffset: 50n,
      faults: ["ListOffsets times=1 move-leader"],
    },
    {
      id: "one-partition-fails",
      rule: "keep-position",
      story: "In one response, two partitions have records and one has a retriable error.",
      mayGiveUp: true,
      cluster: { fetchLimit },
      run({ cluster, script }) {
        useOneLeader(cluster);
        script.refuse("Fetch a-1", 2, errorCodes.NOT_LEADER_OR_FOLLOWER);
      },
    },
    ...(["KAFKA_STORAGE_ERROR", "UNKNOWN_TOPIC_OR_PARTITION"] as const).map(
      (error): ConsumerCase => ({
        id: nameCase(error),
        rule: "keep-position",
        story: `After the first batch, one Fetch gets ${error}.`,
        mayGiveUp: true,
        partitionCount: 1,
        cluster: { fetchLimit },
        run: ({ script }) => script.refuse("Fetch a-0", 2, errorCodes[error]),
      }),
    ),
    {
      id: "connection-lost",
      rule: "keep-position",
      story: "The connection closes in the middle of a Fetch response.",
      mayGiveUp: true,
      partitionCount: 1,
      cluster: { fetchLimit },
      faults: ["Fetch skip=1 times=1 truncate"],
    },
    {
      id: "throttled",
      rule: "deliver-in-order",
      story: "The first Fetch exceeds a quota, so its response has no topics.",
      partitionCount: 1,
      run({ script }) {
        script.after("Fetch", 1, (response, call) => {
          Object.assign(response, { throttleTimeMs: 200, sessionId: 0, responses: [] });
          call.lines.length = 0;
          call.addLine(undefined, "", 0, "throttled, without topics");
        });
      },
    },
    {
      id: "session-partly-idle",
      rule: "session-changes",
      story: "In a fetch session, only one partition at a time gets new records.",
      cluster: { fetchLimit },
      async run(test) {
        await readInSession(test);
        for (const log of test.deliveries.logs) {
          writeBatches(log, [batch([0])]);
          await test.delivered();
        }
      },
    },
    {
      id: "session-evicted",
      rule: "session-lost",
      story: "The broker forgets the consumer's fetch session.",
      cluster: { fetchLimit },
      async run(test) {
        await readInSession(test);
        test.cluster.fetchSessions.evict();
        test.write([batch([0]), batch([1]), batch([2])]);
      },
    },
    {
      id: "session-response-lost",
      rule: "session-epoch",
      story: "A response of a fetch session is lost, so the broker's epoch is ahead.",
      mayGiveUp: true,
      cluster: { fetchLimit },
      async run(test) {
        await readInSession(test);
        test.script.after("Fetch", 1, deliver("close"));
        test.write();
      },
    },
    {
      id: "log-truncated",
      rule: "detect-truncation",
      story: "After an unclean election, the last three records are replaced by five others.",
      partitionCount: 1,
      async run(test) {
        await test.delivered();
        const log = test.cluster.getPartition("a-0");
        log.batches.length = 1;
        log.moveLeader(2);
        test.deliveries.followTruncation(log);
        test.write([batch([0, 1, 2]), batch([3, 4])]);
      },
    },
    {
      id: "topic-recreated",
      rule: "recreated-topic",
      story: "The topic is created again, with a new ID, leader epoch 0 and a shorter log.",
      partitionCount: 1,
      async run(test) {
        await test.delivered();
        recreateTopic(test.cluster);
        test.deliveries.followRecreation(test.cluster.getPartition("a-0"));
        test.write();
      },
    },
  ],
);
