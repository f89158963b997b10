import { stripVTControlCharacters } from "node:util";
import { expect, test } from "vitest";
import { type Peer, Script } from "../troubleshoot/diagnosis/script.ts";
import { kwire } from "./run.ts";

const ELECTION = "test/troubleshoot/diagnosis/checks/data/election.pcap.gz";

const topicsWith = (entry: object): object => ({ topics: [{ topicName: "__cluster_metadata", partitions: [entry] }] });
const CANDIDATE = topicsWith({ replicaId: 3, replicaEpoch: 7 });
const LEADER = topicsWith({ leaderId: 3, leaderEpoch: 7 });

test("each step of a real election fits in a row of 80 columns", async () => {
  const args = ["capture", ELECTION, "--api", "Vote", "--api", "BeginQuorumEpoch"];
  const { stdout } = await kwire(args, "", { isTTY: true, columns: 80 });
  expect(stripVTControlCharacters(stdout).match(/(?<= b1 )(?:Vote|Begin).*/g)).toEqual([
    "Vote pre-vote of 3 for 2, epoch 1: granted",
    "Vote vote of 3 for 2, epoch 2: granted",
    "BeginQuorumEpoch leader 2, epoch 2: accepted",
  ]);
});

test.each<[string, (app: Peer) => unknown]>([
  [
    "Vote v0 vote for node 3, epoch 7: refused",
    (app) => app.speaks({ Vote: 0 }).ask(0, "Vote", CANDIDATE, topicsWith({})),
  ],
  [
    "Vote v1 vote for node 3, epoch 7 FENCED_LEADER_EPOCH (__cluster_metadata-0)",
    (app) => app.speaks({ Vote: 1 }).ask(0, "Vote", CANDIDATE, topicsWith({ errorCode: 74 })),
  ],
  [
    "Vote v2 vote for node 3, epoch 7 INCONSISTENT_CLUSTER_ID",
    (app) => app.ask(0, "Vote", CANDIDATE, { errorCode: 104 }),
  ],
  [
    "Vote v2 vote for node 3, epoch 7 still waiting when the capture ends",
    (app) => app.ask(0, "Vote", CANDIDATE, null),
  ],
  [
    "Vote v2 vote of 0 for 3, epoch 7: refused",
    (app) => app.ask(0, "Vote", { ...CANDIDATE, voterId: 0 }, topicsWith({})),
  ],
  ["Vote v2 INVALID_REQUEST", (app) => app.ask(0, "Vote", {}, { errorCode: 42 })],
  [
    "EndQuorumEpoch v0 leader 3, epoch 7: accepted",
    (app) => app.speaks({ EndQuorumEpoch: 0 }).ask(0, "EndQuorumEpoch", LEADER, topicsWith({})),
  ],
  [
    "BeginQuorumEpoch v1 leader 3, epoch 7 FENCED_LEADER_EPOCH (__cluster_metadata-0)",
    (app) => app.ask(0, "BeginQuorumEpoch", LEADER, topicsWith({ errorCode: 74 })),
  ],
])("a row says: %s", async (text, play) => {
  const script = new Script();
  play(script.connect("app"));
  const { stdout } = await kwire(["capture", "-", "--describe"], script.bytes());
  expect(stdout).toContain(` b1 ${text}\n`);
});
