import { highest } from "../../../../core/collections/index.ts";
import { amount, capital, duration, named, times } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type {
  Comparison,
  GroupOffset,
  Ledger,
  Partition,
  PartitionReader,
  PartitionReading,
} from "../../../ledger/index.ts";
import type { Check, Description } from "../../check.ts";
import { offsetPicture } from "../../picture.ts";
import { theClients, who } from "../../words.ts";
import { repeatsOf } from "../reading/repeats.ts";

type Fault = "ahead" | "backwards" | "short";

/** One seek or one reset takes a commit back too. */
const MIN_SETBACKS = 3;
const MIN_SHORT = 3;
/** While records keep coming, a consumer is always busy with the last one. It catches up in a pause of this length. */
const PAUSE_SECONDS = 2;

/** A group commits other offsets than those that it has read. */
export const wrongCommits: Check<{ reading: PartitionReading; commit: GroupOffset; fault: Fault }> = {
  id: "wrong-commits",
  *find(ledger) {
    for (const reading of ledger.readings) {
      const fault = faultOf(reading, ledger);
      if (fault) yield { reading, commit: reading.commit!, fault };
    }
  },
  keyOf: ({ reading, fault }) => `${fault} ${reading.named.topic} ${reading.group}`,
  describe([{ reading, commit, fault }]) {
    const { group, clients, latest } = commit;
    const [client] = clients;
    const { summary, ...text } = TEXTS[fault](commit, commit.comparisons.get(reading.partition), reading);
    return {
      subjects: [reading.named.topic, group, ...Array.from(clients, ({ name }) => name)],
      summary: `${capital(named("group", group))} ${summary} ${named("topic", reading.named.topic)}`,
      commands: [command("describeGroup", { ...client, group })],
      evidence: [latest?.exchange ?? 0],
      fields: ["committedOffset"],
      picture: offsetPicture(reading),
      ...text,
      // A commit that is one short only does harm at a restart.
      ...(fault === "short" && { isNote: !repeatsOf(reading).some(({ run }) => run.seekFrom === undefined) }),
    };
  },
};

/** Whether a group's commits are one too low, and no bad record explains that. */
export function commitsTooLow(reading: PartitionReading, ledger: Ledger): boolean {
  const comparison = reading.commit?.comparisons.get(reading.partition);
  return faultOf(reading, ledger) === "short" && (comparison!.beganShort || comparison!.hasSeveralShort);
}

function faultOf({ commit, partition, readers, isMixed }: PartitionReading, { gaps }: Ledger): Fault | undefined {
  if ((commit?.setbacks?.count ?? 0) >= MIN_SETBACKS) return "backwards";
  const comparison = commit?.comparisons.get(partition);
  if (!commit || !comparison || isMixed) return undefined;
  const { ahead, shortByOne, complete } = comparison;
  const lacksFetches = ahead && gaps.has({ client: ahead.client, work: "reads", to: ahead.time });
  // A client whose fetches end may have gone on at a broker that isn't in the capture.
  const fetchesOn = ({ client, fetched, runs }: PartitionReader): boolean =>
    client === ahead?.client && (fetched.points.at(-1)?.[0] ?? 0) >= ahead.time && !resumesUnseen(runs, ahead.time);
  // Around a gap, an old end can have a late time. Only the last one is sure.
  const isBeyondLastEnd = ahead && partition.endAskedAt > ahead.time && ahead.offset > partition.end.last!;
  if ((!lacksFetches || isBeyondLastEnd) && readers.some(fetchesOn)) return "ahead";
  // A consumer that commits each record is short by one now and then, but it also commits the last one.
  // While fetches are missing, a commit can look complete that isn't.
  const mayBeWrong = readers.some(({ client }) => gaps.has({ client, work: "reads" })) ? shortByOne / 3 : 0;
  // A correct consumer can commit its first position too. If it then seeks back, it retries a record.
  const retries = readers.some(({ rewinds }) => (rewinds.latest?.seeks.count ?? 0) >= MIN_SHORT);
  const isMostlyShort = (comparison.beganShort && !retries) || shortByOne >= commit.offsets.points.length / 2;
  const isAlwaysShort = complete <= mayBeWrong && shortByOne >= MIN_SHORT && isMostlyShort;
  // In a rebalance, a member gets no time to catch up. So that only counts if it commits each record's own offset.
  const lastRead = highest(readers, ({ pace }) => pace.last)?.pace.last ?? 0;
  const hasPaused = ({ longestWait, pace, client }: PartitionReader): boolean =>
    comparison.beganShort
      ? Math.max(pace.longestPause, client.last - pace.last) >= PAUSE_SECONDS
      : Math.max(longestWait, client.last - lastRead) >= PAUSE_SECONDS;
  return isAlwaysShort && readers.some(hasPaused) ? "short" : undefined;
}

function isBeyondEnd({ offset, time }: NonNullable<Comparison["ahead"]>, { end }: Partition): boolean {
  return offset > (end.points.find(([at]) => at >= time)?.[1] ?? offset);
}

/** Whether a client later went on at another offset, without a seek. It may have read the others elsewhere. */
function resumesUnseen(runs: PartitionReader["runs"], time: number): boolean {
  return runs.some((run) => run.time > time && run.seekFrom === undefined);
}

const TEXTS: Record<
  Fault,
  (
    commit: GroupOffset,
    comparison: Comparison | undefined,
    reading: PartitionReading,
  ) => Pick<Description, "summary" | "details" | "fix"> & Partial<Description>
> = {
  ahead(_, comparison, { partition }) {
    const { client, offset, position, exchange } = comparison!.ahead!;
    return {
      // An application that seeks forward commits that too.
      isNote: !isBeyondEnd(comparison!.ahead!, partition),
      summary: "commits offsets that it hasn't read in",
      details: [
        `${who(client)} committed offset ${amount(offset)} of partition ${partition.index}, but had only fetched up to ${amount(position)}.`,
        "After a restart, the group skips records, or its offset is out of range.",
      ],
      fix: "Commit the offset of the last record that you handled in that partition, plus one.",
      evidence: [exchange],
    };
  },
  backwards: ({ setbacks, clients, partition }) => ({
    // One client only repeats records if it restarts at a bad moment.
    isNote: clients.size === 1,
    summary: "keeps moving its committed offsets backwards in",
    details: [
      `The offset of partition ${partition.index} went down ${times(setbacks!.count)} in ${duration(setbacks!.seconds)}. The commits are from ${theClients([...clients])}.`,
      "After a restart, the group repeats or skips records.",
    ],
    fix:
      clients.size > 1
        ? "This command shows which client is assigned the partition. If another application commits offsets for the partition too, give that application its own group ID. If a former owner still commits, make it stop when it loses the partition."
        : "Commit in one place, and in the order of the offsets.",
    during: [setbacks!.first, setbacks!.last],
    evidence: setbacks!.evidence,
  }),
  short: ({ clients, partition }, comparison) => ({
    summary: "never commits the last record of",
    details: [
      `${capital(theClients([...clients]))} committed the offset of the last record in partition ${partition.index} ${times(comparison!.shortByOne)}, and never the next offset.`,
      "So the lag never reaches 0, and each restart repeats a record.",
    ],
    fix: "Commit the offset of the last record that you handled, plus one.",
  }),
};
