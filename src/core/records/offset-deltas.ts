import { WireError } from "../error/index.ts";
import { type Node, note } from "../trace/index.ts";
import { RECORD } from "./format.ts";

/**
 * Marks the first wrong offset delta in a compressed batch of a Produce request. To renumber the records, Kafka needs
 * their keys, but it has skipped those. It stores the wrong deltas of an uncompressed batch, so those only break a rule.
 * @source Kafka 4.3.1, `LogValidator.validateMessagesAndAssignOffsetsCompressed`
 */
export function checkCompressedDeltas(batch: Node): void {
  for (const record of batch.children.at(-1)?.notes?.inner?.root.children[0]?.children ?? []) {
    const field = record.children.find(({ of }) => of === RECORD.offsetDelta);
    if (!field || field.value === record.index) continue;
    const reason = `expected ${record.index}, got ${field.value}; Kafka refuses that in a compressed batch`;
    note(field, { code: "error", error: new WireError(reason, { code: "malformed" }) });
    return;
  }
}
