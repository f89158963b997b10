import { sumOf } from "../../../../core/collections/index.ts";
import { amountOf, capital, named, times } from "../../../../core/text/index.ts";
import { change, command, SAFE_MINIMUM, serverSetting, serverValue } from "../../../advice/index.ts";
import { type Ledger, meaningOfReuse, type OffsetReuse } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { recordAt } from "../../lookups.ts";
import { endLine, partitionPicture } from "../../picture.ts";
import { offsets, theBroker, theClient, theClients } from "../../words.ts";

type Reuse = OffsetReuse & { isCertain: boolean };

/** A broker gives the offsets of confirmed records to other records. */
export const lostWrites: Check<Reuse> = {
  id: "lost-writes",
  role: "harm",
  find: (ledger) =>
    ledger.producers.writes.reuses.flatMap((reuse) => {
      const fate = meaningOfReuse(reuse, ledger);
      const isMiscounted = !ledger.producers.seesBrokers && ledger.damage.hasWrongCount(reuse.partition);
      return fate === "deleted" || isMiscounted ? [] : { ...reuse, isCertain: fate === "lost" };
    }),
  keyOf: ({ partition, isCertain }) => `${isCertain} ${partition.topic}`,
  describe(reuses, ledger) {
    const [reuse] = reuses;
    const { partition, first, last, successor, isCertain } = reuse;
    const clients = reuses.flatMap((own) => [...own.clients]);
    const count = sumOf(reuses, ({ records }) => records);
    const isExact = reuses.every(
      (own) =>
        own.isExact && !ledger.gaps.has({ work: "writes", from: own.first.sentAt, to: own.successor.confirmedAt }),
    );
    const records = `${isExact ? "" : "at least "}${amountOf(count, "confirmed record")} of ${named("topic", partition.topic)}`;
    const target = { ...first.client, topic: partition.hasName ? partition.topic : undefined };
    const partitions = reuses.map((own) => own.partition.name);
    return {
      isNote: !isCertain,
      subjects: [partition.topic, ...clients.map(({ name }) => name)],
      affects: [partition.topic, first.broker],
      during: [first.sentAt, successor.confirmedAt],
      summary: capital(`${records} ${isCertain ? (count === 1 ? "is" : "are") : "may be"} lost`),
      details: [
        `${capital(theBroker(first.broker, ledger))} confirmed ${offsets(first.start, last.end)} of partition ${partition.index} to ${theClients([first.client, ...reuse.clients])}, with acks=${first.acks < 0 ? "all" : first.acks}.`,
        sequelOf(reuse, ledger),
        reuses.length > 1 && `That happened ${times(reuses.length)}, in ${named("partition", partitions)}.`,
      ],
      fix: fixOf(reuse),
      commands: [
        isCertain &&
          command("setTopicSetting", {
            ...target,
            setting: "min.insync.replicas",
            value: serverValue("min.insync.replicas", { direction: "raise" }),
          }),
      ],
      record: recordAt(partition, first.start),
      evidence: [successor.exchange, first.exchange, last.exchange],
      fields: ["baseOffset", "acks"],
      picture: partitionPicture(partition, [
        {
          label: "Lost offsets",
          points: [
            [first.confirmedAt, first.start, first.exchange],
            [last.confirmedAt, last.end, last.exchange],
          ],
          fields: ["baseOffset"],
        },
        {
          label: "Given out again",
          points: [[successor.confirmedAt, successor.start, successor.exchange]],
          fields: ["baseOffset"],
        },
        endLine(partition),
      ]),
    };
  },
};

function sequelOf({ first, successor, isFork, isCertain }: Reuse, ledger: Ledger): string {
  const next = successor.broker === first.broker ? "the same broker" : theBroker(successor.broker, ledger);
  if (isFork)
    return `${capital(next)} gives out the same offsets. Either both brokers think that they are the leader, or they are in two clusters.`;
  const doubt = isCertain ? "" : " The topic may have been created again.";
  return `Later, ${next} gave the same offsets to other records.${doubt}`;
}

function fixOf({ first: { client, acks }, isCertain }: Reuse): string {
  if (!isCertain) return "If nobody deleted the topic, look for a truncation in the brokers' logs.";
  const topic = SAFE_MINIMUM;
  if (acks >= 0)
    return `${capital(change(client, "acks"))} in ${theClient(client)}, and ${topic} on the topic. Use 3 replicas.`;
  return `Use 3 replicas, with ${topic} and ${serverSetting("unclean.leader.election.enable")}=false on the topic.`;
}
