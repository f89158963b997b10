import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { assignmentBytes, beMember, subscriptionBytes } from "../../diagnosis/member.ts";
import { type Peer, range } from "../../diagnosis/script.ts";
import { topicIdOf } from "../exchanges.ts";
import { ledgerOf, plainAll } from "../plain-facts.ts";

type Row = [title: string, play: (peer: Peer) => unknown, assignments: object[]];

async function check(...[, play, expected]: Row): Promise<void> {
  const { assignments } = await ledgerOf((script) => play(script.connect("c")));
  expect(plainAll(assignments.all)).toMatchObject(expected);
}

const beat = (peer: Peer, at: number, generationId: number, errorCode = 0, memberId = "m"): Peer =>
  peer.ask(at, "Heartbeat", { groupId: "g", memberId, generationId }, { errorCode });

describe("with the classic protocol, an assignment", () => {
  const metadata = subscriptionBytes(["orders"]);
  const member = (peer: Peer, until = 6): Peer => beMember(peer, { from: 1, until });
  const join = (peer: Peer, request: object = {}, members: object[] = []): Peer =>
    peer.ask(
      1,
      "JoinGroup",
      { groupId: "g", protocolType: "consumer", protocols: [{ name: "range", metadata }], ...request },
      { memberId: "m", generationId: 1, protocolName: "range", members },
    );
  const sync = (peer: Peer, assignment: Buffer, all: Buffer[] = []): Peer =>
    peer.ask(
      2,
      "SyncGroup",
      { groupId: "g", memberId: "m", assignments: all.map((own) => ({ assignment: own })) },
      { assignment },
    );
  const leads = (peer: Peer): Peer =>
    join(peer, {}, [{ metadata }, { metadata: subscriptionBytes(["clicks"]) }, { metadata: Buffer.from([9]) }]);
  const unknown = { topics: undefined, assigned: undefined };

  test.each<Row>([
    [
      "has the topics of JoinGroup, the partitions of SyncGroup, and the last heartbeat",
      (peer) => beMember(peer, { from: 1, until: 4, partitions: [0, 2], instanceId: "i" }),
      [
        {
          group: "g",
          client: "c",
          memberId: "m",
          generation: 1,
          time: 1,
          exchange: 2,
          last: { time: 4, exchange: 4 },
          topics: ["orders"],
          assigned: { orders: [0, 2] },
          plan: undefined,
          instanceId: "i",
          sessionTimeoutMs: 45_000,
          ending: undefined,
        },
      ],
    ],
    ["can be empty", (peer) => sync(join(peer), Buffer.alloc(0)), [{ time: 2, assigned: {}, instanceId: undefined }]],
    [
      "is unknown if its bytes are damaged",
      (peer) => sync(join(peer), Buffer.from([9])),
      [{ time: 1, last: { time: 2 }, assigned: undefined }],
    ],
    [
      "is unknown for Connect",
      (peer) => sync(join(peer, { protocolType: "connect" }, [{ metadata }]), assignmentBytes([0])),
      [{ ...unknown, plan: undefined }],
    ],
    [
      "is unknown for Streams",
      (peer) => sync(join(peer, { protocols: [{ name: "stream", metadata }] }), assignmentBytes([0])),
      [unknown],
    ],
    [
      "is unknown if only heartbeats show it",
      (peer) => beat(beat(peer, 1, 7), 2, 7),
      [{ ...unknown, generation: 7, time: 1, last: { time: 2 } }],
    ],
    ["doesn't begin with a SyncGroup", (peer) => sync(peer, assignmentBytes([0])), []],
    [
      "of the leader has what all members want and get",
      (peer) => sync(leads(peer), assignmentBytes([0]), [assignmentBytes([0]), assignmentBytes([1])]),
      [{ assigned: { orders: [0] }, plan: { topics: ["orders", "clicks"], assigned: { orders: [0, 1] } } }],
    ],
    [
      "has no plan if a part of it is damaged",
      (peer) => sync(leads(peer), assignmentBytes([0]), [assignmentBytes([0]), Buffer.from([9])]),
      [{ plan: undefined }],
    ],
    ["has no plan if SyncGroup has none", (peer) => sync(leads(peer), assignmentBytes([0])), [{ plan: undefined }]],
    [
      "ends with the next generation",
      (peer) => beat(member(peer), 9, 2),
      [
        { ending: "moved", last: { time: 6 } },
        { generation: 2, ...unknown },
      ],
    ],
    ["is forgotten if it lasted under 5 s", (peer) => beat(member(peer, 5.75), 9, 2), [{ generation: 2 }]],
    ["ends when its member leaves", (peer) => member(peer).leave(9, "m"), [{ ending: "left", last: { time: 9 } }]],
    [
      "ends when its member leaves in an old version",
      (peer) => member(peer).speaks({ LeaveGroup: 2 }).ask(9, "LeaveGroup", { groupId: "g", memberId: "m" }, {}),
      [{ ending: "left" }],
    ],
    [
      "ends when its member is removed",
      (peer) => beat(member(peer), 9, 1, errorCodes.UNKNOWN_MEMBER_ID),
      [{ ending: "removed", last: { time: 6 } }],
    ],
    [
      "ends when its member is fenced",
      (peer) => beat(member(peer), 9, 1, errorCodes.FENCED_INSTANCE_ID),
      [{ ending: "removed" }],
    ],
    [
      "has no sign of life in another error",
      (peer) => beat(member(peer), 9, 1, errorCodes.NOT_COORDINATOR),
      [{ ending: undefined, last: { time: 6 } }],
    ],
    [
      "has no sign of life in a request without a response",
      (peer) => member(peer).ask(9, "Heartbeat", { groupId: "g", memberId: "m", generationId: 1 }, null),
      [{ last: { time: 6 } }],
    ],
    [
      "is kept among the last 50 that have ended",
      (peer) => range(52).map((i) => beat(beat(peer, 10 * i, i), 10 * i + 5, i)),
      range(51).map((i) => ({ generation: i + 1 })),
    ],
  ])("%s", check);
});

