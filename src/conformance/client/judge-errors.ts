import { errorCodes } from "../../core/messages/index.ts";
import { MAX_MISDIRECTED } from "../cluster/index.ts";
import type { CheckJudgement, CheckState } from "./check-state.ts";
import { type JobRound, listWrites, namePartition, type ProducerTraits } from "./job-records.ts";

/** Judges the errors that a producer reports for a round which the cluster would have accepted. */
export function judgeErrors(
  { cluster, isOptional }: CheckState,
  rounds: readonly JobRound[],
  number: number,
  { idempotent, mayGiveUp }: ProducerTraits,
): CheckJudgement[] {
  const { records, end, committed } = rounds[number]!;
  const lastRound = rounds.at(-1)!;
  const recovers =
    lastRound.committed !== false && lastRound.records.every(({ outcome }) => outcome?.event === "confirmed");
  const staysAstray = !isOptional && !recovers && cluster.isClientAstray;
  const result = (mayGiveUp || isOptional) && cluster.script.hasBegun && !staysAstray ? "note" : "fail";
  const astray = `. The client made at least ${cluster.misdirectedCount} tries at a wrong node or an old address, and didn't recover`;
  const followsRejection = idempotent && rounds.slice(0, number).some(({ mayFail }) => mayFail);
  const sequenceRule = followsRejection ? "sequence-after-rejection" : undefined;
  const laterRecords = rounds.slice(rounds.findIndex(({ mayFail }) => mayFail) + 1).flatMap((round) => round.records);
  const hasStopped =
    followsRejection &&
    cluster.script.hasBegun &&
    laterRecords.every((later) => listWrites(cluster, rounds, later).length === 0);
  const judgements = records.flatMap((record): CheckJudgement | [] => {
    if (record.outcome?.event !== "failed") return [];
    const partition = namePartition(record);
    const subject = { records: [record.id] };
    const writes = listWrites(cluster, rounds, record);
    const error = JSON.stringify(record.outcome.message);
    const describe = (how: string): string => `Record ${record.id} failed${how}. The library says: ${error}`;
    const misdirected = writes.filter(
      ({ errorCode, wasLeaderKnown }) => wasLeaderKnown && errorCode === errorCodes.NOT_LEADER_OR_FOLLOWER,
    );
    if (misdirected.length > MAX_MISDIRECTED && !isOptional) {
      const reason = describe(
        ` after ${misdirected.length} tries at a wrong node, although Metadata had named the leader`,
      );
      return { result: "fail", reason, partition, subject };
    }
    if (writes.at(-1)?.errorCode === errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER && !(mayGiveUp && recovers)) {
      const reason = describe(", because its sequence number isn't the next one");
      return { result: "fail", reason, ruleId: sequenceRule ?? "sequence-numbers", partition, subject };
    }
    if (hasStopped) {
      const reason = describe(", because the producer sends nothing after a rejected batch");
      return { result: "note", reason, ruleId: sequenceRule, partition, subject, isStop: true, allowsExit: true };
    }
    const how =
      writes.length === 0 ? ", and wasn't sent to its partition" : ", although the client could have recovered";
    return {
      result,
      reason: describe(staysAstray ? astray : how),
      ruleId: sequenceRule,
      partition,
      subject,
      isStop: true,
    };
  });
  if (judgements.length > 0 || end !== "commit" || committed !== false) return judgements;
  const reason = `The commit of round ${number} failed${staysAstray ? astray : ", although all its records were confirmed"}.`;
  return [{ result, reason, isStop: true }];
}
