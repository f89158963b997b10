import { amount, capital, duration, named } from "../../../../core/text/index.ts";
import { change, SAFE_MINIMUM } from "../../../advice/index.ts";
import type { Ledger, Partition } from "../../../ledger/index.ts";
import type { Cause, Check, Description } from "../../check.ts";
import { endLine, partitionPicture } from "../../picture.ts";
import { theBroker, theClient } from "../../words.ts";
import { followerText, replicaAdvice } from "../slow-replica.ts";

/** Followers copy a record within milliseconds. */
const MIN_SECONDS = 5;

/** The high watermark stays below confirmed records, so no consumer gets them. At another broker, they are gone. */
export const unreadableWrites: Check<Partition> = {
  id: "lost-writes",
  role: "harm",
  find: ({ partitions, cluster, producers, damage }) =>
    partitions.all.filter(
      (own) =>
        !own.isFormer &&
        !cluster.topics.get(own.topic)?.isShared &&
        secondsHidden(own) >= MIN_SECONDS &&
        !isAnotherLog(own) &&
        (producers.seesBrokers || !damage.hasWrongCount(own)),
    ),
  keyOf: ({ topic }) => topic,
  describe([partition], ledger) {
    const { client, acks } = partition.stored.last!;
    const topic = `${SAFE_MINIMUM} on the topic`;
    const facts = factsOf(partition, ledger);
    // A topic that was created again starts at 0 too. The capture may lack its first writes.
    const mayBeNew =
      partition.watermark!.offset === 0 || ledger.gaps.has({ work: "writes", from: partition.stored.last!.sentAt });
    return {
      ...facts,
      details: [...facts.details, mayBeNew && "The topic may have been created again."],
      isNote: mayBeNew,
      summary: `Confirmed records of ${named("topic", partition.topic)} ${mayBeNew ? "may be" : "are probably"} lost`,
      fix:
        acks < 0
          ? `Use 3 replicas, and set ${topic}.`
          : `${capital(change(client, "acks"))} in ${theClient(client)}, and ${topic}.`,
    };
  },
};

/** The leader still has the records, and waits for a follower. */
export const unreplicatedWrites: Cause<Partition> = {
  id: "slow-replica",
  fits: ({ watermark, stored: { last }, hasFallen }, { cluster }) =>
    watermark!.broker === last!.broker && last!.acks === 1 && !hasFallen && cluster.nodes.size !== 1,
  keyOf: ({ topic }) => topic,
  describe([partition], ledger) {
    const facts = factsOf(partition, ledger);
    const { broker, client } = partition.stored.last!;
    return {
      ...facts,
      ...replicaAdvice(partition.topic, broker, client, ledger),
      summary: `Consumers can't read new records of ${named("topic", partition.topic)}, because a follower is behind`,
      details: [...facts.details, followerText(partition)],
    };
  },
};

/** Whether one broker kept confirming writes while another one reported that high watermark, as a mirror does. */
function isAnotherLog({ watermark, stored: { last } }: Partition): boolean {
  return watermark!.broker !== last!.broker && last!.confirmedAt > watermark!.since;
}

/** How long the oldest record beyond the high watermark has been confirmed. */
function secondsHidden({ watermark, stored }: Partition): number {
  const range = watermark && stored.find(watermark.offset, Number.POSITIVE_INFINITY);
  return range?.confirmed ? watermark!.time - Math.max(range.confirmedAt, watermark!.since) : 0;
}

function factsOf(partition: Partition, ledger: Ledger): Omit<Description, "summary" | "fix"> {
  const { topic, index, stored } = partition;
  const { offset, broker, time, exchange } = partition.watermark!;
  const last = stored.last!;
  const seconds = secondsHidden(partition);
  return {
    subjects: [topic, last.client.name],
    affects: [topic, broker],
    during: [time - seconds, time],
    details: [
      `${capital(theBroker(last.broker, ledger))} confirmed offsets up to ${amount(last.end - 1)} of partition ${index} to ${theClient(last.client)}.`,
      `The high watermark ${broker === last.broker ? "" : `at ${theBroker(broker, ledger)} `}stayed at ${amount(offset)} for ${duration(seconds)}.`,
    ],
    evidence: [exchange, last.exchange],
    picture: partitionPicture(partition, [
      endLine(partition),
      {
        label: "High watermark",
        points: [
          [time - seconds, offset, 0],
          [time, offset, exchange],
        ],
        fields: ["highWatermark"],
      },
    ]),
    fields: ["highWatermark", "baseOffset"],
  };
}
