import { setTimeout as sleep } from "node:timers/promises";
import type { BrokerConnection } from "../../../src/live/client/index.ts";
import { requests } from "../../../src/public/messages.ts";
import { CLUSTER_ID, Controller, DIRECTORY_IDS, METADATA_TOPIC } from "../../../test/e2e/kafka/controller.ts";
import { captureGuide } from "./capture.ts";

const PORTS = { 1: 19091, 2: 19092, 3: 19093 };
const ELECTION_TIMEOUT = "controller.quorum.election.timeout.ms";
const FETCH_TIMEOUT = "controller.quorum.fetch.timeout.ms";

/** Records how leader 1 is killed, 3 is elected, 1 returns, and 3 resigns. */
export async function recordElection(): Promise<void> {
  // The timeouts assign the roles: 1 leads first, and 2 misses it before 3 does.
  await using first = new Controller(1, PORTS, { [FETCH_TIMEOUT]: 4000 });
  await using second = new Controller(2, PORTS, { [ELECTION_TIMEOUT]: 60_000, [FETCH_TIMEOUT]: 2000 });
  await using third = new Controller(3, PORTS, { [ELECTION_TIMEOUT]: 60_000, [FETCH_TIMEOUT]: 3000 });
  const [toFirst, toSecond, toThird] = await Promise.all([first.start(), second.start(), third.start()]);
  await sleep(10_000);
  const before = await describeLeader(toFirst);
  await captureGuide("election", Object.values(PORTS), async () => {
    await first.stop("SIGKILL");
    await sleep(5000);
    const after = await describeLeader(toThird);
    // Two candidates in one epoch are rare, so the script plays the loser.
    const candidate = {
      replicaEpoch: after.leaderEpoch,
      replicaId: 1,
      replicaDirectoryId: DIRECTORY_IDS[1],
      voterDirectoryId: DIRECTORY_IDS[2],
      lastOffsetEpoch: before.leaderEpoch,
      lastOffset: before.highWatermark,
    };
    const topics = [{ topicName: METADATA_TOPIC, partitions: [candidate] }];
    await toSecond.send(requests.Vote(2), { clusterId: CLUSTER_ID, voterId: 2, topics });
    await first.start();
    await sleep(4000);
    await third.stop("SIGTERM");
  });
}

async function describeLeader(leader: BrokerConnection): Promise<{ leaderEpoch: number; highWatermark: bigint }> {
  const { topics } = await leader.send(requests.DescribeQuorum(2), {
    topics: [{ topicName: METADATA_TOPIC, partitions: [{ partitionIndex: 0 }] }],
  });
  const partition = topics[0]!.partitions[0]!;
  if (partition.errorCode !== 0) throw new Error("another controller won the election: record it again");
  return partition;
}
