import type { ScriptedCluster } from "../cluster/index.ts";
import type { CheckJudgement, CheckState } from "./check-state.ts";
import {
  isLibraryTime,
  type JobRecord,
  type JobRound,
  listWrites,
  namePartition,
  type ProducerTraits,
} from "./job-records.ts";
import { judgeErrors } from "./judge-errors.ts";
import { listChanges } from "./record-content.ts";
import { findMisplaced, listStored, type StoredCopy } from "./stored-copies.ts";

/** A producer that breaks one of these rules can confirm a record that isn't stored. */
const RULES_OF_RESULTS = ["unknown-error-code", "result-per-partition", "match-by-name"];

/** Compares what a producer reported with what the cluster has stored. */
export function judgeProducer(state: CheckState, rounds: readonly JobRound[], traits: ProducerTraits): void {
  const records = rounds.flatMap((round) => round.records);
  const stored = listStored(state.cluster, records);
  for (const copy of stored) judgeContent(state, copy);
  const orderRule =
    !traits.hasFaults && hasNoTrouble(state.cluster) ? "write-once" : traits.idempotent && "retry-in-order";
  // Wrong data comes first, because an error is the smaller fault.
  const judgements = [
    ...records.map((record) => judgeConfirmation(state, rounds, record, stored)),
    ...records.map((record) => judgeCopies(state.cluster, record, stored, traits)),
    ...stored.map((copy) => judgeOrigin(copy, records)),
    orderRule ? judgeOrder(stored, orderRule) : undefined,
    ...rounds.map((round, number) => judgeTransaction(round, number, stored)),
    ...rounds.flatMap((round, number) => (round.mayFail ? [] : judgeErrors(state, rounds, number, traits))),
  ];
  for (const judgement of judgements) if (judgement) state.judge(judgement);
}

/** A second connection for a partition means that the client may have given up on a response. */
function hasNoTrouble({ writes }: ScriptedCluster): boolean {
  return writes.every(
    ({ errorCode, partition, call }) =>
      errorCode === 0 && writes.find((first) => first.partition === partition)!.call.connection === call.connection,
  );
}

function judgeContent(state: CheckState, { sent, content, log }: StoredCopy): void {
  if (!sent) return;
  // Only the checks of timestamps object to the library's own time.
  const timestamp = isLibraryTime(content.timestamp) ? sent.timestamp : content.timestamp;
  for (const { property, deviation, text } of listChanges(sent, { ...content, timestamp })) {
    const reason = `Record ${sent.id} of partition \`${log.name}\` is stored with ${text}.`;
    state.addFlaw(property, { reason, partition: log.name, subject: { records: [sent.id] } }, deviation);
  }
}

function judgeConfirmation(
  state: CheckState,
  rounds: readonly JobRound[],
  record: JobRecord,
  stored: readonly StoredCopy[],
): CheckJudgement | undefined {
  if (record.outcome?.event !== "confirmed") return undefined;
  const offset = BigInt(record.outcome.offset ?? -1);
  const copies = stored.filter(({ sent }) => sent === record);
  if (copies.some((copy) => offset < 0n || copy.offset === offset)) return undefined;
  const partition = namePartition(record);
  const place = partition ? `partition \`${partition}\`` : `topic \`${record.topic}\``;
  const claim = `Record ${record.id} was confirmed ${offset < 0n ? "for" : `at offset ${offset} of`} ${place}`;
  const subject = { records: [record.id], offsets: [offset], isConfirmation: true };
  const fail = (fact: string): CheckJudgement => ({
    result: "fail",
    reason: `${claim}, but ${fact}.`,
    partition,
    subject,
  });
  const [copy] = copies;
  if (copy) {
    // In the control's batches of two records, the batch's own offset is one too low.
    const deviation = offset === copy.batch.baseOffset ? "-1" : `${offset - copy.offset}`;
    return void state.addFlaw("confirmed-offset", fail(`it is stored at offset ${copy.offset}`), deviation);
  }
  const misplaced = stored.find((other) => findMisplaced(other, [record]));
  if (misplaced) return { ...fail(`it is stored in partition \`${misplaced.log.name}\``), ruleId: "chosen-partition" };
  const wasTakenForRetry = listWrites(state.cluster, rounds, record).some(({ original }) => original);
  const ruleId = wasTakenForRetry ? "sequence-not-reused" : state.chooseRule("confirm-only-stored", RULES_OF_RESULTS);
  return { ...fail("it isn't in the log"), ruleId, harm: "lost" };
}

