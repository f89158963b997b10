// Why a consumer stays at an offset at which it gets no record. Skipping a record can't help it.
import { amount, amountOf } from "../../../../core/text/index.ts";
import { command, nameWithLimits } from "../../../advice/index.ts";
import type { Ledger, PartitionReader, PartitionReading, Rewind } from "../../../ledger/index.ts";
import type { Description } from "../../check.ts";
import { theBroker } from "../../words.ts";

/** @source KIP-74 */
const FIRST_VERSION_WITH_WHOLE_BATCH = 3;

/** Returns undefined if the consumer gets a record. */
export function explainMissingRecord(
  { group, named: partition }: PartitionReading,
  { client, asked }: PartitionReader,
  rewind: Rewind,
  ledger: Ledger,
): Pick<Description, "details" | "fix" | "commands"> | undefined {
  const { next } = rewind;
  if (!next || next.kind === "record") return undefined;
  const correctBroker = `Correct the Fetch of ${theBroker(asked.broker, ledger)}, or a proxy in front of it.`;
  if (next.kind === "truncated") {
    const { receivedSize, batchSize, apiVersion } = next;
    const ofBatch = batchSize === undefined ? "" : ` of ${amountOf(batchSize, "byte")}`;
    const fact = `The response only has the first ${amountOf(receivedSize, "byte")} of a batch${ofBatch}.`;
    const raiseLimit = `${nameWithLimits(client, "max.partition.fetch.bytes")} above the size of that batch`;
    if (apiVersion < FIRST_VERSION_WITH_WHOLE_BATCH)
      return {
        details: [fact, `Fetch v${apiVersion} allows that if the batch exceeds the consumer's limit for a partition.`],
        fix: `Raise ${raiseLimit}, or use a library with Fetch v3 or later.`,
      };
    return {
      details: [fact, "Since Fetch v3, a broker must return the first batch whole, even beyond the request's limits."],
      fix: `${correctBroker} Until then, raise ${raiseLimit}.`,
    };
  }
  const { end } = next;
  const offset = amount(rewind.offset);
  if (end <= rewind.offset)
    return { details: [`The response only has batches that end before offset ${offset}.`], fix: correctBroker };
  const topic = partition.hasName ? partition.topic : undefined;
  const move = ` Until then, stop the group, and move it to offset ${amount(end)} with this command. That skips no record.`;
  return {
    details: [
      `The response covers the offsets up to ${amount(end - 1)}, but has no record for the consumer from offset ${offset} on. Compaction and transactions leave such batches.`,
    ],
    fix: `Update or correct the consumer's library: it must go on after the last offset of each batch.${group === undefined ? "" : move}`,
    commands: [
      group !== undefined &&
        command("moveOffset", { ...client, group, topic, partition: partition.index, offset: end }),
    ],
  };
}
