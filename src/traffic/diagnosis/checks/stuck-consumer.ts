import { groupsOf, type IncidentCheck } from "../finding.ts";
import type { PartitionReader } from "../model/consumers.ts";
import type { GroupMember } from "../model/groups.ts";
import { offsetPicture } from "../picture.ts";
import { amount, duration, listed, times, who } from "../words.ts";

/** An application may retry a few times. */
const MIN_REPEATS = 4;
/** Consumers with the same client ID read a new record at the same moment. */
const MIN_SECONDS = 3;

/** A consumer gets the same records again and again. */
export const stuckConsumer: IncidentCheck<[PartitionReader, ...PartitionReader[]]> = {
  id: "stuck-consumer",
  find({ consumers, groups }) {
    const stuck = consumers.readers.filter((reader) =>
      isStuck(reader, groups.members.get(`${reader.client.key} ${reader.client.group}`)),
    );
    return groupsOf(stuck, ({ client, partition }) => `${partition.topic} ${client.name}`);
  },
  describe(readers) {
    const [{ client, partition, rewind }] = readers;
    const { offset, fetches } = rewind!;
    return {
      subjects: [partition.topic, client.group, client.name],
      summary: `${client.name} is stuck at offset ${amount(offset)} of ${partition.name}`,
      details: [
        `${who(client)} fetched this offset again ${times(fetches.count)} in ${duration(fetches.seconds)}, and got records each time.`,
        "It probably fails on one of these records and retries forever.",
        readers.length > 1 && `It repeats ${listed(readers.slice(1).map((own) => own.partition.name))} too.`,
      ],
      fix: "Look for the error in the consumer's log. Handle or skip the record, for example with a dead-letter topic.",
      evidence: fetches.evidence,
      fields: ["fetchOffset"],
      picture: offsetPicture(readers[0]),
    };
  },
};

function isStuck({ rewind, committed, fetched }: PartitionReader, member: GroupMember | undefined): boolean {
  if (!rewind || (committed.last ?? -1) > rewind.offset) return false;
  const { count, seconds, last } = rewind.fetches;
  // A tool that is run again repeats records too, and so does a member that has timed out before it could commit.
  const repeats = member ? count - 2 * member.forced : rewind.onSameConnection;
  const isRecent = fetched.points.at(-1)![0] - last <= seconds;
  return repeats >= MIN_REPEATS && seconds >= MIN_SECONDS && isRecent;
}