function judgeCopies(
  cluster: ScriptedCluster,
  record: JobRecord,
  stored: readonly StoredCopy[],
  { idempotent, hasFaults }: ProducerTraits,
): CheckJudgement | undefined {
  const copies = stored.filter(({ sent }) => sent === record);
  const partition = copies[0]?.log.name;
  const subject = { records: [record.id] };
  if (idempotent && copies.some(({ batch }) => batch.producerId < 0n))
    return {
      result: "fail",
      reason: `Record ${record.id} has no producer ID, although the job asks for idempotence.`,
      ruleId: "sequence-numbers",
      partition,
      subject,
    };
  if (copies.length < 2) return undefined;
  const reason = `Record ${record.id} is stored ${copies.length} times in partition \`${partition}\`.`;
  if (idempotent) return { result: "fail", reason, ruleId: "retry-unchanged", partition, subject, harm: "duplicated" };
  if (hasFaults) return undefined;
  if (hasNoTrouble(cluster))
    return { result: "fail", reason, ruleId: "write-once", partition, subject, harm: "duplicated" };
  return { result: "note", reason: `${reason} Without idempotence, that is legal.`, partition };
}

/** Also in an aborted transaction, because consumers with read_uncommitted get those records. */
function judgeOrigin(copy: StoredCopy, records: readonly JobRecord[]): CheckJudgement | undefined {
  const { sent, log, offset } = copy;
  if (sent) return undefined;
  const misplaced = findMisplaced(copy, records);
  const fact = misplaced
    ? `record ${misplaced.id}, which the job sends to \`${namePartition(misplaced) ?? misplaced.topic}\``
    : "a record that isn't in the job";
  const reason = `Offset ${offset} of partition \`${log.name}\` has ${fact}.`;
  const ruleId = misplaced ? "chosen-partition" : "write-once";
  return { result: "fail", reason, ruleId, partition: log.name, subject: { offsets: [offset] } };
}

function judgeOrder(stored: readonly StoredCopy[], ruleId: string): CheckJudgement | undefined {
  const confirmed = stored.filter(({ sent }) => sent?.outcome?.event === "confirmed");
  const at = confirmed.findIndex(
    ({ log, sent }, i) => confirmed[i + 1]?.log === log && confirmed[i + 1]!.sent!.id < sent!.id,
  );
  if (at < 0) return undefined;
  const { log, sent } = confirmed[at]!;
  const reason = `Record ${sent!.id} is stored before record ${confirmed[at + 1]!.sent!.id} in partition \`${log.name}\`.`;
  const subject = { records: [sent!.id, confirmed[at + 1]!.sent!.id] };
  return { result: "fail", reason, ruleId, partition: log.name, subject, harm: "reordered" };
}

/** After an error, a commit may have happened or not. But it never has only some of its records. */
function judgeTransaction(
  { records, end, committed }: JobRound,
  number: number,
  stored: readonly StoredCopy[],
): CheckJudgement | undefined {
  if (committed === undefined) return undefined;
  const isVisible = (record: JobRecord): boolean =>
    stored.some(({ sent, log, batch }) => sent === record && log.isVisible(batch));
  const visible = records.find(isVisible);
  const hidden = records.find((record) => !isVisible(record));
  const fail = (fact: string): CheckJudgement => ({
    result: "fail",
    reason: `The transaction of round ${number} ${fact}.`,
    subject: { records: [visible, hidden].flatMap((record) => record?.id ?? []) },
  });
  if (committed && hidden)
    return { ...fail(`was reported as committed, but consumers can't read record ${hidden.id}`), harm: "lost" };
  if (end === "abort" && visible) return fail(`was aborted, but consumers can read record ${visible.id}`);
  return (
    visible &&
    hidden &&
    fail(`is only partly committed: consumers can read record ${visible.id}, but not record ${hidden.id}`)
  );
}
