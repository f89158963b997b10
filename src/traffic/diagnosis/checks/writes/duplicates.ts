import { assignment, change, findSetting } from "../../../../causes/advice/index.ts";
import { sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, listed, named } from "../../../../core/text/index.ts";
import { type Attempt, type Delivery, isIdempotent, type Point, type SeenClient } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { recordAt } from "../../lookups.ts";
import { endLine, partitionPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";

/** A producer without idempotence sends a batch again that may already be stored. */
export const duplicates: Check<Delivery> = {
  id: "duplicates",
  role: "harm",
  find: ({ producers }) =>
    producers.deliveries.troubled.filter(mayBeStoredTwice).sort((a, b) => b.offsets!.size - a.offsets!.size),
  keyOf: ({ attempts: [{ client, partition }] }) => `${partition.topic} ${client.name}`,
  describe(deliveries, { lastGap }) {
    const [{ attempts, offsets }] = deliveries;
    const { partition, client, time } = attempts[0];
    const recordsIn = (some: Delivery[]): number => sumOf(some, (own) => own.attempts[0].batch.count);
    const resent = recordsIn(deliveries);
    const proven = recordsIn(deliveries.filter((own) => own.offsets!.size > 1));
    const topic = named("topic", partition.topic);
    const copies = [...offsets!]
      .sort(([a], [b]) => a - b)
      .map(([offset, exchange], i): Point => [(attempts[i] ?? attempts.at(-1)!).time, offset, exchange]);
    // A broker that shuts down usually hasn't read the request. A capture with gaps may only lack the response.
    const isUnlikely = ({ result, errorCode }: Attempt): boolean =>
      result === "cut-off" || (result === "timed-out" && errorCode === 0 && lastGap !== undefined);
    return {
      isNote: proven === 0 && deliveries.flatMap(doubtsOf).every(isUnlikely),
      subjects: [partition.topic, client.name],
      dependsOn: [client.broker],
      during: [time, attempts.at(-1)!.time],
      summary:
        proven > 0
          ? `${capital(theClient(client))} wrote ${amountOf(proven, "record")} to ${topic} more than once`
          : `${capital(theClient(client))} may have written duplicates to ${topic}`,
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
      evidence: [...attempts.map(({ exchange }) => exchange), ...offsets!.values()],
      fields: ["producerId", "baseOffset"],
      picture: partitionPicture(partition, [
        endLine(partition),
        { label: "Copies of one batch", points: copies, fields: ["baseOffset", "records"] },
      ]),
    };
  },
};

function mayBeStoredTwice(delivery: Delivery): boolean {
  const { attempts, offsets } = delivery;
  if (isIdempotent(attempts[0]) || !offsets) return false;
  return doubtsOf(delivery).length > 0 || (attempts.length > 1 && offsets.size > 1);
}

/** The tries before the last stored one that may have been stored too. */
function doubtsOf({ attempts }: Delivery): Attempt[] {
  const stored = attempts.findLastIndex(({ result }) => result === "stored");
  return attempts.slice(0, Math.max(stored, 0)).filter(({ result }) => /^(?:stored|timed-out|cut-off)$/.test(result));
}

/** Says how to turn idempotence on in a client's library. */
export function idempotenceFix(client: SeenClient): string {
  const { library } = client;
  const own = findSetting(client, "enable.idempotence");
  if (!library || !own) return `Turn idempotence on in ${theClient(client)}, if its library has it. It needs acks=all.`;
  const needs = own.requires?.map((other) =>
    other.value === undefined ? `no ${other.name}` : assignment(library, other) + (other.isMaximum ? " or less" : ""),
  );
  return `${capital(change(client, "enable.idempotence"))} in ${theClient(client)}.${needs ? ` Idempotence needs ${listed(needs)}.` : ""}`;
}
