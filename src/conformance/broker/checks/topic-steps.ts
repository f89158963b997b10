/** How the steps of several series wait for a new topic. @module */

import type { CheckAction, ResponseTo, Rows } from "../model/check.ts";

/** The rows of a new topic that don't depend on a cluster's defaults. */
export const NAME_AND_ERROR: RegExp = /^topics(?:\.length|\[0\]\.(?:name|errorCode))$/;

function hasLeader({ topics }: ResponseTo<"Metadata">): boolean {
  return topics[0]?.partitions.some(({ partitionIndex, leaderId }) => partitionIndex === 0 && leaderId >= 0) ?? false;
}

/** Waits until partition 0 has a leader, however many partitions the topic has. */
export const AWAIT_LEADER: Pick<CheckAction<"Metadata">, "api" | "only" | "until" | "facts"> = {
  api: "Metadata",
  only: NAME_AND_ERROR,
  until: hasLeader,
  facts: (response: ResponseTo<"Metadata">): Rows => ({ "(partition 0 has a leader)": String(hasLeader(response)) }),
};
