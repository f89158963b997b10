// kwire plays a broker or a voter, to send the versions that today's nodes no longer choose.
import type { StructValue } from "../../../../src/core/layout/index.ts";
import { newTopicId as newUuid } from "../../../../src/core/messages/index.ts";
import { type Channel, SOFTWARE } from "../../../../src/live/client/index.ts";
import { listFolder } from "../../../../src/live/folders/index.ts";
import type { Fields } from "../fields.ts";
import { NODES, PORTS } from "../host.ts";
import { CLUSTER_ID as clusterId, DIRECTORY_IDS, listLogDirectories, readBrokerEpoch } from "../nodes.ts";
import { type Player, pickOtherNode, settle } from "./player.ts";

function aboutMetadataLog(partition: StructValue = {}): StructValue {
  const name = "__cluster_metadata";
  return { clusterId, topics: [{ name, topicName: name, partitions: [partition] }] };
}

/** Asks a broker for the state of the quorum. */
export function describeQuorum(player: Player, broker = 1): Promise<Fields> {
  return player.prepare(broker, "DescribeQuorum", 2, aboutMetadataLog());
}

/** Plays broker 1, which takes broker 2 out of the ISR of a new partition. */
export async function shrinkIsr(
  player: Player,
  controller: number | Channel,
  version: number,
  partitionEpoch = 0,
): Promise<void> {
  const name = `audit-${version}`;
  const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments: [{ brokerIds: [1, 2] }] }];
  await player.prepare(controller, "CreateTopics", 7, { topics });
  const topicId = (await player.prepare(1, "Metadata", 12, { topics })).only<string>("topicId");
  await player.send(controller, "AlterPartition", version, {
    brokerId: 1,
    brokerEpoch: readBrokerEpoch(player.release, 1),
    topics: [{ topicName: name, topicId, partitions: [{ newIsr: [1], partitionEpoch }] }],
  });
}

/** Sends the requests that go to the active controller. */
export async function playActiveController(player: Player): Promise<void> {
  const quorum = await describeQuorum(player);
  const leaderId = quorum.only("leaderId");
  const leader = await player.connect(leaderId, "controller");
  await player.sendAll(leader, "DescribeQuorum", aboutMetadataLog());
  // Both replicas report their directory, and each report raises the partition epoch.
  await shrinkIsr(player, leader, 2, 2);
  await registerBroker(player, leader);

  const files = listFolder(`${listLogDirectories(leaderId)[0]}/__cluster_metadata-0`);
  const [endOffset, epoch] = files
    .sort()
    .find((name) => /[1-9].*\.checkpoint$/.test(name))!
    .split(/[-.]/);
  const snapshotId = { endOffset: BigInt(endOffset!), epoch: Number(epoch) };
  const snapshot = aboutMetadataLog({ currentLeaderEpoch: quorum.only("leaderEpoch"), snapshotId });
  await player.send(leader, "FetchSnapshot", 0, { ...snapshot, replicaId: 4, maxBytes: 8 << 20 });

  const voterId = pickOtherNode(leaderId);
  const listeners = [{ name: "CONTROLLER", host: `kafka-${voterId}`, port: PORTS.controller }];
  const voter = { clusterId, voterId, voterDirectoryId: DIRECTORY_IDS[voterId], listeners, timeoutMs: 30_000 };
  await player.prepare(leader, "RemoveRaftVoter", 0, voter);
  await settle();
  await player.send(leader, "AddRaftVoter", 0, voter);
}

async function registerBroker(player: Player, controller: Channel): Promise<void> {
  const supported = (await player.prepare(1, "ApiVersions", 4, SOFTWARE)).all<StructValue>("supportedFeatures");
  const brokerId = 4;
  const listeners = [{ name: "PLAINTEXT", host: "kafka-4", port: PORTS.broker }];
  // The controller refuses v0 and v1, which have no log directories.
  for (const version of [2, 3]) {
    const features = supported.map(({ name, minVersion, maxVersion }) => ({
      name,
      minSupportedVersion: Math.max(1, minVersion as number),
      maxSupportedVersion: maxVersion,
    }));
    const broker = {
      brokerId,
      clusterId,
      incarnationId: newUuid(),
      listeners,
      features,
      rack: null,
      logDirs: [newUuid()],
    };
    const { brokerEpoch } = (await player.send(controller, "BrokerRegistration", version, broker)).body;
    await player.sendAll(controller, "BrokerHeartbeat", { brokerId, brokerEpoch, currentMetadataOffset: brokerEpoch });
    await player.prepare(controller, "UnregisterBroker", 0, { brokerId });
  }
}

/** Plays a stopped voter, which first asks in an old epoch, then wins an election, and then resigns. */
export async function playElection(player: Player, replicaId: number): Promise<void> {
  const quorum = await describeQuorum(player, pickOtherNode(replicaId));
  const voterId = quorum.only("leaderId");
  const voter = await player.connect(voterId, "controller");
  const epoch = quorum.only("leaderEpoch");
  const lastOffset = BigInt(Math.max(...quorum.all("logEndOffset").map(Number)));
  const keys = { replicaId, replicaDirectoryId: DIRECTORY_IDS[replicaId], voterDirectoryId: DIRECTORY_IDS[voterId] };
  const staleVote = aboutMetadataLog({ ...keys, replicaEpoch: epoch - 1 });
  await player.sendAll(voter, "Vote", { ...staleVote, voterId }, "FENCED_LEADER_EPOCH");
  for (const version of [0, 1]) {
    const vote = aboutMetadataLog({ ...keys, replicaEpoch: epoch + 1 + version, lastOffsetEpoch: epoch, lastOffset });
    await player.send(voter, "Vote", version, { ...vote, voterId });
  }
  const preferredSuccessors = [voterId, ...NODES.filter((node) => node !== voterId && node !== replicaId)];
  const term = aboutMetadataLog({ leaderId: replicaId, leaderEpoch: epoch + 2, preferredSuccessors });
  await player.send(voter, "BeginQuorumEpoch", 0, term);
  await player.send(voter, "EndQuorumEpoch", 0, term);
}
