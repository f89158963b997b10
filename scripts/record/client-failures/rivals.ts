// What other clients do to a group or a transaction.
import { requests } from "../../../src/core/messages/index.ts";
import { until } from "../../../test/e2e/kafka/cluster.ts";
import { ask } from "../../../test/troubleshoot/tap/sockets.ts";
import { BROKER } from "./broker.ts";
import type { Job } from "./job.ts";

/** A subscription in version 0, without topics and user data. */
const SUBSCRIPTION = Buffer.from("0000" + "00000000" + "ffffffff", "hex");
const MEMBER = { sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 60_000, protocolType: "consumer" };

/** Starts a producer with the job's transactional ID. */
export async function takeTransactionalId({ transactionalId, transactionTimeoutMs }: Job): Promise<void> {
  // The first requests fail while the broker aborts the open transaction.
  await until("the transactional ID", async () => {
    const { errorCode } = await ask(BROKER, requests.InitProducerId(4), { transactionalId, transactionTimeoutMs });
    return errorCode === 0;
  });
}

/** Joins the job's group with its instance ID. */
export async function takeInstanceId({ group, instanceId }: Job): Promise<void> {
  const protocols = ["range", "cooperative-sticky", "roundrobin"].map((name) => ({ name, metadata: SUBSCRIPTION }));
  await ask(BROKER, requests.JoinGroup(5), { ...MEMBER, groupId: group, groupInstanceId: instanceId!, protocols });
}

/** Joins the job's group with an assignor that no library has. */
export async function joinWithOwnAssignor({ group }: Job): Promise<void> {
  const protocols = [{ name: "by-region", metadata: SUBSCRIPTION }];
  await ask(BROKER, requests.JoinGroup(3), { ...MEMBER, groupId: group, protocols });
}

/** Removes all members from the job's group. */
export async function removeMembers({ group }: Job): Promise<void> {
  const { groups } = await ask(BROKER, requests.DescribeGroups(5), { groups: [group] });
  const members = groups[0]!.members.map(({ memberId }) => ({ memberId }));
  await ask(BROKER, requests.LeaveGroup(4), { groupId: group, members });
}

/** Commits an offset for the job's group that is after the end of the log. */
export async function commitAfterEnd({ group, topic }: Job): Promise<void> {
  const topics = [{ name: topic, partitions: [{ partitionIndex: 0, committedOffset: 5000n }] }];
  await ask(BROKER, requests.OffsetCommit(8), { groupId: group, topics });
}
