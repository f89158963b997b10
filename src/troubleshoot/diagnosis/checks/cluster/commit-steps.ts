import type { DescribedGroup } from "../../../ledger/index.ts";

/** How far a group's commits move the offset of a partition. Both are 0 if no offset has moved. */
export interface CommitSteps {
  smallest: number;
  /** Each step is a multiple of it. A consumer that commits after every 50 records has 50, or a multiple. */
  divisor: number;
}

/** Compares the successive committed offsets of each partition. */
export function measureCommitSteps({ offsets }: DescribedGroup): CommitSteps {
  const steps = [...offsets.values()]
    .flatMap(({ points }) => points.slice(1).map(([, offset], i) => offset - points[i]![1]))
    .filter((step) => step > 0);
  return {
    smallest: steps.reduce((least, step) => Math.min(least, step), steps[0] ?? 0),
    divisor: steps.reduce(findCommonDivisor, 0),
  };
}

function findCommonDivisor(a: number, b: number): number {
  return b === 0 ? a : findCommonDivisor(b, a % b);
}
