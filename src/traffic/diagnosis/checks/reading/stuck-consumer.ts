import { command } from "../../../../causes/advice/index.ts";
import { amount, capital, duration, named, times } from "../../../../core/text/index.ts";
import type { GroupMember, PartitionReader, PartitionReading } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { recordAt } from "../../lookups.ts";
import { offsetPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";

/** An application may retry a few times. */
const MIN_REPEATS = 4;
/** Consumers with the same client ID read a new record at the same moment. */
const MIN_SECONDS = 3;

/** A consumer gets the same records again and again. */
export const stuckConsumer: Check<{ reading: PartitionReading; reader: PartitionReader }> = {
  id: "stuck-consumer",
  *find({ readings, groups }) {
    for (const reading of readings)
      for (const reader of reading.readers)
        if (isStuck(reader, reading, groups.members.get(`${reader.client.key} ${reading.group}`)))
          yield { reading, reader };
  },
  keyOf: ({ reading, reader }) => `${reading.named.topic} ${reader.client.name}`,
  describe([{ reading, reader }, ...others]) {
    const { client } = reader;
    const { offset, fetches } = reader.rewind!;
    const { group, named: partition } = reading;
    const topic = partition.hasName ? partition.topic : undefined;
    const skip =
      group === undefined
        ? ""
        : ` If it's the one at offset ${amount(offset)}, stop the group and skip it with this command.`;
    return {
      subjects: [reading.named.topic, reading.group, client.name],
      during: [fetches.first, fetches.last],
      summary: `${capital(theClient(client))} is stuck at offset ${amount(offset)} of ${named("partition", reading.named.name)}`,
      details: [
        `${who(client)} fetched this offset again ${times(fetches.count)} in ${duration(fetches.seconds)}, and got records each time.`,
        "It probably fails on one of these records and retries forever.",
        others.length > 0 &&
          `It repeats ${named(
            "partition",
            others.map((own) => own.reading.named.name),
          )} too.`,
      ],
      fix: `Look for the error in the consumer's log. Handle or skip the record, for example with a dead-letter topic.${skip}`,
      commands: [
        group !== undefined &&
          command("moveOffset", { ...client, group, topic, partition: partition.index, offset: offset + 1 }),
      ],
      record: recordAt(reading.named, offset),
      evidence: fetches.evidence,
      fields: ["fetchOffset"],
      picture: offsetPicture(reading),
    };
  },
};

function isStuck(
  { rewind, fetched }: PartitionReader,
  { commit }: PartitionReading,
  member: GroupMember | undefined,
): boolean {
  if (!rewind || (commit?.offsets.last ?? -1) > rewind.offset) return false;
  const { count, seconds, last } = rewind.fetches;
  // A tool that is run again repeats records too, and so does a member that has timed out before it could commit.
  const repeats = member ? count - 2 * member.forced : rewind.onSameConnection;
  const isRecent = (fetched.points.at(-1)?.[0] ?? last) - last <= seconds;
  return repeats >= MIN_REPEATS && seconds >= MIN_SECONDS && isRecent;
}
