import { requests } from "../../../src/core/messages/index.ts";
import { ask } from "../../../test/troubleshoot/tap/sockets.ts";
import { startBroker } from "./broker.ts";
import { ADDRESS, createTopic, findCoordinator, TOPIC, untilAccepted } from "./client.ts";
import type { BrokerFailure } from "./failure.ts";

const groupId = "billing";
/** A subscription or an assignment in version 0, without topics and user data. */
const NO_TOPICS = Buffer.from("0000" + "00000000" + "ffffffff", "hex");

/** Joins the classic group. The member never sends a heartbeat, and never joins again. */
async function join(sessionTimeoutMs: number, rebalanceTimeoutMs: number): Promise<void> {
  await findCoordinator(groupId, 0);
  const protocols = [{ name: "range", metadata: NO_TOPICS }];
  const request = { groupId, sessionTimeoutMs, rebalanceTimeoutMs, protocolType: "consumer", protocols };
  const { memberId, generationId } = await untilAccepted(() => ask(ADDRESS, requests.JoinGroup(3), request));
  const assignments = [{ memberId, assignment: NO_TOPICS }];
  await ask(ADDRESS, requests.SyncGroup(3), { groupId, memberId, generationId, assignments });
}

/** What a group coordinator logs. */
export const GROUP_FAILURES: readonly BrokerFailure[] = [
  {
    id: "offsets-topic-not-created",
    proof: /INVALID_REPLICATION_FACTOR/,
    info: /auto-creation/i,
    async cause() {
      const broker = await startBroker({ "offsets.topic.replication.factor": undefined });
      await ask(ADDRESS, requests.FindCoordinator(3), { key: groupId });
      return broker;
    },
  },
  {
    id: "member-session-expired",
    proof: /has failed, removing it/,
    info: /Preparing to rebalance|is now empty/,
    async cause() {
      const broker = await startBroker();
      await join(6000, 300_000);
      broker.log = "";
      return broker;
    },
  },
  {
    id: "member-session-expired-kip-848",
    proof: /session expired/,
    async cause() {
      const broker = await startBroker({
        "group.consumer.session.timeout.ms": 6000,
        "group.consumer.min.session.timeout.ms": 6000,
      });
      await createTopic();
      await findCoordinator(groupId, 0);
      const request = { groupId, rebalanceTimeoutMs: 300_000, subscribedTopicNames: [TOPIC], topicPartitions: [] };
      await untilAccepted(() => ask(ADDRESS, requests.ConsumerGroupHeartbeat(0), request));
      return broker;
    },
  },
  {
    id: "rebalance",
    proof: /Stabilized group/,
    info: /Preparing to rebalance|Assignment received/,
    async cause() {
      const broker = await startBroker();
      await join(45_000, 300_000);
      return broker;
    },
  },
  {
    id: "member-misses-rebalance",
    proof: /removed dynamic members who haven't joined/,
    info: /Preparing to rebalance|Stabilized group/,
    async cause() {
      const broker = await startBroker();
      await join(45_000, 3000);
      broker.log = "";
      await join(45_000, 3000);
      return broker;
    },
  },
];
