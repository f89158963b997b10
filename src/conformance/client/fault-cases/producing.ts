import { errorCodes } from "../../../core/messages/index.ts";
import type { ScriptedCluster } from "../../cluster/index.ts";
import type { CaseFacts } from "../case-facts.ts";
import type { ClientJudge } from "../check.ts";
import type { CheckJudgement, CheckState } from "../check-state.ts";
import { type JobRound, listWrites } from "../job-records.ts";
import { ProducerTest, type RoundSpec } from "../producer-test.ts";
import { CASE_PARTITIONS } from "./fault-case.ts";

/** The pauses before the rounds that follow the faults. The last one outlasts every fault. */
const RECOVERY_PAUSES_MS = [100, 1500, 3000, 10_000];
/** Longer than an adapter's linger, so that the next round gets its own batch. */
const PIPELINE_PAUSE_MS = 100;
const MAX_HOPELESS_TRIES = 3;

/** Runs a producer's rounds under faults. Then the faults stop, and one of a few more rounds must succeed. */
export function beginProducing(state: CheckState, facts: CaseFacts, specs: readonly RoundSpec[]): ClientJudge {
  const { schedule } = state;
  const end = facts.needs!.includes("transactions") ? "commit" : "wait";
  const recovery = RECOVERY_PAUSES_MS.map(
    (pauseMs): RoundSpec => ({ pauseMs, end, records: CASE_PARTITIONS.map((to) => ({ to })) }),
  );
  const rounds = [...specs, ...recovery].map(
    (round, i): RoundSpec => ({
      ...round,
      pauseMs: round.pauseMs || (specs[i - 1]?.end === "continue" ? PIPELINE_PAUSE_MS : 0),
      mayFail: true,
    }),
  );
  const test = new ProducerTest(state, { ...facts, rounds });
  const mayStop = (): boolean =>
    schedule.excusesStop || !test.records.some(({ outcome }) => outcome?.event === "confirmed");
  const followRounds = async (): Promise<void> => {
    for (const [number, round] of test.rounds.entries()) {
      schedule.isStopped = number >= specs.length;
      state.markProgress(round.pauseMs);
      await state.until(() => !findOvertakenWrite(state.cluster) && test.describeMissing(number + 1));
      test.judge();
      if (findOvertakenWrite(state.cluster)) return state.judge(describeOvertaking(state.cluster));
      if (number >= specs.length && !describeError(round)) return noteFirstError(state, test.rounds);
    }
    state.judge(judgeNoRecovery(state.cluster, test.rounds, mayStop()));
  };
  return {
    job: test.job,
    story: followRounds(),
    addEvent: (event) => test.addEvent(event),
    addCall: (call) => test.addCall(call),
    judgeUnfinished: () => test.judge(),
    mayStop,
  };
}

function describeError({ records, end, committed }: JobRound): string | false {
  for (const { id, outcome } of records)
    if (outcome?.event === "failed") return `Record ${id} failed. The library says: ${JSON.stringify(outcome.message)}`;
  return end === "commit" && committed === false && "A commit failed.";
}

function noteFirstError(state: CheckState, rounds: readonly JobRound[]): void {
  const error = rounds.map(describeError).find(Boolean);
  const wasRejected = state.schedule.listHits().some(({ passingError }) => passingError?.isFinal);
  if (error && !wasRejected)
    state.judge({
      result: "note",
      reason: `The producer gave up a write, and then recovered. ${error}`,
      ruleId: "retriable-write",
      isStop: true,
    });
}

/** A producer that still sends batches hasn't stopped, so a healthy cluster must be able to accept them. */
function judgeNoRecovery(cluster: ScriptedCluster, rounds: readonly JobRound[], mayStop: boolean): CheckJudgement {
  const lastRound = rounds.at(-1)!;
  const refused = lastRound.records
    .map((record) => listWrites(cluster, rounds, record).at(-1))
    .find((write) => write?.errorCode);
  const reason = `The producer didn't recover in ${RECOVERY_PAUSES_MS.length} rounds after the last fault. ${describeError(lastRound)}`;
  const ruleId =
    refused?.errorCode === errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER ? "sequence-after-rejection" : undefined;
  const result = mayStop && !refused ? "note" : "fail";
  const failed = lastRound.records.find(({ outcome }) => outcome?.event === "failed");
  const subject = { records: failed ? [failed.id] : [] };
  return { result, reason, ruleId, subject, harm: "stopped", partition: refused?.partition.name, isStop: true };
}

/**
 * Kafka accepts any sequence from a producer that a partition doesn't know. If a later batch gets in that way, the
 * earlier one can never be stored, and Java retries it until its delivery timeout.
 */
function findOvertakenWrite({ writes }: ScriptedCluster): ScriptedCluster["writes"][number] | undefined {
  const hopeless = writes.filter(({ errorCode, partition, batch }) => {
    if (errorCode !== errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER) return false;
    const first = partition.batches.find(({ producerId }) => producerId === batch.producerId);
    return first?.producerEpoch === batch.producerEpoch && batch.baseSequence < first.baseSequence;
  });
  return hopeless[MAX_HOPELESS_TRIES - 1];
}

function describeOvertaking(cluster: ScriptedCluster): CheckJudgement {
  const partition = findOvertakenWrite(cluster)!.partition.name;
  const reason = `A later batch overtook the first one for partition \`${partition}\`. The producer keeps retrying the first, which can't be stored any more.`;
  return { result: "note", reason, ruleId: "retry-in-order", partition };
}
