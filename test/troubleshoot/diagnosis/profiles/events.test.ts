import { expect, test } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { diagnose } from "../../../../src/public/traffic.ts";
import { ACK } from "../../../traffic/capture/tcp-script.ts";
import { beMember } from "../member.ts";
import { range, Script } from "../script.ts";
import { eventLines, profileIn } from "./profile.ts";

const linesIn = async (script: Script) => eventLines(await profileIn(script, "app"));

test("a member joins, gets and loses partitions, and leaves", async () => {
  const script = new Script();
  const peer = script.connect("app");
  beMember(peer, { until: 5, partitions: [0, 1, 2], leads: true });
  beMember(peer, { from: 6, until: 9, generation: 2, partitions: [2, 3] });
  beMember(peer, { from: 10, until: 12, generation: 3, partitions: [] });
  peer.leave(13, "m", "done").close(14);
  expect(await linesIn(script)).toEqual([
    "1 at 0: Joined group `g` as its leader",
    "1 at 0: Got partitions 0 to 2 of `orders`",
    "2 at 6: Joined group `g`",
    "1 at 6: Lost partitions 0 and 1 of `orders`",
    "1 at 6: Got partition 3 of `orders`",
    "1 at 10: Got no partitions in group `g`",
    "1 at 10: Lost partitions 2 and 3 of `orders`",
    '1 at 13: Left group `g`: "done"',
    "1 at 14: Closed a connection",
  ]);
});

test("partitions that go back together are one event each time", async () => {
  const script = new Script();
  const peer = script.connect("app");
  for (const at of range(101)) for (const partition of range(3)) peer.read(3 * at, 0, 10, { partition });
  expect((await profileIn(script, "app")).events).toEqual([
    {
      kind: "seek",
      text: "Went back to offset 0 in partitions 0 to 2 of `orders`",
      count: 100,
      first: 3,
      last: 300,
      exchange: 4,
    },
  ]);
});

test("an error of several partitions counts once for each response", async () => {
  const script = new Script();
  const peer = script.connect("app");
  const partitions = range(3).map((partitionIndex) => ({ partitionIndex, errorCode: errorCodes.LEADER_NOT_AVAILABLE }));
  for (const at of range(7)) peer.metadata(at, { partitions });
  expect(await linesIn(script)).toEqual(["7 at 0: Got LEADER_NOT_AVAILABLE from Metadata for `orders`"]);
});

test.each([
  [
    false,
    [
      "1 at 0: Sent nothing for 20 s (captured brokers only)",
      "1 at 20: Went ahead from offset 10 to 50 in partition 0 of `orders`",
    ],
  ],
  [true, []],
])("a silence and a seek need all packets (some lost: %s)", async (isLost, lines) => {
  const script = new Script();
  const peer = script.connect("app").read(0, 0, 10);
  if (isLost) peer.send(10, "client", ACK, new Uint8Array(60), true);
  peer.read(20, 50, 10).read(21, 60, 10).read(22, 70, 10);
  expect(await linesIn(script)).toEqual(lines);
});

test("a member that gets its partition back hasn't skipped records", async () => {
  const script = new Script();
  beMember(script.connect("app"), { from: 2, until: 4 });
  script.connect("app").read(0, 0, 10).read(3, 50, 10);
  expect((await linesIn(script)).join()).not.toContain("Went");
});

test("a consumer with heartbeats can stop fetching, and a long poll isn't a silence", async () => {
  const script = new Script();
  beMember(script.connect("app"), { until: 60 });
  script.connect("app").read(0, 0, 1, { maxWaitMs: 10_000, latency: 10 }).read(10, 1, 1).read(30, 2, 1);
  expect((await linesIn(script.until(70))).slice(2)).toEqual([
    "1 at 10: Didn't fetch for 20 s",
    "1 at 30: Didn't fetch for its last 30 s",
    "1 at 60: Sent nothing for the last 10 s",
  ]);
});

test("the normal steps of the protocol aren't events", async () => {
  const script = new Script();
  script
    .connect("app")
    .ask(0, "JoinGroup", { groupId: "g" }, { errorCode: errorCodes.MEMBER_ID_REQUIRED })
    .ask(1, "Heartbeat", { groupId: "g" }, { errorCode: errorCodes.REBALANCE_IN_PROGRESS })
    .ask(2, "SyncGroup", { groupId: "g" }, { errorCode: errorCodes.REBALANCE_IN_PROGRESS });
  expect(await linesIn(script)).toEqual(["1 at 2: Got REBALANCE_IN_PROGRESS from SyncGroup"]);
});

test("a full timeline says how many events it lacks", async () => {
  const script = new Script();
  const peer = script.connect("app");
  for (const i of range(80)) peer.read(0, 0, 1, { topic: `t${i}` }).read(1, 0, 1, { topic: `t${i}` });
  const { events, omittedEvents } = await profileIn(script, "app");
  expect([events.length, omittedEvents]).toEqual([50, 30]);
});

test("there are at most 500 profiles, and a client ID finds any other", async () => {
  const script = new Script();
  for (const i of range(2010)) script.connect(`app-${i}`).metadata(0);
  const capture = script.bytes();
  const { clients, omittedClients } = await diagnose(capture);
  expect([clients!.length, omittedClients]).toEqual([500, 1510]);
  const chosen = await diagnose(capture, { filter: { clientId: ["app-2009"] } });
  expect([chosen.clients!.map(({ name }) => name), chosen.omittedClients]).toEqual([["app-2009"], undefined]);
});

test("followers and kwire's probe get no profile", async () => {
  const script = new Script();
  script.connect("broker-2-fetcher-0").read(0, 0, 1, { replicaId: 2 });
  script.connect("kwire-diagnose").metadata(0);
  script.connect("app").metadata(0);
  const { clients, omittedClients } = await diagnose(script.bytes());
  expect([clients!.map(({ name }) => name), omittedClients]).toEqual([["app"], undefined]);
});
