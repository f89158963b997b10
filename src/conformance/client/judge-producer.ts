import type { ScriptedBatch, ScriptedCluster, ScriptedLog } from "../cluster/index.ts";
import type { CheckJudgement, CheckState } from "./check-state.ts";
import type { AdapterRecord } from "./contract.ts";
import {
  findChange,
  isSame,
  type JobRecord,
  type JobRound,
  listWrites,
  namePartition,
  type ProducerTraits,
} from "./job-records.ts";
import { judgeErrors } from "./judge-errors.ts";
import { toContent } from "./record-content.ts";

/** A record in a log. */
interface StoredCopy {
  log: ScriptedLog;
  batch: ScriptedBatch;
  offset: bigint;
  content: AdapterRecord;
  /** The record of the job that it is, unless it was changed on the way. */
  sent: JobRecord | undefined;
}

/** Compares what a producer reported with what the cluster has stored. */
export function judgeProducer(state: CheckState, rounds: readonly JobRound[], traits: ProducerTraits): void {
  const records = rounds.flatMap((round) => round.records);
  const stored = listStored(state.cluster, records);
  const orderRule =
    !traits.hasFaults && hasNoTrouble(state.cluster) ? "write-once" : traits.idempotent && "retry-in-order";
  // Wrong data comes first, because an error is the smaller fault.
  const judgements = [
    ...records.map((record) => judgeConfirmation(state, record, stored)),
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

function listStored({ logs }: ScriptedCluster, records: readonly JobRecord[]): StoredCopy[] {
  return logs.flatMap((log) =>
    log.batches
      .filter(({ control }) => !control)
      .flatMap((batch) =>
        batch.records.map((record) => {
          const sent = records.find((candidate) => isAddressedTo(candidate, log) && isSame(candidate, record));
          return { log, batch, offset: record.offset, content: toContent(record), sent };
        }),
      ),
  );
}

function isAddressedTo({ topic, partition }: JobRecord, log: ScriptedLog): boolean {
  return log.topic === topic && log.index === (partition ?? log.index);
}

function judgeConfirmation(
  state: CheckState,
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
  const fail = (fact: string, ruleId = state.isOptional ? "confirm-only-stored" : undefined): CheckJudgement => ({
    result: "fail",
    reason: `${claim}, but ${fact}.`,
    ruleId,
    partition,
  });
  const writes = listWrites(state.cluster, record);
  const gotOffset = writes.at(-1)?.errorCode === 0;
  if (copies[0]) return fail(`it is stored at offset ${copies[0].offset}`, gotOffset ? "record-offset" : undefined);
  if (writes.some(({ original }) => original))
    return { ...fail("it isn't in the log", "sequence-not-reused"), harm: "lost" };
  const changed = stored.find(
    (copy) => !copy.sent && isAddressedTo(record, copy.log) && (offset < 0n || copy.offset === offset),
  );
  if (changed) return fail(`it is stored with ${findChange(record, changed.content)}`);
  return { ...fail("it isn't in the log"), harm: "lost" };
}

function judgeCopies(
  cluster: ScriptedCluster,
  record: JobRecord,
  stored: readonly StoredCopy[],
  { idempotent, hasFaults }: ProducerTraits,
): CheckJudgement | undefined {
  const copies = stored.filter(({ sent }) => sent === record);
  const partition = copies[0]?.log.name;
  if (idempotent && copies.some(({ batch }) => batch.producerId < 0n))
    return {
      result: "fail",
      reason: `Record ${record.id} has no producer ID, although the job asks for idempotence.`,
      ruleId: "sequence-numbers",
      partition,
    };
  if (copies.length < 2) return undefined;
  const reason = `Record ${record.id} is stored ${copies.length} times in partition \`${partition}\`.`;
  if (idempotent) return { result: "fail", reason, ruleId: "retry-unchanged", partition, harm: "duplicated" };
  if (hasFaults) return undefined;
  if (hasNoTrouble(cluster)) return { result: "fail", reason, ruleId: "write-once", partition, harm: "duplicated" };
  return { result: "note", reason: `${reason} Without idempotence, that is legal.`, partition };
}

/** Also in an aborted transaction, because consumers with read_uncommitted get those records. */
function judgeOrigin(
  { sent, log, offset, content }: StoredCopy,
  records: readonly JobRecord[],
): CheckJudgement | undefined {
  if (sent) return undefined;
  const misplaced = records.find((record) => !findChange(record, content));
  const fact = misplaced
    ? `record ${misplaced.id}, which the job sends to \`${namePartition(misplaced) ?? misplaced.topic}\``
    : "a record that isn't in the job";
  const reason = `Offset ${offset} of partition \`${log.name}\` has ${fact}.`;
  return { result: "fail", reason, ruleId: "write-once", partition: log.name };
}

function judgeOrder(stored: readonly StoredCopy[], ruleId: string): CheckJudgement | undefined {
  const confirmed = stored.filter(({ sent }) => sent?.outcome?.event === "confirmed");
  const at = confirmed.findIndex(
    ({ log, sent }, i) => confirmed[i + 1]?.log === log && confirmed[i + 1]!.sent!.id < sent!.id,
  );
  if (at < 0) return undefined;
  const { log, sent } = confirmed[at]!;
  const reason = `Record ${sent!.id} is stored before record ${confirmed[at + 1]!.sent!.id} in partition \`${log.name}\`.`;
  return { result: "fail", reason, ruleId, partition: log.name, harm: "reordered" };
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
