import { errorCodes } from "../../core/messages/index.ts";
import type { RecordValue } from "../../core/records/index.ts";
import type { ScriptedBatch, ScriptedCluster, ScriptedLog } from "../scripted/index.ts";
import type { AdapterEvent, AdapterRecord } from "./contract.ts";
import { findDifference, toContent } from "./record-content.ts";
import type { CheckJudgement, Stage } from "./stage.ts";

/** A record of a job, and what the adapter said about it. */
export interface JobRecord extends AdapterRecord {
  id: number;
  topic: string;
  partition: number | null;
  outcome?: Extract<AdapterEvent, { event: "confirmed" | "failed" }>;
}

/** A round of a job, and how the adapter said that it ended. */
export interface SentRound {
  pauseMs: number;
  end: "wait" | "continue" | "commit" | "abort";
  records: JobRecord[];
  mayFail: boolean;
  committed?: boolean;
}

interface ProducerTraits {
  idempotent: boolean;
  mayGiveUp: boolean;
}

/** A record in a log. */
interface StoredCopy {
  log: ScriptedLog;
  batch: ScriptedBatch;
  offset: bigint;
  content: AdapterRecord;
  /** The record of the job that it is, unless it was changed on the way. */
  sent: JobRecord | undefined;
}

/** A client may try a wrong node once, and again while it waits for metadata. */
const MAX_MISDIRECTED = 2;

