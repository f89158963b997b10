/** How the steps of several series wait for a new topic. @module */

import { errorCodes } from "../../../core/messages/index.ts";
import type { BrokerCheck, CheckAction, ResponseTo, Rows } from "../model/check.ts";
import { hasError } from "./responses.ts";
import * as shared from "./shared-steps.ts";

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

/** The first write to a topic. Its leader may hear of the topic later than the broker that has listed it. */
export const WRITE_TO_NEW_TOPIC: BrokerCheck<"Produce"> = {
  ...shared.writeTwoRecords,
  sendTo: "new-leader",
  versions: [3, 12],
  only: /(?:errorCode|baseOffset)$/,
  until: (response) => !hasError(errorCodes.UNKNOWN_TOPIC_OR_PARTITION)(response),
};
