/** Names what is wrong in a response, in the terms of `catalog/protections.json`. @module */

import { defaultCatalog } from "../../../core/catalog/index.ts";
import { hasTrait } from "../../../core/error-traits/index.ts";
import { isReading } from "../model/state-parts.ts";
import { type CheckFailure, isErrorRow, nameField } from "../results/judge.ts";
import { isTooLow } from "../results/symptom.ts";
import type { CheckFinding } from "./findings.ts";

/** The sign of a valid request that is refused, or that gets no response which a client can read. */
export const UNSERVED = "unserved";
/** The lists in which a response has one result for each entry of its request. */
const RESULT_COUNT = /^(?:responses|results|topics)(?:\[\d+\]\.(?:partitions|partitionResponses))?\.length$/;

/** Returns each name that a finding has, with and without its API. */
export function listSigns(finding: CheckFinding): string[] {
  return listNames(finding).flatMap((name) => [name, `${finding.api} ${name}`]);
}

function listNames({ api, failure, symptom }: CheckFinding): string[] {
  if (symptom.harm === "refused" || symptom.harm === "unreadable") return [UNSERVED];
  if (symptom.errors) return nameWrongError(symptom.errors);
  // An early response has lower offsets because it came before the write.
  if (symptom.field === "earlyResponse" || failure.culprit || failure.relation?.isCosmetic) return [];
  if (isNextToOtherError(failure) || hasOtherLeader(failure) || countsOtherControlBatches(failure)) return [];
  // Clients can do without a result for a topic or an offset that they only ask about.
  const needsResults = !isReading(api) || api === "Fetch" || api === "ListOffsets";
  const isResultCount = needsResults && RESULT_COUNT.test(failure.row ?? "");
  return nameWrongValue(isResultCount ? "result" : nameField(failure.row ?? ""), failure);
}

function nameWrongError({ expected, got }: { expected: string; got: string }): string[] {
  if (got === "NONE") return [expected, `${expected}:missing`];
  const error = defaultCatalog().findError(got);
  const goesOn = error !== undefined && (error.retriable || hasTrait(error.code, "joinsAgain"));
  return [expected, `${expected}:other`, ...(goesOn ? [] : [`${expected}:fatal`])];
}

function nameWrongValue(field: string, failure: CheckFailure): string[] {
  const { row = "", rows, kafka, isNull } = failure;
  const kafkaValue = kafka?.rows[row]?.replaceAll('"', "");
  const forms = [
    "",
    `=${kafkaValue}`,
    !isNull && ":other",
    (isTooLow(failure) || (isNull && row.endsWith(".length"))) && ":low",
    Number(rows[row]) > Number(kafkaValue) && ":high",
  ];
  return forms.filter((form) => typeof form === "string").map((form) => field + form);
}

/** An entry with another error has other values too. */
function isNextToOtherError({ row = "", rows, differingRows = [] }: CheckFailure): boolean {
  const errorRows = differingRows.filter((differingRow) => isErrorRow(differingRow) && differingRow in rows);
  const isInEntryOf = (errorRow: string): boolean => row.startsWith(errorRow.slice(0, errorRow.lastIndexOf(".") + 1));
  return errorRows.some(isInEntryOf);
}

/** A coordinator may choose any member as the leader, which then gets the list of members. */
function hasOtherLeader({ rows, kafka, differingRows = [] }: CheckFailure): boolean {
  const isOnlyMember = kafka?.rows.leader === "<our ID>" && kafka.rows["members.length"] === "1";
  return differingRows.includes("leader") && !isOnlyMember && rows.leader?.startsWith("<") === true;
}

/** A broker may give an offset to the start of a transaction too, as Redpanda does. */
function countsOtherControlBatches({ row = "", rows, kafka, earlierSteps, differingRows = [] }: CheckFailure): boolean {
  const surplus = Number(rows[row]) - Number(kafka?.rows[row]);
  const transactionStepCount = earlierSteps.filter(({ api }) => api.endsWith("Txn")).length;
  const isLogLonger =
    /(?:\.baseOffset|\]\.offset)$/.test(row) || differingRows.some((key) => key.endsWith(".highWatermark"));
  return isLogLonger && surplus > 0 && surplus <= transactionStepCount;
}