/** Compares what a producer reported with what the cluster has stored. */
export function judgeProducer(stage: Stage, rounds: readonly SentRound[], traits: ProducerTraits): void {
  const records = rounds.flatMap((round) => round.records);
  const stored = listStored(stage.cluster, records);
  // Wrong data comes first, because an error is the smaller fault.
  const judgements = [
    ...records.map((record) => judgeConfirmation(stage, record, stored)),
    ...records.map((record) => judgeCopies(record, stored, traits)),
    traits.idempotent ? judgeOrder(stored) : undefined,
    ...rounds.map((round, number) => judgeTransaction(round, number, stored)),
    ...rounds.flatMap((round, number) => (round.mayFail ? [] : judgeErrors(stage, rounds, number, traits))),
  ];
  for (const judgement of judgements) if (judgement) stage.judge(judgement);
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

function isSame(sent: JobRecord, record: RecordValue): boolean {
  return sent.timestamp === Number(record.timestamp) && !findDifference(sent, toContent(record));
}

function listWrites({ writes }: ScriptedCluster, sent: JobRecord): ScriptedCluster["writes"] {
  return writes.filter(({ batch }) => batch.records.some((record) => isSame(sent, record)));
}

function namePartition({ topic, partition }: JobRecord): string | undefined {
  return partition === null ? undefined : `${topic}-${partition}`;
}

function judgeConfirmation(stage: Stage, record: JobRecord, stored: readonly StoredCopy[]): CheckJudgement | undefined {
  if (record.outcome?.event !== "confirmed") return undefined;
  const offset = BigInt(record.outcome.offset ?? -1);
  const copies = stored.filter(({ sent }) => sent === record);
  if (copies.some((copy) => offset < 0n || copy.offset === offset)) return undefined;
  const partition = namePartition(record);
  const place = partition ? `partition \`${partition}\`` : `topic \`${record.topic}\``;
  const claim = `Record ${record.id} was confirmed ${offset < 0n ? "for" : `at offset ${offset} of`} ${place}`;
  const fail = (fact: string, ruleId = stage.isOptional ? "record-offset" : undefined): CheckJudgement => ({
    result: "fail",
    reason: `${claim}, but ${fact}.`,
    ruleId,
    partition,
  });
  if (copies[0]) return fail(`it is stored at offset ${copies[0].offset}`);
  if (listWrites(stage.cluster, record).some(({ original }) => original))
    return fail("it isn't in the log", "sequence-not-reused");
  const changed = stored.find(
    (copy) => !copy.sent && isAddressedTo(record, copy.log) && (offset < 0n || copy.offset === offset),
  );
  return fail(changed ? `it is stored with ${findDifference(record, changed.content)}` : "it isn't in the log");
}

function judgeCopies(
  record: JobRecord,
  stored: readonly StoredCopy[],
  { idempotent }: ProducerTraits,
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
  if (idempotent) return { result: "fail", reason, ruleId: "retry-unchanged", partition };
  return { result: "note", reason: `${reason} Without idempotence, that is legal.`, partition };
}

function judgeOrder(stored: readonly StoredCopy[]): CheckJudgement | undefined {
  const confirmed = stored.filter(({ sent }) => sent?.outcome?.event === "confirmed");
  const at = confirmed.findIndex(
    ({ log, sent }, i) => confirmed[i + 1]?.log === log && confirmed[i + 1]!.sent!.id < sent!.id,
  );
  if (at < 0) return undefined;
  const { log, sent } = confirmed[at]!;
  const reason = `Record ${sent!.id} is stored before record ${confirmed[at + 1]!.sent!.id} in partition \`${log.name}\`.`;
  return { result: "fail", reason, ruleId: "retry-in-order", partition: log.name };
}

/** After an error, a commit may have happened or not. But it never has only some of its records. */
function judgeTransaction(
  { records, end, committed }: SentRound,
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
  if (committed && hidden) return fail(`was reported as committed, but consumers can't read record ${hidden.id}`);
  if (end === "abort" && visible) return fail(`was aborted, but consumers can read record ${visible.id}`);
  return (
    visible &&
    hidden &&
    fail(`is only partly committed: consumers can read record ${visible.id}, but not record ${hidden.id}`)
  );
}

/** Judges the errors of a round that the cluster would have accepted. */
function judgeErrors(
  stage: Stage,
  rounds: readonly SentRound[],
  number: number,
  traits: ProducerTraits,
): CheckJudgement[] {
  const { records, end, committed } = rounds[number]!;
  const result = (traits.mayGiveUp || stage.isOptional) && stage.cluster.script.hasBegun ? "note" : "fail";
  const followsRejection = traits.idempotent && rounds.slice(0, number).some(({ mayFail }) => mayFail);
  const sequenceRule = followsRejection ? "sequence-after-rejection" : undefined;
  const recovers = rounds.at(-1)!.records.every(({ outcome }) => outcome?.event === "confirmed");
  const judgements = records.flatMap((record): CheckJudgement[] => {
    if (record.outcome?.event !== "failed") return [];
    const partition = namePartition(record);
    const errors = listWrites(stage.cluster, record).map(({ errorCode }) => errorCode);
    const misdirected = errors.filter((errorCode) => errorCode === errorCodes.NOT_LEADER_OR_FOLLOWER).length;
    const error = JSON.stringify(record.outcome.message);
    const describe = (how: string): string => `Record ${record.id} failed${how}. The library says: ${error}`;
    if (misdirected > MAX_MISDIRECTED && !stage.isOptional)
      return [
        {
          result: "fail",
          reason: describe(` after ${misdirected} tries at a node that doesn't lead partition \`${partition}\``),
          partition,
        },
      ];
    if (errors.at(-1) === errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER && !(traits.mayGiveUp && recovers))
      return [
        {
          result: "fail",
          reason: describe(", because its sequence number isn't the next one"),
          ruleId: sequenceRule ?? "sequence-numbers",
          partition,
        },
      ];
    const how =
      result === "note"
        ? ", where a client can recover"
        : errors.length === 0
          ? " without being sent, although its partition takes writes"
          : "";
    return [{ result, reason: describe(how), ruleId: sequenceRule, partition }];
  });
  if (judgements.length === 0 && end === "commit" && committed === false)
    return [{ result, reason: `The commit of round ${number} failed, although all its records were confirmed.` }];
  return judgements;
}
