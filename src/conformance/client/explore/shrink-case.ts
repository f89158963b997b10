import { formatCase } from "../fault-cases/case-file.ts";
import { CASE_PARTITIONS, completeCase, type FaultCase, isConsumer } from "../fault-cases/fault-case.ts";

/** Makes a case simpler. Edits of a list go from its end to its start, so that they can be combined. */
type CaseEdit = (faultCase: FaultCase) => FaultCase;

/** No further step begins after so many runs. */
const MAX_RUNS = 80;

/**
 * Returns the smallest case that it finds to fail. The edits of a step run side by side, because a run mostly waits.
 * A smaller case must fail twice more, so that a failure that was certain doesn't become a matter of luck.
 */
export async function shrinkCase(
  failing: FaultCase,
  fails: (candidate: FaultCase) => Promise<boolean>,
): Promise<FaultCase> {
  let smallest = failing;
  let runCount = 0;
  const runAll = (candidates: readonly FaultCase[]): Promise<boolean[]> => {
    runCount += candidates.length;
    return Promise.all(candidates.map(fails));
  };
  const takeStep = async (allEdits: readonly CaseEdit[]): Promise<FaultCase | undefined> => {
    const edits = allEdits.filter((edit) => formatCase(edit(smallest)) !== formatCase(smallest));
    const results = await runAll(edits.map((edit) => edit(smallest)));
    const harmless = edits.filter((_, i) => results[i]);
    for (let count = harmless.length; count > 0; count >>= 1) {
      const candidate = harmless.slice(0, count).reduce((edited, edit) => edit(edited), smallest);
      if ((await runAll([candidate, candidate])).every(Boolean)) return candidate;
    }
    return undefined;
  };
  for (const listEdits of [listRemovals, listSimplifications])
    while (runCount < MAX_RUNS) {
      const smaller = await takeStep(listEdits(smallest));
      if (!smaller) break;
      smallest = smaller;
    }
  return smallest;
}

/** Keeps some of a case's faults. A line whose `then` has lost its first fault takes that fault's place. */
export function keepFaults(faultCase: FaultCase, isKept: (line: string, index: number) => boolean): FaultCase {
  let hasFirstFault = false;
  const faults = faultCase.faults.flatMap((line, i) => {
    if (!line.startsWith("then ")) hasFirstFault = false;
    if (!isKept(line, i)) return [];
    const kept = hasFirstFault ? line : line.replace(/^then /, "");
    hasFirstFault = true;
    return kept;
  });
  return { ...faultCase, faults };
}

function listRemovals({ faults, features, calls }: FaultCase): CaseEdit[] {
  const removeCall =
    (at: number): CaseEdit =>
    (edited) => ({ ...edited, calls: edited.calls.toSpliced(at, 1) });
  return [
    // The first call chooses the partitions.
    ...calls
      .map((_, at) => removeCall(at))
      .slice(1)
      .reverse(),
    (edited) => ({ ...edited, log: "plain" }),
    (edited) => ({ ...edited, closeAfter: 0 }),
    ...faults
      .map(
        (_, at): CaseEdit =>
          (edited) =>
            keepFaults(edited, (_line, i) => i !== at),
      )
      .reverse(),
    ...features.map(
      (removed): CaseEdit =>
        (edited) => ({ ...edited, features: edited.features.filter((feature) => feature !== removed) }),
    ),
  ];
}

function listSimplifications({ workload, rounds }: FaultCase): CaseEdit[] {
  const { release, leaders } = completeCase({ workload });
  const editFaults =
    (from: RegExp, to: string): CaseEdit =>
    (edited) => ({ ...edited, faults: edited.faults.map((line) => line.replace(from, to)) });
  const ofCluster: CaseEdit[] = [
    (edited) => ({ ...edited, release }),
    (edited) => ({ ...edited, leaders }),
    editFaults(/ skip=\d+/, ""),
    editFaults(/for=\S+/, "times=1"),
  ];
  if (isConsumer(workload)) return ofCluster;
  return [
    ...rounds.map((_, at) => editRounds((words, i) => (i === at ? [] : words))).reverse(),
    ...CASE_PARTITIONS.map((removed) => editRounds((words) => words.filter((word) => word !== removed))),
    editRounds((words) => [...new Set(words)]),
    editRounds((words) => words.filter((word) => CASE_PARTITIONS.includes(word))),
    ...ofCluster,
  ];
}

function editRounds(change: (words: string[], index: number) => string[]): CaseEdit {
  return (edited) => {
    const rounds = edited.rounds
      .map((round, i) => change(round.split(" "), i))
      .filter((words) => words.some((word) => CASE_PARTITIONS.includes(word)));
    return rounds.length > 0 ? { ...edited, rounds: rounds.map((words) => words.join(" ")) } : edited;
  };
}
