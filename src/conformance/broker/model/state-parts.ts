import type { CheckStep } from "./check.ts";

/** A part of what a series builds up in the broker. */
export type StatePart = "topics" | "settings" | "log" | "producer" | "members" | "offsets" | "acls";

type ApiParts = readonly [apis: RegExp, subject: StatePart, alsoNeeds: readonly StatePart[]];

// biome-ignore format: a table
/** What each API is about, and what else its response depends on. The first match counts. */
const PARTS_OF_APIS: readonly ApiParts[] = [
  [/^(?:Produce|Fetch|ListOffsets|DeleteRecords|OffsetForLeaderEpoch|DescribeProducers)$/, "log", ["topics", "producer"]],
  [/^(?:(?:Txn)?OffsetCommit|OffsetFetch|OffsetDelete|DeleteGroups)$/, "offsets", ["topics", "members", "producer"]],
  [/^InitProducerId$/, "producer", []],
  // In the second transaction protocol, the first write or commit opens the transaction.
  [/Txn$|Transactions$/, "producer", ["topics", "log", "offsets"]],
  // A group without members exists as long as it has offsets.
  [/^(?:Describe|List)Groups$/, "members", ["offsets"]],
  [/Group|^Heartbeat$/, "members", ["topics"]],
  [/Config|Quotas$/, "settings", ["topics"]],
  [/Acls$/, "acls", []],
];

const READING_APIS =
  /Describe|^List|^(?:Offset)?Fetch$|^(?:ApiVersions|Metadata|FindCoordinator|OffsetForLeaderEpoch|Heartbeat)$/;

/** Whether an API changes nothing that a later step reads. */
export function isReading(api: string): boolean {
  return READING_APIS.test(api);
}

/** Returns the part that differs from Kafka's if a step hasn't done its work. */
export function findSubject({ api }: Pick<CheckStep, "api">): StatePart {
  return findParts(api)?.[1] ?? "topics";
}

/** Returns the parts that must be as on Kafka for a step's response to be comparable. */
export function listNeeds(step: Pick<CheckStep, "api">): StatePart[] {
  return [findSubject(step), ...(findParts(step.api)?.[2] ?? [])];
}

function findParts(api: string): ApiParts | undefined {
  return PARTS_OF_APIS.find(([apis]) => apis.test(api));
}
