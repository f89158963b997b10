// Checks that each input has its outputs. A duplicate in the input may have outputs of its own, but doesn't need any.
import { groupsByKey } from "../../../core/collections/index.ts";
import { amount, amountOf } from "../../../core/text/index.ts";
import { UNOPENED } from "../log/partition-log.ts";
import type { Evidence } from "../remarks.ts";
import type { VerdictRow } from "../tap-report.ts";
import { type EachComparison, EQUAL_REPEATS, findHiddenLoss } from "./hidden-loss.ts";
import type { RunRecords } from "./run-records.ts";
import { countIn, without } from "./sorted-keys.ts";

/** Whether an expectation is met, and the numbers that show it. They may prove that no result is missing, or that one is lost for good. */
export type Result = readonly [verdict: VerdictRow["verdict"], detail: string, proof?: "complete" | "lost" | undefined];

/** The result if keys are needed, and some are missing. */
export const UNREADABLE_KEYS: Result = [
  "unknown",
  "A batch is larger than 8 MiB or damaged, so its keys can't be read.",
];

/** Compares the totals. */
export function eachByCount({ inputs, outputs, outputsPerInput, allowsDuplicates, repeated }: EachComparison): Result {
  const totals = totalsOf(inputs, outputs);
  const hasRedone = repeated.unsavedCount + repeated.unconfirmedCount > 0;
  const missing = outputsPerInput * inputs.distinctCount - outputs.distinctCount;
  const surplus = (allowsDuplicates ? outputs.distinctCount : outputs.count) - outputsPerInput * inputs.count;
  if (missing > 0)
    return ["failed", `${amountOf(missing, "output")} ${missing === 1 ? "is" : "are"} missing. ${totals}`];
  if (surplus > 0 && !allowsDuplicates) return ["failed", `${tooMany(surplus)} ${totals}`];
  const mayHaveUnequalCopies =
    surplus > 0 || outputs.count < outputsPerInput * inputs.count || (hasRedone && outputs.redoneCount === 0);
  if (!mayHaveUnequalCopies) return ["passed", totals, "complete"];
  const advice = `Give each input its own key, and add "by key". ${EQUAL_REPEATS}`;
  return ["unknown", `${totals} A repeated output can hide a missing one. ${advice}`];
}

/** Compares the number of records for each key. */
export function eachByKey(comparison: EachComparison): Result {
  const { inputs, outputs, outputsPerInput, allowsDuplicates } = comparison;
  const inputKeys = inputs.keys("all");
  const outputKeys = outputs.keys("all");
  if (inputKeys[0] === UNOPENED || outputKeys[0] === UNOPENED) return UNREADABLE_KEYS;
  if (Number.isNaN(inputKeys.at(-1))) {
    const byCount = eachByCount(comparison);
    const reason = `The input at ${inputs.placeOf(Number.isNaN)} has no key. Leave out "by key" to compare counts.`;
    return byCount[0] === "failed" ? byCount : ["unknown", reason];
  }
  if (Number.isNaN(outputKeys.at(-1))) return ["failed", `The output at ${outputs.placeOf(Number.isNaN)} has no key.`];

  const totals = totalsOf(inputs, outputs);
  const distinctInputs = inputs.copyCount > 0 ? inputs.keys("distinct") : inputKeys;
  const distinctOutputs = outputs.copyCount > 0 ? outputs.keys("distinct") : outputKeys;
  const missing = without(distinctInputs, distinctOutputs, outputsPerInput);
  if (
    missing.length > 0 &&
    outputsPerInput * inputs.count === outputs.count &&
    without(inputKeys, outputKeys, outputsPerInput).length === 0
  )
    return [
      "unknown",
      `${totals} Equal outputs may be duplicates, or belong to different inputs. Make each output unique.`,
    ];
  if (missing.length > 0) {
    const { key, place } = inputs.find((hash) => countIn(missing, hash) > 0)!;
    const few = outputsPerInput === 1 ? "no output" : `fewer than ${outputsPerInput} outputs`;
    const lack = `${amountOf(missing.length, "input")} ${missing.length === 1 ? "has" : "have"} ${few} with the same key.`;
    return [
      "failed",
      `${lack} ${missing.length === 1 ? "Its key is" : "The first key is"} ${key}, at ${place}. ${totals}`,
    ];
  }
  const surplus = without(allowsDuplicates ? distinctOutputs : outputKeys, inputKeys, 1, outputsPerInput);
  const wrong = allowsDuplicates ? surplus.filter((key) => countIn(inputKeys, key) === 0) : surplus;
  if (wrong.length > 0) {
    const isWrong = (hash: number): boolean => countIn(wrong, hash) > 0;
    // A dead letter may lack the text of its key.
    const [{ key }, place] = [inputs.find(isWrong) ?? outputs.find(isWrong)!, outputs.placeOf(isWrong)];
    return [
      "failed",
      `${tooMany(wrong.length)} The key ${key}, first at ${place}, has more outputs than ${outputsPerInput === 1 ? "inputs" : "expected"}. ${totals}`,
    ];
  }
  const doubt = findHiddenLoss(comparison, distinctInputs, surplus);
  if (doubt) return ["unknown", `${totals} ${doubt}`];
  const extra = `You allow duplicates, so kwire accepts ${amountOf(surplus.length, "extra output")} with a repeated key.`;
  return ["passed", surplus.length > 0 ? `${totals} ${extra}` : totals, "complete"];
}

/** Whether inputs lack outputs although they are committed or acknowledged, so that the service won't read them again. */
export function hasCommittedLoss(
  { inputs, outputs, outputsPerInput, repeated }: EachComparison,
  isByKey: boolean,
  shares: Evidence["shares"],
): boolean {
  const readings = groupsByKey(
    repeated.services.flatMap((work) => work.inputs),
    ({ named }) => named.name,
  );
  const keys: number[] = [];
  inputs.visit((log, row, isCopy) => {
    const offset = log.offsets.at(row);
    const isCommitted = readings
      .get(log.name)
      ?.every(({ commit, shared }) =>
        shared ? shares.get(shared.group)?.fateOf(log.name, offset) === "done" : offset < (commit?.latest?.offset ?? 0),
      );
    if (isCommitted && !isCopy) keys.push(isByKey ? log.keys.at(row) : Number.NaN);
  });
  if (keys.some(Number.isNaN)) return outputs.distinctCount < outputsPerInput * keys.length;
  return isByKey && without(Float64Array.from(keys).sort(), outputs.keys("distinct"), outputsPerInput).length > 0;
}

function totalsOf(inputs: RunRecords, outputs: RunRecords): string {
  return `The log has ${countWithCopies(inputs, "input")} and ${countWithCopies(outputs, "output")}.`;
}

/** `135 outputs (15 of them extra copies)`. */
export function countWithCopies({ count, copyCount, uncountedBypasses }: RunRecords, noun: string): string {
  const copies = copyCount === 1 ? "1 of them an extra copy" : `${amount(copyCount)} of them extra copies`;
  const bypasses = `not counting ${amount(uncountedBypasses)} that bypassed the tap`;
  const remarks = [copyCount > 0 && copies, uncountedBypasses > 0 && bypasses].filter(Boolean);
  return remarks.length > 0 ? `${amountOf(count, noun)} (${remarks.join(", ")})` : amountOf(count, noun);
}

function tooMany(count: number): string {
  return `There ${count === 1 ? "is" : "are"} ${amountOf(count, "output")} too many.`;
}
