import { kwire } from "./run-tap.ts";
import type { Trial } from "./trial.ts";
import { HARMS, lateIn, type Truth } from "./truth.ts";

export const EXIT_CODES = { passed: 0, untested: 0, failed: 3, unknown: 1 };

/** `no hit` means that the tap failed the run as it must, because a rule never hit. */
export type Outcome = "right" | "false alarm" | "miss" | "unknown" | "no hit";

interface ProduceRow {
  request: { topicData: { partitionData: { index: number; records: { value: string }[] }[] }[] };
}

export function harmsIn(truth: Truth): string[] {
  return HARMS.filter((harm) => truth[harm].length > 0);
}

export function outcomeOf({ report: { verdict, faults }, truth }: Trial): Outcome {
  if (verdict === "unknown") return "unknown";
  if (faults.some(({ hits }) => hits === 0)) return verdict === "failed" ? "no hit" : "miss";
  if (harmsIn(truth).length > 0) return verdict === "failed" ? "right" : "miss";
  return verdict === "passed" ? "right" : "false alarm";
}

/** Describes each count of the report that isn't the true one. */
export function wrongCounts({ report: { records }, truth }: Trial): string[] {
  return (Object.keys(truth) as (keyof Truth)[])
    .filter((kind) => records[kind] !== truth[kind].length)
    .map((kind) => `${kind}: expected ${truth[kind].length}, got ${records[kind]}`);
}

/** Counts the harmed records that the recording's Produce requests lack, or have in the wrong order from the start. */
export async function unseenHarm({ recording, truth }: Trial): Promise<{ neverSent: number; firstSentLate: number }> {
  const { stdout } = await kwire(["capture", recording, "--api", "Produce", "--ndjson", "--records"]);
  const batches = (stdout.match(/.+/g) ?? [])
    .flatMap((line) => (JSON.parse(line) as ProduceRow).request.topicData)
    .flatMap(({ partitionData }) => partitionData);
  const partitions = [...Map.groupBy(batches, ({ index }) => index).values()].map((ofPartition) =>
    ofPartition.flatMap(({ records }) => records.map(({ value }) => Number(value))),
  );
  const [onWire, late] = [new Set(partitions.flat()), new Set(partitions.flatMap(lateIn))];
  return {
    neverSent: [...truth.lost, ...truth.givenUp].filter((number) => !onWire.has(number)).length,
    firstSentLate: truth.reordered.filter((number) => late.has(number)).length,
  };
}
