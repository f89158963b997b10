import { sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, named } from "../../../../core/text/index.ts";
import { type Delivery, isIdempotent } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { recordAt } from "../../lookups.ts";
import { endLine, partitionPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";
import { idempotenceFix } from "./duplicates.ts";

/** A producer without idempotence retries a batch after a later one was stored. */
export const reorderedWrites: Check<Delivery> = {
  id: "reordered-writes",
  role: "harm",
  find: ({ producers }) => producers.deliveries.troubled.filter(isReordered),
  keyOf: ({ attempts: [{ client, partition }] }) => `${partition.topic} ${client.name}`,
  describe(deliveries) {
    const [{ attempts, offsets, overtaker }] = deliveries;
    const { client, partition, time, exchange } = attempts[0];
    const count = sumOf(deliveries, (own) => own.attempts[0].batch.count);
    const [[offset, stored]] = [...offsets!] as [[number, number]];
    return {
      subjects: [partition.topic, client.name],
      during: [time, deliveries.at(-1)!.attempts.at(-1)!.time],
      summary: `${capital(theClient(client))} wrote ${amountOf(count, "record")} to ${named("topic", partition.topic)} out of order`,
      details: [
        `${who(client)} had several requests in flight without a producer ID, and one of them failed.`,
        `Its retry got offset ${amount(offset)} of partition ${partition.index}, but a later batch already had offset ${amount(overtaker!.offset)}.`,
      ],
      fix: idempotenceFix(client),
      record: recordAt(partition, offset),
      evidence: [exchange, overtaker!.attempt.exchange, stored],
      fields: ["errorCode", "baseOffset"],
      picture: partitionPicture(partition, [endLine(partition)]),
    };
  },
};

function isReordered({ attempts, offsets, overtaker }: Delivery): boolean {
  const [first] = attempts;
  if (isIdempotent(first) || first.result !== "rejected" || !offsets || !overtaker) return false;
  // Producers that share a client ID have no order among each other.
  const isSameProducer = attempts.some(({ connection }) => connection === overtaker.attempt.connection);
  const isNewer = overtaker.attempt.batch.baseTimestamp >= first.batch.maxTimestamp;
  return isSameProducer && isNewer && [...offsets.keys()].every((offset) => offset > overtaker.offset);
}
