import { errorCodes } from "../../../core/messages/index.ts";
import { readableBodyOf } from "../connections/exchange.ts";
import type { Body, Rows, SeriesState } from "../model/check.ts";
import { isErrorIn, MISSING_TOPIC_ERRORS } from "../model/error-names.ts";
import { errorCodesIn } from "../model/observe.ts";
import { isReading } from "../model/state-parts.ts";
import { isErrorRow, listDifferingRows, nameError } from "../results/judge.ts";
import type { CheckAttempt } from "./attempt.ts";

/**
 * The broker's state after a failed step, compared with Kafka's.
 * If it is `similar`, later steps have what they need, but a failure of theirs may only be a consequence.
 */
export type Aftermath = "same" | "similar" | "other";

/** What a failed step has shown. */
export interface StepEvidence {
  rows: Rows;
  expected: readonly Rows[];
  isOverdue: boolean;
  /** How many more records than Kafka's the log has after a Produce request with a wrong result, if kwire found out. */
  surplusRecords: number | undefined;
}

/** Clients go on after both. */
const ACCEPTANCES = [errorCodes.NONE, errorCodes.MEMBER_ID_REQUIRED];
/** A broker that accepts such an entry has still handled the others. */
const ERRORS_OF_MISSING_THINGS = [
  ...MISSING_TOPIC_ERRORS,
  errorCodes.UNKNOWN_MEMBER_ID,
  errorCodes.GROUP_ID_NOT_FOUND,
  errorCodes.FETCH_SESSION_ID_NOT_FOUND,
];
/** These rows show that a group has other members, or that they have other partitions. */
const GROUP_ROWS = /^(?:members\.length|leader$|\(generations later\)|assignment\.)/;

/** Says whether the steps after a failed one find what they would on Kafka. */
export function findAftermath({ step, state, body, reply }: CheckAttempt, evidence: StepEvidence): Aftermath {
  const { rows, expected, isOverdue, surplusRecords } = evidence;
  const response = readableBodyOf(reply);
  // A fetch session has an epoch, and an error in a heartbeat shows that the member has lost its place.
  const changesNothing =
    isReading(step.api) && !(body.sessionEpoch >= 0) && (step.api !== "Heartbeat" || !response?.errorCode);
  if (!response) return changesNothing && !step.keep && !step.until ? "same" : "other";
  if (isOverdue || !isUsable(step.keep?.(response, state) ?? {}, state)) return "other";
  if (changesNothing) return "same";
  if (surplusRecords) return "other";
  const differingRows = listDifferingRows(rows, expected);
  if (surplusRecords === undefined && differingRows.some((row) => row.endsWith(".baseOffset"))) return "other";
  const kafkaRows = expected[0] ?? {};
  const kafkaErrors = listOtherDecisions(differingRows, rows, kafkaRows, response);
  // If the log is right, it doesn't matter that the broker has returned an error, as for a repeated batch.
  const decisive = surplusRecords === 0 ? kafkaErrors.filter((error) => error !== "NONE") : kafkaErrors;
  if (decisive.some((error) => !isErrorIn(error, ERRORS_OF_MISSING_THINGS))) return "other";
  const hasOtherGroup = step.keep !== undefined && differingRows.some((row) => GROUP_ROWS.test(row));
  const hasOldEpoch = Number(rows.producerEpoch) < Number(kafkaRows.producerEpoch);
  return decisive.length > 0 || hasOtherGroup || hasOldEpoch ? "similar" : "same";
}

/** Returns Kafka's error for each entry that only one of the two has accepted. Which error refuses it doesn't matter. */
function listOtherDecisions(differingRows: readonly string[], rows: Rows, kafkaRows: Rows, response: Body): string[] {
  // For a client, an entry that the response leaves out has no error.
  const isAccepted = (row: string): boolean =>
    row in rows ? isErrorIn(nameError(rows[row]!), ACCEPTANCES) : errorCodesIn(response).length === 0;
  return differingRows.filter(isErrorRow).flatMap((row) => {
    const kafkaError = nameError(kafkaRows[row] ?? "NONE");
    return isErrorIn(kafkaError, ACCEPTANCES) === isAccepted(row) ? [] : [kafkaError];
  });
}

/** Whether a step has got the IDs that later steps send. */
function isUsable(kept: Partial<SeriesState>, state: SeriesState): boolean {
  const { secondMemberId, generation = 0 } = kept;
  const memberId = "generation" in kept ? state.memberId : kept.memberId;
  const { producerId = 0n, producerEpoch = 0 } = kept.secondProducer ?? kept;
  const hasPartition = !("partition" in kept) || kept.partition !== undefined;
  const hasNumbers = generation >= 0 && producerId >= 0n && producerEpoch >= 0;
  return hasPartition && hasNumbers && memberId !== "" && secondMemberId !== "";
}
