import { sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, named, times } from "../../../../core/text/index.ts";
import type { SequenceReuse } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { adviseOnReusedSequence } from "../../harms.ts";
import { recordAt } from "../../lookups.ts";
import { endLine, partitionPicture } from "../../picture.ts";
import { who } from "../../words.ts";

/** A producer uses a sequence number again for other records, and the broker takes them for a retry. */
export const reusedSequences: Check<SequenceReuse> = {
  id: "lost-writes",
  role: "harm",
  find: ({ producers }) => producers.deliveries.reusedSequences.confirmed,
  keyOf: ({ second: { client, partition } }) => `${partition.topic} ${client.name}`,
  describe(reuses) {
    const [{ first, second, records }] = reuses;
    const { client, partition, head } = second;
    const count = sumOf(reuses, (reuse) => reuse.records.length);
    return {
      subjects: [partition.topic, client.name],
      during: [first.sentAt, reuses.at(-1)!.second.sentAt],
      summary: `${amountOf(count, "confirmed record")} of ${named("topic", partition.topic)} may be lost`,
      details: [
        `${who(client)} used sequence number ${amount(head.baseSequence)} of partition ${partition.index} again, for other records.`,
        "If the broker had stored the first batch, it took the second for a retry, and confirmed it without storing it.",
        reuses.length > 1 && `That happened ${times(reuses.length)}.`,
      ],
      fix: adviseOnReusedSequence(client),
      ...(second.offset !== undefined && { record: recordAt(partition, second.offset + records[0]!.index) }),
      evidence: [second.exchange, first.exchange],
      fields: ["baseSequence"],
      picture: partitionPicture(partition, [endLine(partition)]),
    };
  },
};
