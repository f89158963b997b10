// A real controller is voter 1, and the tests play voters 2 and 3. Titles begin with IDs of catalog/rules/quorum.json.
// The tests run in order: the first ones elect the controller, so that it has a log.
import { afterAll, beforeAll, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { BrokerConnection } from "../../../src/live/client/index.ts";
import { message, requests } from "../../../src/public/messages.ts";
import { encodeBatch } from "../../../src/public/records.ts";
import { freePort } from "../../troubleshoot/tap/sockets.ts";
import { CLUSTER_ID, Controller, DIRECTORY_IDS, METADATA_TOPIC } from "./controller.ts";
import { PlayedVoter } from "./played-voter.ts";

/** No timer of the controller fires during the tests. */
const HOUR_MS = 3_600_000;
/** The epoch that the controller leads. All of its records have it. */
const LOG_EPOCH = 2;
const METADATA_TOPIC_ID = "AAAAAAAAAAAAAAAAAAAAAQ";
const LEADER_CHANGE = 2;
const ZERO_ID = "AAAAAAAAAAAAAAAAAAAAAA";
const FROM_THIRD = { replicaId: 3, replicaDirectoryId: DIRECTORY_IDS[3] };
const topicName = METADATA_TOPIC;
const second = new PlayedVoter();
const third = new PlayedVoter();
let controller: Controller;
let connection: BrokerConnection;
let logEndOffset = 0n;

beforeAll(async () => {
  const ports = { 2: await second.listen(), 3: await third.listen(), 1: await freePort() };
  controller = new Controller(1, ports, {
    "controller.quorum.election.timeout.ms": HOUR_MS,
    "controller.quorum.fetch.timeout.ms": HOUR_MS,
    "controller.quorum.request.timeout.ms": HOUR_MS,
  });
  connection = await controller.start();
});
afterAll(async () => {
  await connection?.close();
  await controller?.[Symbol.asyncDispose]();
  second.close();
  third.close();
});

/** Voter 2, with the same log as the controller. */
function makeCandidate(replicaEpoch: number) {
  return {
    partitionIndex: 0,
    replicaEpoch,
    replicaId: 2,
    replicaDirectoryId: DIRECTORY_IDS[2],
    voterDirectoryId: DIRECTORY_IDS[1],
    lastOffsetEpoch: logEndOffset === 0n ? 0 : LOG_EPOCH,
    lastOffset: logEndOffset,
    preVote: false,
  };
}

type Changes = Partial<ReturnType<typeof makeCandidate> & { clusterId: string | null; voterId: number }>;

/** Asks for a vote, and describes the response: `refused in 3, leader 2`, or only a top-level error. */
async function vote(epoch: number, { clusterId = CLUSTER_ID, voterId = 1, ...changes }: Changes = {}): Promise<string> {
  const topics = [{ topicName, partitions: [{ ...makeCandidate(epoch), ...changes }] }];
  const response = await connection.send(requests.Vote(2), { clusterId, voterId, topics });
  if (response.errorCode !== 0) return nameError(response.errorCode);
  const { errorCode, voteGranted, leaderEpoch, leaderId } = response.topics[0]!.partitions[0]!;
  const refusal = errorCode === 0 ? "refused" : nameError(errorCode);
  return `${voteGranted ? "granted" : refusal} in ${leaderEpoch}${leaderId < 0 ? "" : `, leader ${leaderId}`}`;
}

function preVote(epoch: number, changes: Changes = {}): Promise<string> {
  return vote(epoch, { ...changes, preVote: true });
}

/** Fetches the metadata log from its start, and describes the response: `NONE in 2`. */
async function fetchLog(currentLeaderEpoch: number, lastFetchedEpoch: number): Promise<string> {
  const topics = [{ topicId: METADATA_TOPIC_ID, partitions: [{ currentLeaderEpoch, lastFetchedEpoch }] }];
  const { responses } = await connection.send(requests.Fetch(13), { topics });
  const { errorCode, currentLeader } = responses[0]!.partitions[0]!;
  return `${nameError(errorCode)} in ${currentLeader.leaderEpoch}`;
}

/** As voter 2, responds to the controller's next Fetch with a LeaderChangeMessage. Returns the record's offset. */
async function replicateLeaderChange(epoch: number, version: 0 | 1): Promise<bigint> {
  const topics = [{ topicName, partitions: [{ leaderId: 2, leaderEpoch: epoch }] }];
  await connection.send(requests.BeginQuorumEpoch(1), { voterId: 1, topics });
  const fetch = await takeRequest(second, "Fetch", epoch);
  const baseOffset = fetch.partition.fetchOffset as bigint;
  const voters = [{ voterId: 2 }, { voterId: 3 }];
  const key = message("ControlRecordTypeSchema", 0).encode({ type: LEADER_CHANGE });
  const value = message("LeaderChangeMessage", version).encode({ leaderId: 2, voters, grantingVoters: voters });
  const records = encodeBatch({
    baseTimestamp: -1,
    baseOffset,
    partitionLeaderEpoch: epoch,
    control: true,
    records: [{ key, value }],
  });
  const partition = { highWatermark: -1n, currentLeader: { leaderId: 2, leaderEpoch: epoch }, records };
  fetch.respond({ responses: [{ topicId: METADATA_TOPIC_ID, partitions: [partition] }] });
  return baseOffset;
}

function nameError(errorCode: number): string {
  return defaultCatalog().errors.find(({ code }) => code === errorCode)!.name;
}

/** Waits for a request to a played voter. Other requests before it get an error, which frees the connection. */
async function takeRequest(voter: PlayedVoter, apiName: string, epoch: number) {
  for (;;) {
    await expect.poll(() => voter.waiting.length).toBeGreaterThan(0);
    const request = voter.waiting.shift()!;
    const { replicaEpoch, leaderEpoch, currentLeaderEpoch } = request.partition;
    if (request.apiName === apiName && (replicaEpoch ?? leaderEpoch ?? currentLeaderEpoch) === epoch) return request;
    request.respond({ errorCode: -1 });
  }
}

async function crashAndRestart() {
  await controller.stop("SIGKILL");
  await connection.close();
  connection = await controller.start();
}

function makeGrant(leaderEpoch: number) {
  return { topics: [{ topicName, partitions: [{ leaderId: -1, leaderEpoch, voteGranted: true }] }] };
}

test("pre-vote-keeps-epoch, vote-response-matches-request, vote-majority: the controller gets elected", async () => {
  const resignation = { leaderId: 2, leaderEpoch: 1, preferredCandidates: [{ candidateId: 1 }] };
  await connection.send(requests.EndQuorumEpoch(1), { topics: [{ topicName, partitions: [resignation] }] });
  const early = await takeRequest(second, "Vote", 1);
  const late = await takeRequest(third, "Vote", 1);
  expect([early.partition.preVote, late.partition.preVote]).toEqual([true, true]);
  early.respond(makeGrant(1));
  const real = await takeRequest(second, "Vote", 2);
  expect(real.partition.preVote).toBe(false);

  // Only its correlation ID differs from a real vote. The next request shows that the controller has read it.
  late.respond(makeGrant(2));
  await takeRequest(third, "Vote", 2);
  // It is still a candidate, which has voted for itself.
  expect(await vote(2)).toBe("refused in 2");
  expect(await preVote(2)).toBe("granted in 2");

  real.respond(makeGrant(2));
  const announcement = await takeRequest(second, "BeginQuorumEpoch", LOG_EPOCH);
  expect(announcement.partition.leaderId).toBe(1);
  announcement.respond({ topics: [{ topicName, partitions: [{ leaderId: 1, leaderEpoch: LOG_EPOCH }] }] });
  const { topics } = await connection.send(requests.DescribeQuorum(2), { topics: [{ topicName, partitions: [{}] }] });
  logEndOffset = topics[0]!.partitions[0]!.currentVoters.find(({ replicaId }) => replicaId === 1)!.logEndOffset;
  expect(logEndOffset).toBeGreaterThan(0n);
});

test("pre-vote-refused-with-live-leader: the leader refuses", async () => {
  expect(await preVote(2)).toBe("refused in 2, leader 1");
});

test("Fetch needs the log's ID, and epochs that aren't negative", async () => {
  const byName = { topics: [{ topic: topicName, partitions: [{ currentLeaderEpoch: 2, lastFetchedEpoch: 0 }] }] };
  expect(nameError((await connection.send(requests.Fetch(12), byName)).errorCode)).toBe("INVALID_REQUEST");
  expect(await fetchLog(2, 0)).toBe("NONE in 2");
  expect(await fetchLog(0, 0)).toBe("FENCED_LEADER_EPOCH in 2");
  expect(await fetchLog(-1, 0)).toBe("INVALID_REQUEST in 2");
  expect(await fetchLog(2, -1)).toBe("INVALID_REQUEST in 2");
  expect(await fetchLog(2, 3)).toBe("INVALID_REQUEST in 2");
});

test("FetchSnapshot returns a partition's error as UNKNOWN_SERVER_ERROR", async () => {
  const topics = [{ name: topicName, partitions: [{ currentLeaderEpoch: 1 }] }];
  const { errorCode } = await connection.send(requests.FetchSnapshot(1), { topics });
  expect(nameError(errorCode)).toBe("UNKNOWN_SERVER_ERROR");
});

test("quorum-cluster-id: another cluster's ID is an error, and null isn't", async () => {
  expect(await vote(3, { clusterId: "another" })).toBe("INCONSISTENT_CLUSTER_ID");
  expect(await preVote(2, { clusterId: null })).toBe("refused in 2, leader 1");
});

test("quorum-one-partition: another partition is an error", async () => {
  expect(await vote(3, { partitionIndex: 1 })).toBe("INVALID_REQUEST");
});

test("vote-no-negative-values: the request is invalid, and the epoch stays", async () => {
  for (const changes of [{ replicaId: -1 }, { lastOffsetEpoch: -1 }, { lastOffset: -1n }])
    expect(await vote(3, changes)).toBe("INVALID_REQUEST in 2, leader 1");
});

test("vote-epoch-after-log: only a pre-vote can have the epoch of its log", async () => {
  expect(await vote(2)).toBe("INVALID_REQUEST in 2, leader 1");
  expect(await preVote(2, { lastOffsetEpoch: 3 })).toBe("INVALID_REQUEST in 2, leader 1");
});

test("quorum-old-epoch-fenced: the response names the epoch and its leader", async () => {
  for (const ask of [vote, preVote])
    expect(await ask(1, { lastOffsetEpoch: 0 })).toBe("FENCED_LEADER_EPOCH in 2, leader 1");
});

test("vote-adopt-higher-epoch: even a refused pre-vote deposes the leader", async () => {
  expect(await preVote(3, { lastOffset: 0n })).toBe("refused in 3");
  expect(await vote(4, { lastOffset: 0n })).toBe("refused in 4");
});

test("quorum-voter-key: the key is checked after the epoch is adopted, and can be left out", async () => {
  expect(await vote(5, { voterId: 3 })).toBe("INVALID_VOTER_KEY in 5");
  expect(await vote(5, { voterDirectoryId: DIRECTORY_IDS[3] })).toBe("INVALID_VOTER_KEY in 5");
  expect(await vote(5, { voterDirectoryId: ZERO_ID })).toBe("granted in 5");
  expect(await vote(6, { voterId: -1, voterDirectoryId: DIRECTORY_IDS[3] })).toBe("granted in 6");
});

test.each([
  [7, true],
  [9, false],
])("vote-log-up-to-date: epochs count before offsets (epoch %i, pre-vote %s)", async (epoch, isPreVote) => {
  const ask = isPreVote ? preVote : vote;
  expect(await ask(epoch, { lastOffset: logEndOffset - 1n })).toBe(`refused in ${epoch}`);
  expect(await ask(epoch, { lastOffsetEpoch: LOG_EPOCH - 1, lastOffset: 1000n })).toBe(`refused in ${epoch}`);
  expect(await ask(epoch)).toBe(`granted in ${epoch}`);
  expect(await ask(epoch + 1, { lastOffsetEpoch: LOG_EPOCH + 1, lastOffset: 1n })).toBe(`granted in ${epoch + 1}`);
});

test("pre-vote-not-binding: pre-votes and the vote can go to different candidates", async () => {
  expect(await preVote(11)).toBe("granted in 11");
  expect(await vote(11, FROM_THIRD)).toBe("granted in 11");
  expect(await preVote(11)).toBe("granted in 11");
});

test("vote-once-per-epoch: only the same node with the same disk gets the vote again", async () => {
  expect(await vote(12)).toBe("granted in 12");
  expect(await vote(12, FROM_THIRD)).toBe("refused in 12");
  expect(await vote(12, { replicaDirectoryId: DIRECTORY_IDS[3] })).toBe("refused in 12");
  expect(await vote(12)).toBe("granted in 12");
});

test("a candidate needn't be among the voters that the controller knows", async () => {
  expect(await vote(13, { replicaId: 9 })).toBe("granted in 13");
});

test("vote-refused-with-leader: a follower refuses, although it hasn't voted", async () => {
  const topics = [{ topicName, partitions: [{ leaderId: 2, leaderEpoch: 14 }] }];
  await connection.send(requests.BeginQuorumEpoch(1), { voterId: 1, topics });
  expect(await vote(14, FROM_THIRD)).toBe("refused in 14, leader 2");
});

test("pre-vote-refused-with-live-leader: a follower refuses from its first successful fetch on", async () => {
  const fetch = await takeRequest(second, "Fetch", 14);
  expect(await preVote(14, FROM_THIRD)).toBe("granted in 14, leader 2");
  const partition = { highWatermark: -1n, currentLeader: { leaderId: 2, leaderEpoch: 14 }, records: new Uint8Array() };
  fetch.respond({ responses: [{ topicId: METADATA_TOPIC_ID, partitions: [partition] }] });
  await takeRequest(second, "Fetch", 14);
  expect(await preVote(14, FROM_THIRD)).toBe("refused in 14, leader 2");
});

test("vote-stored-before-response: the vote outlasts a crash", async () => {
  expect(await vote(15)).toBe("granted in 15");
  await crashAndRestart();
  expect(await vote(15, FROM_THIRD)).toBe("refused in 15");
  expect(await vote(15)).toBe("granted in 15");
});

test("vote-refused-with-leader: a voter that has given up on its leader only grants pre-votes", async () => {
  const resignation = { leaderId: 2, leaderEpoch: 16, preferredCandidates: [{ candidateId: 1 }] };
  await connection.send(requests.EndQuorumEpoch(1), { topics: [{ topicName, partitions: [resignation] }] });
  const request = await takeRequest(second, "Vote", 16);
  expect(await preVote(16, FROM_THIRD)).toBe("granted in 16, leader 2");
  expect(await vote(16, FROM_THIRD)).toBe("refused in 16, leader 2");
  request.respond(makeGrant(16));
});

test("vote-refused-with-leader: a leader that has resigned only grants pre-votes", async () => {
  (await takeRequest(second, "Vote", 17)).respond(makeGrant(17));
  await takeRequest(second, "BeginQuorumEpoch", 17);
  await crashAndRestart();
  expect(await preVote(17, { lastOffsetEpoch: 17, lastOffset: 1000n })).toBe("granted in 17, leader 1");
  expect(await vote(17)).toBe("refused in 17, leader 1");
});

test("a follower stores LeaderChangeMessage v0, and exits after v1", async () => {
  const offset = await replicateLeaderChange(18, 0);
  const next = await takeRequest(second, "Fetch", 18);
  expect(next.partition.fetchOffset).toBe(offset + 1n);
  next.respond({ errorCode: -1 });

  await replicateLeaderChange(19, 1);
  await expect.poll(() => controller.hasExited, { timeout: 30_000 }).toBe(true);
});
