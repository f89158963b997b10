/** The steps that durability checks are made of. @module */

import type { ApiName } from "../../../core/messages/index.ts";
import type { StopSignal } from "../process/managed-broker.ts";

/** A partition of a check: a letter for its topic, and its number. The default is `a0`. */
export type PartitionName = "a0" | "a1" | "b0";

/** Producers A and B are idempotent, and S and T are transactional. */
export type ProducerName = "A" | "B" | "S" | "T";

/** What a batch is like. By default, it has one small record. */
export interface BatchShape {
  records?: number;
  valueBytes?: number;
  /** Whether it is compressed, and its records have headers, old timestamps and null values. */
  isVaried?: boolean;
}

/** Commits an offset for the check's group, or for a second one. With a producer, that is part of its transaction. */
export interface CommitStep {
  do: "commit-offset";
  by?: ProducerName;
  group?: "second";
  hasMetadata?: boolean;
}

/** One thing that a check does. */
export type DurabilityStep = { at?: PartitionName; times?: number } & (
  | ({ do: "write"; by?: ProducerName } & BatchShape)
  | CommitStep
  /** `start` gets a producer ID, and `retry` sends the last batch again. The fenced producer is the one before the last `start`. */
  | { do: "start" | "retry" | "commit" | "abort" | "commit-fenced" | "write-fenced"; by: ProducerName }
  /** `percent` is a place in the log. */
  | { do: "fetch" | "delete-records" | "find-time"; percent: number }
  | {
      do:
        | "list-offsets"
        | "describe-topic"
        | "add-partition"
        | "delete-topic"
        | "create-topic"
        | "compare-producer-ids";
    }
  /** It creates `times` more topics at once. */
  | { do: "create-topics" }
  /** Each step has its own connection. */
  | { do: "together"; steps: readonly DurabilityStep[] }
);

/** What a check does. kwire reads everything back after each restart, and at the end. */
export interface DurabilityScript {
  /** The broker restarts between them. */
  phases: readonly (readonly DurabilityStep[])[];
  /** Each of these is repeated on its own connection while the broker stops. */
  duringStop?: readonly DurabilityStep[];
  /** Whether the steps after a restart come before any reading, as with a log that is only loaded on demand. */
  readsLast?: boolean;
  /** Whether a Metadata request creates its topic. */
  hasAutomaticTopic?: true | undefined;
  /** Whether it only writes a few ordinary records. Their loss explains a lost transaction marker. */
  hasPlainWrites?: true;
  /** If it also makes a check without restarts: its rule, its text, and how its failure's title begins. */
  running?: { rule: string; text: string; occasion?: string };
  /** Steps that lack what such a check is about, if that is neither volume nor concurrency. */
  control?: readonly DurabilityStep[];
}

/** A script with a signal for each of its restarts. Without signals, its phases follow each other. */
export interface DurabilityPlan {
  id: string;
  script: DurabilityScript;
  signals: readonly StopSignal[];
}

const APIS_OF_STEPS: Partial<Record<DurabilityStep["do"], readonly ApiName[]>> = {
  "commit-offset": ["FindCoordinator", "OffsetCommit", "OffsetFetch"],
  "delete-records": ["DeleteRecords"],
  "find-time": ["ListOffsets"],
  "list-offsets": ["ListOffsets"],
  "delete-topic": ["DeleteTopics"],
  "add-partition": ["CreatePartitions"],
  "create-topics": ["CreateTopics"],
};

/** Whether a producer has a transactional ID. */
export function isTransactional(producer: ProducerName | undefined): boolean {
  return producer === "S" || producer === "T";
}

/** Returns all steps of a script, without nesting. */
export function listSteps({ phases, duringStop = [] }: DurabilityScript): DurabilityStep[] {
  return [...phases.flat(), ...duringStop].flatMap((step) => (step.do === "together" ? step.steps : step));
}

/** Returns the APIs that a broker must offer for a script. */
export function listNeededApis(script: DurabilityScript): ApiName[] {
  const ofSteps = listSteps(script).flatMap((step) => [...(APIS_OF_STEPS[step.do] ?? []), ...listProducerApis(step)]);
  return [...new Set<ApiName>(["Metadata", "Produce", "Fetch", ...ofSteps])];
}

function listProducerApis(step: DurabilityStep): ApiName[] {
  if (!("by" in step && step.by)) return [];
  if (!isTransactional(step.by)) return ["InitProducerId"];
  const forOffsets: ApiName[] = step.do === "commit-offset" ? ["AddOffsetsToTxn", "TxnOffsetCommit"] : [];
  return ["InitProducerId", "FindCoordinator", "AddPartitionsToTxn", "EndTxn", ...forOffsets];
}

/** Returns the same requests without volume, concurrency or restarts. If that fails, none of the three is the cause. */
export function makeControl(script: DurabilityScript): DurabilityScript {
  const shrink = (step: DurabilityStep): DurabilityStep => ({
    ...step,
    times: step.do === "create-topics" ? 1 : Math.min(step.times ?? 1, 2),
    ...("valueBytes" in step && { valueBytes: 10 }),
  });
  return { phases: [script.control ?? listSteps(script).map(shrink)], hasAutomaticTopic: script.hasAutomaticTopic };
}

/** Whether each record gets the offset after the one before: no marker and no other connection comes between. */
export function hasPredictableOffsets(script: DurabilityScript): boolean {
  const concurrent = [
    script.duringStop ?? [],
    ...script.phases.flat().map((step) => (step.do === "together" ? step.steps : [])),
  ];
  return (
    !listNeededApis(script).includes("EndTxn") &&
    concurrent.every((steps) => steps.filter((step) => step.do === "write").length <= 1)
  );
}
