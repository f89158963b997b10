import type { NodeCall } from "../../cluster/index.ts";
import { type BatchSpec, batch, writeBatches } from "../batch-spec.ts";
import type { CaseFacts } from "../case-facts.ts";
import type { ClientJudge } from "../check.ts";
import type { CheckState, MissingStep } from "../check-state.ts";
import { waitForClose } from "../closing.ts";
import { beginConsumer } from "../consumer-check.ts";
import { type ConsumerTest, describeCommit, GROUP_ID } from "../consumer-test.ts";
import type { RoundSpec } from "../producer-test.ts";
import { CASE_LOGS, type FaultCase } from "./fault-case.ts";

/** While faults go on, records arrive this often. */
export const WRITE_EVERY_MS = 400;
/** How long a line may wait for its request, without and with `optional`. */
export const PATIENCE_MS = { required: 10_000, optional: 2000 };
const MAX_WRITES = 40;
/** A library may only repeat a failed commit when it has new records. */
const COMMIT_RETRY = { count: 3, afterMs: 2500 };
const SESSION_TIMEOUT_MS = 6000;

/** Gives a consumer records under faults. Then the faults stop, and it must deliver and commit some more, unless it has closed. */
export function beginConsuming(
  state: CheckState,
  facts: CaseFacts,
  rounds: readonly RoundSpec[],
  { log, closeAfter }: FaultCase,
): ClientJudge {
  let hasWorked = false;
  let hasHeartbeat = false;
  const run = async (test: ConsumerTest): Promise<void> => {
    // The partitions with a commit show a wrong reset, and the others need ListOffsets.
    test.commitEarlier(
      2,
      test.deliveries.logs.filter(({ index }) => index === 1),
    );
    await state.until(() => !test.deliveries.hasAny && "the first record");
    hasWorked = true;
    if (closeAfter > 0) return waitForClose(test);
    await writeRounds(test, rounds, log === "plain" ? [batch([0, 1])] : CASE_LOGS[log]);
    await outlastFaults(test);
    await state.until(() => !hasJoined(test) && "the consumer to join again");
    test.write([batch([0])]);
    await test.delivered();
    await waitForCommits(test);
    test.judgeExcessiveCommit();
    await state.until(() => !hasHeartbeat && "a heartbeat at the coordinator");
  };
  const application = { topics: ["a", "b"], log: CASE_LOGS[log], ...(closeAfter > 0 && { closeAfter }) };
  const clientJudge = beginConsumer({ ...facts, ...application, run }, state);
  const seenAt = new Map<unknown, number>();
  return {
    ...clientJudge,
    addCall(call) {
      clientJudge.addCall!(call);
      expireAbandonedMembers(state, call, seenAt);
      hasHeartbeat ||=
        state.schedule.isStopped && call.api.endsWith("Heartbeat") && call.nodeId === state.cluster.coordinator;
    },
    // A library can fetch ahead while a fault blocks its application, so an undelivered record proves no loss.
    judgeUnfinished: () => {},
    mayStop: () => state.schedule.excusesStop || !hasWorked,
  };
}

async function writeRounds(
  test: ConsumerTest,
  rounds: readonly RoundSpec[],
  specs: readonly BatchSpec[],
): Promise<void> {
  for (const { pauseMs = 0, records, end } of rounds) {
    await waitAtMost(test, pauseMs, () => false);
    for (const { to } of records) writeBatches(test.cluster.getPartition(to), specs);
    if (end === "wait") await waitAtMost(test, WRITE_EVERY_MS, () => !test.deliveries.findMissing());
  }
}

async function outlastFaults(test: ConsumerTest): Promise<void> {
  const { schedule } = test.state;
  const startedAt = Date.now();
  const readClock = test.state.startClientClock();
  const isOver = (): boolean => {
    const patienceMs = schedule.findPending() ? PATIENCE_MS.required : PATIENCE_MS.optional;
    return (
      !schedule.isActive && (!schedule.isWaiting || readClock() > Math.max(startedAt, schedule.lastHitAt) + patienceMs)
    );
  };
  for (let count = 0; !(await waitAtMost(test, WRITE_EVERY_MS, isOver)); count++)
    if (count < MAX_WRITES) test.write([batch([0])]);
  schedule.isStopped = true;
}

function hasJoined({ group }: ConsumerTest): boolean {
  if (!group.usesHeartbeats) return group.state === "stable" && group.members.size > 0;
  return [...group.heartbeatMembers.values()].some(({ epoch }) => epoch === group.generation);
}

async function waitForCommits(test: ConsumerTest): Promise<void> {
  const goals = test.deliveries.logs.map((log) => ({ log, offset: log.endOffset }));
  const describeMissing = (): MissingStep => {
    const open = goals.find(({ log, offset }) => (test.group.offsets.get(log)?.committedOffset ?? -1n) < offset);
    return open !== undefined && describeCommit(open.log, open.offset);
  };
  for (let count = 0; count < COMMIT_RETRY.count; count++)
    if (!(await waitAtMost(test, COMMIT_RETRY.afterMs, () => !describeMissing()))) test.write([batch([0])]);
  await test.state.until(describeMissing);
}

/** Returns whether the condition came true in time. */
async function waitAtMost({ state }: ConsumerTest, ms: number, isReady: () => boolean): Promise<boolean> {
  const deadline = Date.now() + ms;
  state.markProgress(ms);
  await state.until(() => !isReady() && Date.now() < deadline && "more records and commits");
  return isReady();
}

/** A client that has missed a response may join under a second ID. The first one's session then ends, as in Kafka. */
export function expireAbandonedMembers(
  { cluster }: CheckState,
  { decoded }: NodeCall,
  seenAt: Map<unknown, number>,
): void {
  const group = cluster.getGroup(GROUP_ID);
  seenAt.set(decoded?.body?.memberId, Date.now());
  for (const memberId of group.members.keys()) {
    if (!seenAt.has(memberId)) seenAt.set(memberId, Date.now());
    if (group.members.size < 2 || group.state !== "stable" || Date.now() < seenAt.get(memberId)! + SESSION_TIMEOUT_MS)
      continue;
    group.members.delete(memberId);
    group.startRebalance();
  }
}
