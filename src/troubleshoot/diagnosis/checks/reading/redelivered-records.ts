import { amount, amountOf, capital, named, times } from "../../../../core/text/index.ts";
import type { PartitionReader } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { recordAt } from "../../lookups.ts";
import { countPicture } from "../../picture.ts";
import { who } from "../../words.ts";

/** It's the default of `group.share.delivery.count.limit`, after which a broker gives up on a record. */
const DELIVERY_LIMIT = 5;
/** An application may release a record once or twice. */
const MIN_DELIVERIES = 3;

/** A share group gets the same records again and again. */
export const redeliveredRecords: Check<PartitionReader> = {
  id: "repeated-records",
  find: ({ readers }) =>
    [...readers.all.values()]
      .filter(({ share }) => (share?.worst?.deliveries ?? 0) >= MIN_DELIVERIES)
      .sort((a, b) => b.share!.worst!.deliveries - a.share!.worst!.deliveries),
  keyOf: ({ share, partition }) => `${partition.topic} ${share!.group}`,
  describe([{ client, partition, share }]) {
    const { group, redeliveries, worst } = share!;
    return {
      isNote: worst!.deliveries < DELIVERY_LIMIT,
      subjects: [partition.topic, group, client.name],
      during: [redeliveries.first, redeliveries.last],
      summary: `${capital(named("share group", group))} gets records of ${named("topic", partition.topic)} again and again`,
      details: [
        `${who(client)} got ${amountOf(redeliveries.count, "response")} with records that had been delivered before.`,
        `Offset ${amount(worst!.offset)} of partition ${partition.index} was delivered ${times(worst!.deliveries)}. By default, the broker drops a record after ${DELIVERY_LIMIT} deliveries.`,
      ],
      fix: "Look for the error in the consumer's log. Acknowledge records before their lock expires, and reject those that can't be handled.",
      record: recordAt(partition, worst!.offset),
      evidence: redeliveries.evidence,
      picture: countPicture("Responses with repeated records", client.name, redeliveries, "deliveryCount"),
    };
  },
};
