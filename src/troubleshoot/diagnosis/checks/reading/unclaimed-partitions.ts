import { groupsOf, sumOf } from "../../../../core/collections/index.ts";
import { amountOf, duration, named } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { Ledger, Partition, PartitionReading } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { partitionsOfTopic } from "../../lookups.ts";
import { endLine, partitionPicture } from "../../picture.ts";

/** A consumer that keeps up asks for records at least this often. */
const MIN_SECONDS = 15;

/**
 * After a late start, the capture lacks the assignment. It can still show that a group reads only a part of a topic. That
 * is a note, because a member on a host outside the capture looks the same.
 */
export const unclaimedPartitions: Check<{ reading: PartitionReading; partitions: Partition[] }> = {
  id: "unread-records",
  role: "symptom",
  *find(ledger) {
    const ofGroups = ledger.readings.filter(({ group, readers }) => group !== undefined && !readers[0]?.share);
    for (const own of groupsOf(ofGroups, ({ group, named }) => `${named.topic} ${group}`)) {
      const reading = own.find(({ readers, isMixed }) => readers[0]?.records && !isMixed);
      const assignments = reading ? ledger.assignments.of(reading.group!) : [];
      if (!reading || assignments.length === 0 || assignments.some(({ assigned }) => assigned)) continue;
      const indexes = new Set(own.map(({ named }) => named.index));
      const partitions = partitionsOfTopic(reading.named.topic, ledger).filter(
        (partition) => !indexes.has(partition.index) && isWrittenByOthers(partition, reading, ledger),
      );
      if (partitions.length > 0) yield { reading, partitions };
    }
  },
  describe([{ reading, partitions }], { producers }) {
    const group = reading.group!;
    const { client } = reading.readers[0]!;
    const writers = partitions.flatMap((partition) => producers.writes.all.of(partition));
    const { first, last } = writers[0]!;
    const count = sumOf(writers, ({ confirmed }) => confirmed);
    const names = partitions.map(({ name }) => name);
    return {
      isNote: true,
      subjects: [reading.named.topic, group, client.name],
      summary: `No member of ${named("group", group)} in the capture reads ${named("partition", names)}`,
      details: [
        `${amountOf(count, "record")} arrived there in ${duration(last - first)}, while the group read other partitions of the topic.`,
        "A member on another host may be reading these records. If not, no member reads them, which can happen after partitions are added.",
      ],
      fix: "This command shows whether each partition is assigned to a member. If a partition is unassigned, restart a member.",
      commands: [command("diagnoseGroup", { group })],
      evidence: [partitions[0]!.end.points.at(-1)![2]],
      picture: partitionPicture(partitions[0]!, [endLine(partitions[0]!)]),
    };
  },
};

/** An application that writes to its own input sees all partitions, and reads only its share. */
function isWrittenByOthers(partition: Partition, { readers }: PartitionReading, { producers }: Ledger): boolean {
  const { client, pace } = readers[0]!;
  const isOutside = (host: string): boolean => host !== client.host || host.startsWith("127.");
  return producers.writes.all
    .of(partition)
    .some(
      (writer) =>
        writer.client !== client &&
        !writer.client.framework &&
        isOutside(writer.client.host) &&
        Math.min(writer.last, pace.last) - Math.max(writer.first, client.first) >= MIN_SECONDS,
    );
}
