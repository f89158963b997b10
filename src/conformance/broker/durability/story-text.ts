/** The sentences that tell what a check has done. @module */

import { sumOf } from "../../../core/collections/index.ts";
import type { ModelRecord } from "./model.ts";
import { type CommitStep, type DurabilityStep, isTransactional, type ProducerName } from "./steps.ts";

/** Above this size, the size of a write may be what matters. */
const NOTABLE_BYTES = 100_000;

/** Tells of acknowledged records in one partition. */
export function tellWrite(records: readonly ModelRecord[], producer: ProducerName | undefined): string | undefined {
  const [first, last] = [records[0], records.at(-1)];
  if (!first || !last) return undefined;
  const offsets = first === last ? `offset ${first.offset}` : `offsets ${first.offset} to ${last.offset}`;
  const bytes = sumOf(records, ({ content }) => content.value?.length ?? 0);
  const traits = [
    isTransactional(producer) && " in a transaction",
    producer && !isTransactional(producer) && " with idempotence",
    first.content.headers.length > 0 && ", with gzip, headers and a null value",
    bytes > NOTABLE_BYTES && `, with ${(bytes / 1e6).toFixed(1)} MB`,
  ];
  return `${producer ? `Producer ${producer}` : "A producer"} wrote ${offsets}${first.log.place}${traits.filter(Boolean).join("")}.`;
}

/** Tells of an acknowledged commit. */
export function tellCommit(offset: number, place: string, { by: producer, group }: CommitStep): string {
  return producer
    ? `Producer ${producer} added a group's offset ${offset}${place} to its transaction.`
    : `${group ? "A second group" : "A group"} committed offset ${offset}${place}.`;
}

/** Tells of steps that run at the same time. */
export function tellTogether(steps: readonly DurabilityStep[]): string {
  const verbs: Partial<Record<DurabilityStep["do"], string>> = {
    write: "wrote records",
    fetch: "fetched",
    "commit-offset": "committed a group's offsets",
  };
  return `${steps.length > 1 ? "Several connections" : "A connection"} ${[...new Set(steps.map((step) => verbs[step.do] ?? "sent requests"))].join(" and ")}`;
}

/** Tells of a restart. */
export function tellRestart(signal: string): string {
  return `kwire sent ${signal}, and started your broker again.`;
}
