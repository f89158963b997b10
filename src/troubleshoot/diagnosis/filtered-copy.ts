import type { Blindspot } from "../../traffic/analysis/index.ts";
import type { FindingKind } from "./check.ts";
import { throttled } from "./checks/delays/throttled.ts";
import { authFailed } from "./checks/errors/auth-failed.ts";
import { damagedBatch } from "./checks/errors/damaged-batch.ts";
import { malformedMessage } from "./checks/errors/malformed-message.ts";
import { memberFenced } from "./checks/errors/member-fenced.ts";
import { notAuthorized } from "./checks/errors/not-authorized.ts";
import { lengthCountsItself, wrongCorrelationId, wrongResponseVersion } from "./checks/errors/peer-mistakes.ts";
import { producerFenced } from "./checks/errors/producer-fenced.ts";
import { recordTooLarge } from "./checks/errors/record-too-large.ts";
import { hotPartition } from "./checks/peers/hot-partition.ts";
import { repeatedRecords } from "./checks/reading/repeated-records.ts";
import { duplicates } from "./checks/writes/duplicates.ts";

/** What can be checked in a file from which `kwire capture --write` has left out traffic. */
export interface CopyLimits {
  canCheck(kind: FindingKind): boolean;
  canCountRecords: boolean;
  notChecked: string;
}

/** Their own exchanges prove these. All other checks would take a missing exchange for something that didn't happen. */
const SELF_EVIDENT: readonly FindingKind[] = [
  duplicates,
  malformedMessage,
  wrongCorrelationId,
  wrongResponseVersion,
  lengthCountsItself,
  damagedBatch,
  throttled,
  authFailed,
  notAuthorized,
  recordTooLarge,
  producerFenced,
  memberFenced,
];

/** These need to know what the other clients did. */
const COMPARING: readonly FindingKind[] = [hotPartition, repeatedRecords];

/** Returns undefined unless the traffic is from a filtered copy. */
export function copyLimitsOf(notRead: readonly Blindspot[]): CopyLimits | undefined {
  if (notRead.some(({ kind }) => kind === "some-exchanges"))
    return {
      canCheck: (kind) => SELF_EVIDENT.includes(kind),
      canCountRecords: false,
      notChecked:
        "Most checks need whole connections. To run those checks, copy with --client-id, --address, --since or --until, and no other filter.",
    };
  if (!notRead.some(({ kind }) => kind === "some-clients")) return undefined;
  return {
    canCheck: (kind) => !COMPARING.includes(kind),
    canCountRecords: true,
    notChecked: "Hot partitions and repeated records: they depend on the other clients.",
  };
}
