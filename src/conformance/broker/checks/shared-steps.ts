import { errorCodesIn } from "../observe.ts";
import { type Body, type CheckStep, step } from "../scenario.ts";
import * as to from "./bodies.ts";

/** Whether a response has no error at any level. */
export function hasNoError(response: Body): boolean {
  return errorCodesIn(response).length === 0;
}

/** Makes a check for each version. The range is fixed, so that a new Kafka release adds nothing to a released suite. */
export function inEachVersion(first: number, last: number, check: CheckStep): CheckStep[] {
  const versions = Array.from({ length: last - first + 1 }, (_, i) => first + i);
  return versions.map((version) => ({ ...check, name: `${check.name}/v${version}`, versions: [version, version] }));
}

/** Writes the offsets 0 and 1. */
export const writeTwoRecords: CheckStep = step("produce", "Produce", (s) => to.produce(s, to.batchOf(s, ["a", "b"])), {
  vital: true,
});

/** Learns the leader and the replicas of partition 0. */
export const findLeader: CheckStep = step("find-leader", "Metadata", (s) => to.metadataOf(s.name), {
  vital: true,
  versions: [4],
  keep: ({ topics }) => ({ partition: topics[0]?.partitions[0] }),
});
