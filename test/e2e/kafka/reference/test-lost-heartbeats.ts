import { expect, test } from "vitest";
import { requests } from "../../../../src/core/messages/index.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import { type Cluster, until } from "../cluster.ts";
import { nameError } from "./tables.ts";

/** Adds tests in which a member ignores a response with a new epoch and assignment, as if it were lost. */
export function testLostHeartbeats(cluster: Cluster): void {
  /** Sends heartbeats until one has partitions or tasks. Returns the epochs of that request and its response. */
  async function loseAssignment<Response extends { errorCode: number; memberEpoch: number }>(
    send: (memberEpoch: number) => Promise<Response>,
    hasWork: (response: Response) => unknown,
    previous: number,
  ): Promise<{ previous: number; current: number }> {
    return until("an assignment", async () => {
      const response = await send(previous);
      expect(nameError(response.errorCode)).toBe("NONE");
      if (hasWork(response)) return { previous, current: response.memberEpoch };
      previous = response.memberEpoch;
      return false;
    });
  }

  test("full-heartbeat: a consumer group repeats an assignment for all fields, and fences a member without them", async () => {
    const subscribedTopicNames = [await cluster.createTopic()];
    const member = { groupId: "lost-consumer", memberId: "m" };
    const full = { rebalanceTimeoutMs: 9000, subscribedTopicNames, topicPartitions: [] };
    const send = (memberEpoch: number, fields: object = {}) =>
      ask(cluster.address(), requests.ConsumerGroupHeartbeat(1), { ...member, memberEpoch, ...fields });
    const joined = await send(0, { ...full, subscribedTopicNames: [] });
    const { previous, current } = await loseAssignment(
      (epoch) => send(epoch, full),
      ({ assignment }) => assignment?.topicPartitions.length,
      joined.memberEpoch,
    );
    expect(current).toBeGreaterThan(previous);
    expect(await send(current)).toMatchObject({ errorCode: 0, assignment: null });
    expect(nameError((await send(previous)).errorCode)).toBe("FENCED_MEMBER_EPOCH");
    expect(await send(previous, { topicPartitions: [] })).toMatchObject({ errorCode: 0, assignment: null });
    const assignment = { topicPartitions: [{ partitions: [0, 1] }] };
    expect(await send(previous, full)).toMatchObject({ memberEpoch: current, assignment });
    // The simulated cluster gives this error to an OffsetFetch request that a heartbeat has overtaken.
    const groups = [{ ...member, memberEpoch: previous }];
    const fetched = await ask(cluster.address(), requests.OffsetFetch(9), { groups });
    expect(nameError(fetched.groups[0]!.errorCode)).toBe("STALE_MEMBER_EPOCH");
  });

  test("full-heartbeat: a share group accepts the previous epoch, and repeats an assignment for the topics", async () => {
    const full = { subscribedTopicNames: [await cluster.createTopic()] };
    const member = { groupId: "lost-share", memberId: "m" };
    const send = (memberEpoch: number, fields: object = {}) =>
      ask(cluster.address(), requests.ShareGroupHeartbeat(1), { ...member, memberEpoch, ...fields });
    const joined = await send(0, full);
    const { previous, current } = await loseAssignment(
      send,
      ({ assignment }) => assignment?.topicPartitions.length,
      joined.memberEpoch,
    );
    expect(current).toBeGreaterThan(previous);
    expect(await send(previous)).toMatchObject({ errorCode: 0, memberEpoch: current, assignment: null });
    expect(await send(previous, full)).toMatchObject({ assignment: { topicPartitions: [{ partitions: [0, 1] }] } });
    expect(nameError((await send(current + 1)).errorCode)).toBe("FENCED_MEMBER_EPOCH");
  });

  test("a streams group accepts the previous epoch with the task lists, and only repeats tasks for a join", async () => {
    const sourceTopics = [await cluster.createTopic()];
    const member = { groupId: "lost-streams", memberId: "m" };
    const tasks = { activeTasks: [], standbyTasks: [], warmupTasks: [] };
    const full = { ...tasks, rebalanceTimeoutMs: 9000, processId: "p", clientTags: [] };
    const join = { ...full, topology: { subtopologies: [{ subtopologyId: "0", sourceTopics }] } };
    const send = (memberEpoch: number, fields: object = {}) =>
      ask(cluster.address(), requests.StreamsGroupHeartbeat(0), { ...member, memberEpoch, ...fields });
    const joined = await send(0, join);
    const { previous, current } = await loseAssignment(
      send,
      ({ activeTasks }) => activeTasks?.length,
      joined.memberEpoch,
    );
    expect(nameError((await send(previous)).errorCode)).toBe("FENCED_MEMBER_EPOCH");
    expect(await send(previous, full)).toMatchObject({ errorCode: 0, memberEpoch: current, activeTasks: null });
    expect(await send(0, join)).toMatchObject({ activeTasks: [{ partitions: [0, 1] }] });
  });
}
