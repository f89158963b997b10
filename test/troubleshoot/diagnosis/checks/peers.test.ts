// The checks in checks/peers, just below and just above their thresholds.
import { describe } from "vitest";
import { newTopicId } from "../../../../src/core/messages/index.ts";
import { beMember, every, type Membership } from "../member.ts";
import { type Peer, range } from "../script.ts";
import { verdicts } from "../verdicts.ts";

describe("hot-partition: records with keys", () => {
  verdicts(
    { hot: 100, others: 0, keys: 1, leaders: [1, 1, 1], members: 2 },
    (script, { hot, others, keys, leaders, members }) => {
      for (const i of range(members))
        beMember(script.connect(`reader-${i}`), { id: `m${i}`, partitions: [i], until: 3 }).read(2, 0, i ? 0 : hot, {
          partition: i,
        });
      const app = script.connect("app").leaders(0, leaders);
      app.produce(1, { keys: range(hot).map((i) => `a${i % keys}`) });
      if (others) app.produce(1, { partition: 1, keys: range(others).map((i) => `b${i}`) });
    },
    [
      [
        {},
        "problem hot-partition",
        [
          "Partition 0 gets all records of topic `orders`",
          "The partition got 100 of 100 records, although the topic has 3 partitions. One consumer has to handle them.",
          "In a sample, 100 % of the records have the same key.",
          "Group `g` has 2 members, but only one of them reads this partition.",
          "Let client `app` send a key that varies. If the order doesn't matter, send a null key.",
        ],
      ],
      [{ members: 1 }, "note hot-partition"],
      [{ members: 0 }, "note hot-partition"],
      [{ hot: 99 }, "nothing"],
      [{ others: 11 }, "problem hot-partition"],
      [{ others: 12 }, "note hot-partition"],
      [{ others: 42 }, "note hot-partition"],
      [{ others: 43 }, "nothing"],
      [{ keys: 50 }, "note hot-partition"],
      [{ leaders: [1] }, "nothing"],
      [{ leaders: [1, 1], others: 5 }, "problem hot-partition"],
      [{ leaders: [1, 1], others: 6 }, "nothing"],
      // The capture doesn't have the other leader.
      [{ leaders: [1, 1, 2] }, "nothing"],
    ],
  );
});

describe("hot-partition: records without keys", () => {
  verdicts(
    { size: 32_768, seconds: 20.1 },
    (script, { size, seconds }) => {
      const app = script.connect("app").leaders(0, [1, 1, 1]);
      for (const at of [0, seconds]) app.produce(at, { count: 50, size });
    },
    [
      [
        {},
        "note hot-partition",
        [
          "Partition 0 gets all records of topic `orders`",
          "The partition got 100 of 100 records, although the topic has 3 partitions. One consumer has to handle them.",
          "No single key explains the imbalance. The producer may choose the partition itself.",
          "The imbalance is fine if the records must stay in order, and one consumer keeps up.",
          "Check the partitioner of client `app`, and whether it passes a fixed partition.",
        ],
      ],
      [{ size: 32_767 }, "nothing"],
      [{ seconds: 19.9 }, "nothing"],
    ],
  );
});

describe("idle-members", () => {
  verdicts<Membership>(
    { until: 10.1, partitions: [] },
    (script, membership) => {
      beMember(script.connect("busy").leaders(0, [1]), { id: "b", until: membership.until });
      beMember(script.connect("app"), membership);
    },
    [
      [
        {},
        "note idle-members",
        [
          "Client `app` of group `g` got no partitions",
          "The assignment stayed empty for 10 s. That is fine for a standby.",
          "The capture shows 2 members, and 1 partition in topic `orders`.",
          "Add partitions, or run fewer consumers. Only one member of a group reads each partition.",
        ],
      ],
      [{ until: 9.9 }, "nothing"],
      [{ partitions: [1] }, "nothing"],
    ],
  );
});

describe("slow-rejoin with KIP-848", () => {
  const topicId = newTopicId();
  const beat = (peer: Peer, at: number, memberId: string, memberEpoch: number, partitions?: number[]): Peer => {
    const assignment = partitions ? { topicPartitions: partitions.length > 0 ? [{ topicId, partitions }] : [] } : null;
    const request = { groupId: "g", memberId, memberEpoch, subscribedTopicNames: ["orders"] };
    return peer.ask(at, "ConsumerGroupHeartbeat", request, { memberId, memberEpoch, assignment });
  };
  verdicts(
    { seconds: 40, old: "crashes" as "crashes" | "stays" | "has an heir", hasGap: false },
    (script, { seconds, old, hasGap }) => {
      const first = beat(script.connect("old"), 0, "a", 1, [0]);
      for (const at of every(5, old === "stays" ? 8 + seconds : 6)) beat(first, at, "a", 1);
      const second = beat(script.connect("new", { at: 8 }), 8, "b", 2, []);
      for (const at of every(5, 8 + seconds, 8)) beat(second, at, "b", 2);
      if (old === "has an heir") beat(script.connect("heir"), 9, "c", 2, [0]);
      else if (old === "crashes") beat(second, 8 + seconds, "b", 3, [0]);
      script.lose(7, hasGap ? "old" : "other");
    },
    [
      [
        {},
        "problem slow-rejoin",
        [
          "Group `g` waited 40 s for a member that had stopped",
          "Client `old` (10.0.0.100) stopped sending requests without leaving the group. The coordinator keeps the member in the group until its session times out.",
          "Client `new` got no partitions for 40 s.",
          "Close the consumer when the application stops, or lower the broker's group.consumer.min.session.timeout.ms and group.consumer.session.timeout.ms.",
        ],
      ],
      [{ seconds: 10.1 }, "problem slow-rejoin"],
      [{ seconds: 9.9 }, "nothing"],
      [{ old: "stays" }, "note idle-members"],
      [{ old: "has an heir" }, "note idle-members"],
      [{ hasGap: true }, "note idle-members"],
    ],
  );
});

describe("hot-partition: the capture has no Metadata", () => {
  verdicts(
    { fetched: [1, 2] },
    (script, { fetched }) => {
      script.connect("app").produce(1, { keys: range(100).map(() => "a") });
      for (const partition of fetched) script.connect("reader").fetch(2, { offset: 0, end: 0, partition });
    },
    [
      [{}, "note hot-partition"],
      [{ fetched: [1] }, "nothing"],
      [{ fetched: [3, 6] }, "nothing"],
    ],
  );
});
