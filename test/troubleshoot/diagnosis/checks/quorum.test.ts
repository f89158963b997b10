// What a diagnosis says about leaders. The captures are from three controllers of Kafka 4.4.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { openSource } from "../../../../src/traffic/analysis/index.ts";
import { type DiagnosisReport, diagnoseFiles } from "../../../../src/troubleshoot/diagnosis/index.ts";
import { type Peer, Script, spread } from "../script.ts";

type Play = (app: Peer, at: number) => unknown;

async function reportOf(name: string): Promise<DiagnosisReport> {
  const bytes = readFileSync(new URL(`data/${name}.pcap.gz`, import.meta.url));
  return diagnoseFiles([await openSource(bytes)], {});
}

function repeat(play: Play, seconds = 12): Script {
  const script = new Script();
  const app = script.connect("app").speaks({ Fetch: 17 });
  for (const at of spread(5, seconds)) play(app, at);
  return script;
}

function fetch(app: Peer, at: number, errorCode: number, leaderId: number, leaderEpoch = 3): void {
  const topicId = "AAAAAAAAAAAAAAAAAAAAAQ";
  const partitions = [{ errorCode, currentLeader: { leaderId, leaderEpoch } }];
  app.ask(at, "Fetch", { topics: [{ topicId, partitions: [{}] }] }, { responses: [{ topicId, partitions }] });
}

function askWith(api: Parameters<Peer["ask"]>[1], entry: object): Play {
  const key = api === "FetchSnapshot" ? "name" : "topicName";
  const topicsWith = (own: object): object => ({ topics: [{ [key]: "__cluster_metadata", partitions: [own] }] });
  return (app, at) => app.ask(at, api, topicsWith({}), topicsWith(entry));
}

test("with two of three controllers down, the responses name no leader", async () => {
  const { findings } = await reportOf("no-leader");
  expect(findings).toMatchObject([{ severity: "problem", page: "troubleshoot/quorum-degraded/" }]);
  expect(findings[0]!.details.slice(1)).toEqual([
    "The responses name no leader of the quorum. Either the quorum had none, or the controller that responded couldn't reach it.",
  ]);
  expect(findings[0]!.fix).toContain("a majority of the controllers");
});

test.each([
  ["votes-refused", "The last response of a controller names no leader of the quorum."],
  ["election", "The last response of a controller names node 2 as the leader."],
])("the headline of %s says that elections aren't checked", async (name, text) => {
  const { headline, notChecked } = await reportOf(name);
  expect(headline).toMatch(/^No problems found .*\. Not checked: the quorum's elections$/);
  expect(notChecked.join("\n")).toContain(`Elections of the controller quorum: kwire doesn't judge them. ${text}`);
});

test.each<[string, boolean, Play]>([
  ["a short time without a leader", true, (app, at) => fetch(app, at, 6, -1)],
  ["a follower of a leader", false, (app, at) => fetch(app, at, 0, 2)],
  ["a response without an epoch", false, (app, at) => fetch(app, at, 100, -1, -1)],
])("%s counts as an election: %j", async (_, isElection, play) => {
  expect((await repeat(play, 2).report()).headline.includes("elections")).toBe(isElection);
});

const NONE = "The responses name no leader of the quorum.";
const UNKNOWN = "The error doesn't say whether the quorum has a leader.";

test.each<[string, string, boolean, Play]>([
  ["Fetch from a follower", "names node 0 as the leader", false, (app, at) => fetch(app, at, 6, 0)],
  ["Fetch until an election ends", "Before it, 4 of the 5", false, (app, at) => fetch(app, at, 6, at < 12 ? -1 : 2)],
  ["Fetch until the leader is lost", "names no leader", true, (app, at) => fetch(app, at, 6, at < 12 ? 2 : -1)],
  ["Fetch with an old epoch", "older than the controller's", false, (app, at) => fetch(app, at, 74, 2)],
  ["Fetch with a new epoch", "newer than the controller's", true, (app, at) => fetch(app, at, 75, -1)],
  [
    "FetchSnapshot",
    NONE,
    true,
    askWith("FetchSnapshot", {
      errorCode: 6,
      unalignedRecords: new Uint8Array(),
      currentLeader: { leaderId: -1, leaderEpoch: 3 },
    }),
  ],
  ["Vote", NONE, true, askWith("Vote", { errorCode: 74, leaderId: -1, leaderEpoch: 3 })],
  ["BeginQuorumEpoch", "names node 2", false, askWith("BeginQuorumEpoch", { errorCode: 74, leaderId: 2 })],
  ["DescribeQuorum", UNKNOWN, false, askWith("DescribeQuorum", { errorCode: 6 })],
  ["BrokerHeartbeat", UNKNOWN, false, (app, at) => app.ask(at, "BrokerHeartbeat", {}, { errorCode: 41 })],
])("a lasting error of %s: %s", async (_, text, isDegraded, play) => {
  const { details, fix, page } = await repeat(play).finding();
  expect(details[1]).toContain(text);
  expect([...details, fix].join()).not.toMatch(/new leader|Refresh metadata|Likely causes/);
  expect(page).toBe(`troubleshoot/${isDegraded ? "quorum-degraded" : "persistent-error"}/`);
});

test.each([[[]], [[{ name: "__cluster_metadata", partitions: [] }]]])(
  "a FetchSnapshot response with the topics %j names no leader",
  async (topics) => {
    const request = { topics: [{ name: "__cluster_metadata", partitions: [{}] }] };
    const script = repeat((app, at) => app.ask(at, "FetchSnapshot", request, { errorCode: 104, topics }));
    const { summary, details } = await script.finding();
    expect(summary).toContain("INCONSISTENT_CLUSTER_ID");
    expect(details.join()).not.toContain("as the leader");
  },
);

test("NOT_CONTROLLER from a broker says nothing about a quorum", async () => {
  const script = repeat((app, at) => app.ask(at, "ElectLeaders", {}, { errorCode: 41 }));
  const { details, fix } = await script.finding();
  expect(details.join()).toContain("KRaft brokers don't return this");
  expect(fix).not.toContain("quorum's leader");
});

test.each<[number[], string]>([
  [[], "The broker that responded doesn't lead the partition."],
  [[-1], "Metadata names no leader for partition 0."],
  [[1, -1], "Metadata names no leader for partition 0."],
  [[1, -1, 1], "The broker that responded doesn't lead the partition."],
  [[1, 2], "The partition has a new leader."],
])("NOT_LEADER_OR_FOLLOWER for a partition with the leaders %j: %s", async (leaders, text) => {
  const script = repeat((app, at) => app.listOffsets(at, 6));
  const other = script.connect("other");
  for (const [i, leader] of leaders.entries()) other.leaders(i + 1, [leader], [1, 2]);
  expect((await script.finding()).details[1]).toBe(text);
});
