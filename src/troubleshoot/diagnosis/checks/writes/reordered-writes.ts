import { sumOf } from "../../../../core/collections/index.ts";
import { hasTrait } from "../../../../core/error-traits/index.ts";
import { amount } from "../../../../core/text/index.ts";
import { type Delivery, isIdempotent } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { harmSummary, idempotenceFix, isRejected } from "../../harms.ts";
import { recordAt } from "../../lookups.ts";
import { endLine, partitionPicture } from "../../picture.ts";
import { who } from "../../words.ts";

/** A producer without idempotence retries a batch after a later one was stored. */
export const reorderedWrites: Check<Delivery> = {
  id: "reordered-writes",
  role: "harm",
  find: ({ producers }) => producers.deliveries.troubled.filter(isReordered),
  keyOf: ({ tries: [{ client, partition }] }) => `${partition.topic} ${client.name}`,
  describe(deliveries) {
    const [{ tries, offsets, overtaker }] = deliveries;
    const { client, partition, sentAt, exchange } = tries[0];
    const count = sumOf(deliveries, (own) => own.count);
    const [[offset, stored]] = [...offsets] as [[number, number]];
    return {
      subjects: [partition.topic, client.name],
      during: [sentAt, deliveries.at(-1)!.tries.at(-1)!.sentAt],
      summary: harmSummary("reordered", { client, topic: partition.topic, count, isCertain: true }),
      details: [
        `${who(client)} had several requests in flight without a producer ID, and one of them failed.`,
        `The retry got offset ${amount(offset)} of partition ${partition.index}, but a later batch already had offset ${amount(overtaker!.offset)}.`,
      ],
      fix: idempotenceFix(client),
      record: recordAt(partition, offset),
      evidence: [exchange, overtaker!.write.exchange, stored],
      fields: ["errorCode", "baseOffset"],
      picture: partitionPicture(partition, [endLine(partition)]),
    };
  },
};

function isReordered({ tries, offsets, overtaker }: Delivery): boolean {
  const [first] = tries;
  if (isIdempotent(first) || first.fate !== "not-stored" || offsets.size === 0 || !overtaker) return false;
  // After a rejection, only the application sends a record again, and it chooses the order. A library splits a large batch.
  if (tries.some((write) => isRejected(write) && !hasTrait(write.errorCode, "tooLarge"))) return false;
  // A try that may be stored can have a lower offset.
  if (tries.some(({ fate, fetchedAt }) => fate === "maybe" && !fetchedAt)) return false;
  if (tries.some(({ partition }) => partition !== overtaker.write.partition)) return false;
  // Producers that share a client ID have no order among each other.
  const isSameProducer = tries.some(({ connection }) => connection === overtaker.write.connection);
  const isNewer = overtaker.write.head.baseTimestamp >= first.head.maxTimestamp;
  return isSameProducer && isNewer && [...offsets.keys()].every((offset) => offset > overtaker.offset);
}
