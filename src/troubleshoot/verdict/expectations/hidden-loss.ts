// Finds the repeated outputs that may stand in for missing ones.
import { groupsOf, highest, sumOf } from "../../../core/collections/index.ts";
import { countOutputsByRead, hasOutputsAfterLastReads, type KeyWork, type RepeatedWork } from "./repeated-work.ts";
import type { RunRecords } from "./run-records.ts";
import { countDifferent, countIn } from "./sorted-keys.ts";

/** The records that an `each` expectation compares. */
export interface EachComparison {
  inputs: RunRecords;
  outputs: RunRecords;
  outputsPerInput: number;
  allowsDuplicates: boolean;
  repeated: RepeatedWork;
  /** Writes the expectation by key, with this many outputs for each input. */
  suggest(outputsPerInput: number): string;
}

/** The other way to tell a repeated output from a new one, besides its key. */
export const EQUAL_REPEATS = "Or leave new IDs and times out of the outputs, so that kwire recognizes a repeat.";

/** Each key has enough outputs. Says why one may still be missing. */
export function findHiddenLoss(
  comparison: EachComparison,
  inputKeys: Float64Array,
  surplus: Float64Array,
): string | undefined {
  const { inputs, outputs, outputsPerInput, repeated } = comparison;
  const isShared = (key: number): boolean => countIn(inputKeys, key) > 1;
  const mayHaveUnequalCopies = repeated.unsavedCount + repeated.unconfirmedCount > 0 && outputs.redoneCount === 0;
  const hasSurplus = (key: number): boolean => countIn(surplus, key) > 0;
  const byKey = repeated.collect(inputs, outputs, (key, isReread) => {
    const mayBeRepeated = outputs.redoneCount === 0 && (isReread || repeated.unconfirmedCount > 0);
    return hasSurplus(key) || (mayBeRepeated && (isShared(key) || (mayHaveUnequalCopies && outputsPerInput > 1)));
  });
  for (const [key, work] of byKey) {
    if (!isShared(key)) continue;
    if (hasSurplus(key) || mayHaveUnequalCopies || !hasOutputsAfterLastReads(work, outputsPerInput))
      return `Several inputs share a key, so a repeated output can hide a missing one. Give each input its own key. ${EQUAL_REPEATS}`;
    byKey.delete(key);
  }
  const { works, crowded, unexplained } = compareWithReads(byKey, outputsPerInput, inputKeys.length);
  const locate = (wanted: number): string => `The input at ${inputs.placeOf((key) => key === wanted)}`;
  if (unexplained) {
    const usual = highest(
      groupsOf(
        crowded.flatMap(({ counts }) => counts),
        Number,
      ),
      ({ length }) => length,
    )![0];
    const advice = `If each input has several outputs, expect "${comparison.suggest(Math.max(usual, outputsPerInput + 1))}".`;
    return `${locate(unexplained.key)} has more outputs than its reads and retries explain. ${advice}`;
  }
  const partial = works.find(({ counts }) => counts.every((count) => count < outputsPerInput));
  return (
    partial &&
    `${locate(partial.key)} never got ${outputsPerInput} outputs from one read, so a repeated one can hide a missing one. Give each output its own key, and use a "keys" expectation.`
  );
}

/** Finds a key of the outputs that may stand for several results. Then one of them can be missing while its key is there. */
export function findSharedKey(
  inputsByTopic: readonly RunRecords[],
  { inputs, outputs, repeated }: Pick<EachComparison, "inputs" | "outputs" | "repeated">,
): { owner: "input" | "result"; place: string } | undefined {
  const inputKeys = inputsByTopic.map((records) => records.keys("distinct"));
  const place = outputs.placeOf((key) => inputKeys.some((keys) => countIn(keys, key) > 1));
  if (place) return { owner: "input", place };
  const keys = outputs.keys("distinct");
  const byKey = repeated.collect(inputs, outputs, (key) => countIn(keys, key) > 1);
  const { unexplained } = compareWithReads(byKey, 1, countDifferent(keys));
  return unexplained && { owner: "result", place: outputs.placeOf((key) => key === unexplained.key)! };
}

/** Finds the keys that got too many outputs from one read, and the first that no rebalance explains. */
function compareWithReads(byKey: ReadonlyMap<number, KeyWork>, outputsPerInput: number, keyCount: number) {
  const works = Array.from(byKey, ([key, work]) => ({
    key,
    reads: work.lastReadTimes.length > 0 ? work.readTimes.length : 0,
    counts: countOutputsByRead(work),
  }));
  // After a rebalance, a member can finish a few records that it then reads again.
  // If most look like that, it's a fan-out.
  const crowded = works.filter(({ counts }) => counts.some((count) => count > outputsPerInput));
  const unexplained = crowded.find(
    ({ reads, counts }) => sumOf(counts, Number) > reads * outputsPerInput || crowded.length > keyCount / 2,
  );
  return { works, crowded, unexplained };
}
