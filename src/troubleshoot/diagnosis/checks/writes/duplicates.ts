import { sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, listed } from "../../../../core/text/index.ts";
import { type Delivery, isIdempotent, type Point, type WriteTry } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { harmSummary, idempotenceFix } from "../../harms.ts";
import { recordAt } from "../../lookups.ts";
import { endLine, partitionPicture } from "../../picture.ts";
import { who } from "../../words.ts";

/** A producer without idempotence sends a batch again that may already be stored. */
export const duplicates: Check<Delivery> = {
  id: "duplicates",
  role: "harm",
  find: ({ producers }) =>
    producers.deliveries.troubled.filter(mayBeStoredTwice).sort((a, b) => b.offsets.size - a.offsets.size),
  keyOf: ({ tries: [{ client, partition }] }) => `${partition.topic} ${client.name}`,
  describe(deliveries, { gaps }) {
    const [{ tries, offsets }] = deliveries;
    const { partition, client, sentAt } = tries[0];
    const recordsIn = (some: Delivery[]): number => sumOf(some, (own) => own.count);
    const resent = recordsIn(deliveries);
    const proven = recordsIn(deliveries.filter((own) => own.offsets.size > 1));
    const copies = [...offsets]
      .sort(([a], [b]) => a - b)
      .map(([offset, exchange], i): Point => [(tries[i] ?? tries.at(-1)!).sentAt, offset, exchange]);
    // A broker that shuts down usually hasn't read the request. A capture with gaps may only lack the response.
    const isUnlikely = ({ heard, endedAt, broker, sentAt: from }: WriteTry): boolean =>
      heard === "cut-off" || (!Number.isFinite(endedAt) && gaps.has({ client, broker, work: "writes", from }));
    return {
      isNote: proven === 0 && deliveries.flatMap(doubtsOf).every(isUnlikely),
      subjects: [partition.topic, client.name],
      dependsOn: [client.broker],
      during: [sentAt, tries.at(-1)!.sentAt],
      summary: harmSummary("writtenTwice", { client, topic: partition.topic, count: proven, isCertain: proven > 0 }),
      details: [
        `${who(client)} sent ${amountOf(resent, "record")} again without a producer ID, because it got no confirmation for the first try.`,
        proven > 0 &&
          `Partition ${partition.index} has the same batch at the offsets ${listed(copies.map(([, offset]) => offset))}.`,
        proven > 0 &&
          proven < resent &&
          `For the other ${amount(resent - proven)}, the capture doesn't show whether the first try was stored.`,
      ],
      fix: idempotenceFix(client),
      record: copies[0] && recordAt(partition, copies[0][1]),
      evidence: [...tries.map(({ exchange }) => exchange), ...offsets.values()],
      fields: ["producerId", "baseOffset"],
      picture: partitionPicture(partition, [
        endLine(partition),
        { label: "Copies of one batch", points: copies, fields: ["baseOffset", "records"] },
      ]),
    };
  },
};

function mayBeStoredTwice(delivery: Delivery): boolean {
  const { tries, offsets } = delivery;
  if (isIdempotent(tries[0]) || tries.some(({ partition }) => partition !== tries[0].partition)) return false;
  return (offsets.size > 0 && doubtsOf(delivery).length > 0) || (tries.length > 1 && offsets.size > 1);
}

/** The tries before the last stored one that may have been stored too. */
function doubtsOf({ tries }: Delivery): WriteTry[] {
  const stored = tries.findLastIndex(({ fate }) => fate === "stored");
  return tries
    .slice(0, Math.max(stored, 0))
    .filter(({ fate, heard }) => fate !== "not-stored" && heard !== "unknown" && heard !== "waiting");
}