describe("with the consumer protocol, an assignment", () => {
  const [ID, OTHER_ID] = [topicIdOf(1), topicIdOf(2)];
  const of = (...partitions: number[]): object => ({ topicId: ID, partitions });
  const other = { topicId: OTHER_ID, partitions: [0] };

  /** Sends a heartbeat every 5 s. Each has an epoch, and may get an assignment. */
  function beats(peer: Peer, ...all: [epoch: number, topicPartitions?: object[]][]): Peer {
    for (const [i, [memberEpoch, topicPartitions]] of all.entries()) {
      const first = i === 0 ? { subscribedTopicNames: ["orders"], instanceId: "i" } : { memberId: "m", memberEpoch: 1 };
      const assignment = topicPartitions ? { topicPartitions } : null;
      peer.ask(
        5 * i,
        "ConsumerGroupHeartbeat",
        { groupId: "g", ...first },
        { memberId: i === 0 ? "m" : null, memberEpoch, assignment },
      );
    }
    return peer;
  }

  test.each<Row>([
    [
      "keeps the topics and the instance ID of the first heartbeat",
      (peer) => beats(peer, [1], [2, [of(0, 1)]]),
      [{ memberId: "m", generation: 2, time: 5, topics: ["orders"], instanceId: "i", assigned: { [ID]: [0, 1] } }],
    ],
    [
      "has the name of its topic if Metadata has that",
      (peer) =>
        beats(peer.speaks({ Metadata: 12 }).ask(0, "Metadata", {}, { topics: [{ name: "orders", topicId: ID }] }), [
          1,
          [of(0)],
        ]),
      [{ assigned: { orders: [0] } }],
    ],
    [
      "lasts while only the epoch rises",
      (peer) => beats(peer, [1, [of(0)]], [2]),
      [{ time: 0, last: { time: 5, exchange: 2 } }],
    ],
    [
      "lasts if it comes again in another order",
      (peer) => beats(peer, [1, [of(0, 1), other]], [2, [other, of(1, 0)]]),
      [{ time: 0 }],
    ],
    [
      "ends with other partitions",
      (peer) => beats(peer, [1, [of(0)]], [1], [2, [of(1)]]),
      [{ ending: "moved" }, { time: 10 }],
    ],
    [
      "that is unknown ends with its epoch",
      (peer) => beats(peer, [1], [1], [2]),
      [{ time: 0, ending: "moved" }, { time: 10 }],
    ],
    [
      "ends with a negative epoch",
      (peer) =>
        beats(peer, [1, [of(0)]]).ask(
          9,
          "ConsumerGroupHeartbeat",
          { groupId: "g", memberId: "m", memberEpoch: -1 },
          {},
        ),
      [{ ending: "left", last: { time: 9 } }],
    ],
  ])("%s", check);
});

test.each([
  [500, 61, 500, false],
  [500, 60, 501, false],
  [499, 61, 500, false],
  [1000, 60, 1000, true],
])("after %i members and %i s of silence, one more makes %i", async (count, at, length, isFull) => {
  const { assignments } = await ledgerOf((script) => {
    const peer = script.connect("c");
    for (const i of range(count)) beat(peer, 0, 1, 0, `m${i}`);
    beat(peer, at, 1);
  });
  expect([assignments.of("g").length, assignments.of("h"), assignments.isFull]).toEqual([length, [], isFull]);
});

test.each([
  // Each costs 10, 1 for each partition, and 1 for each name and each 16 of its characters: here 14 and its partitions.
  [299_986, false],
  [299_987, true],
])("an assignment of %i partitions fills the ledger: %s", async (count, isFull) => {
  const { assignments } = await ledgerOf((script) => {
    const peer = script.connect("c");
    const beat = (at: number, partitions: number[]): Peer =>
      peer.ask(
        at,
        "ConsumerGroupHeartbeat",
        { groupId: "g", memberId: "m" },
        { assignment: { topicPartitions: [{ topicId: topicIdOf(1), partitions }] } },
      );
    beat(1, [0]);
    beat(2, range(count));
  });
  expect(assignments.isFull).toBe(isFull);
});
