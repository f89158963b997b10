import { command } from "../../../../causes/advice/index.ts";
import { amount, capital, duration, named, times } from "../../../../core/text/index.ts";
import type { GroupOffset, PartitionReader, PartitionReading } from "../../../ledger/index.ts";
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
  *find({ readings, lastGap }) {
    for (const reading of readings) {
      const { commit, readers, isMixed } = reading;
      const fault = commit && faultOf(commit, lastGap === undefined && !isMixed ? readers : []);
      if (fault) yield { reading, commit, fault };
    }
  },
  keyOf: ({ reading, fault }) => `${fault} ${reading.named.topic} ${reading.group}`,
  describe([{ reading, commit, fault }]) {
    const { group, clients, latest } = commit;
    const [client] = clients;
    const { summary, ...text } = TEXTS[fault](commit);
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

/** @param readers empty if the capture may lack some of their fetches */
function faultOf(commit: GroupOffset, readers: readonly PartitionReader[]): Fault | undefined {
  const { ahead, setbacks, shortByOne, complete, offsets } = commit;
  if ((setbacks?.count ?? 0) >= MIN_SETBACKS) return "backwards";
  // A client whose fetches end may have gone on at a broker that isn't in the capture.
  const fetchesOn = ({ client, fetched, runs }: PartitionReader): boolean =>
    client === ahead?.client && (fetched.points.at(-1)?.[0] ?? 0) >= ahead.time && !resumesUnseen(runs, ahead.time);
  if (readers.some(fetchesOn)) return "ahead";
  // A consumer that commits each record is short by one now and then, but it also commits the last one.
  const isAlwaysShort = complete === 0 && shortByOne >= Math.max(MIN_SHORT, offsets.points.length / 2);
  const hasPaused = ({ pace, client }: PartitionReader): boolean =>
    Math.max(pace.longestPause, client.last - pace.last) >= PAUSE_SECONDS;
  return isAlwaysShort && readers.some(hasPaused) ? "short" : undefined;
}

/** Whether a client later went on at another offset, without a seek. It may have read the others elsewhere. */
function resumesUnseen(runs: PartitionReader["runs"], time: number): boolean {
  return runs.some((run) => run.time > time && run.seekFrom === undefined);
}

const TEXTS: Record<
  Fault,
  (commit: GroupOffset) => Pick<Description, "summary" | "details" | "fix"> & Partial<Description>
> = {
  ahead({ ahead, partition }) {
    const { client, offset, position, exchange } = ahead!;
    const isBeyondEnd = offset > (partition.end.points.find(([time]) => time >= ahead!.time)?.[1] ?? offset);
    return {
      // An application that seeks forward commits that too.
      isNote: !isBeyondEnd,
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
    summary: "keeps taking back its commits in",
    details: [
      `The offset of partition ${partition.index} went down ${times(setbacks!.count)} in ${duration(setbacks!.seconds)}. The commits are from ${theClients([...clients])}.`,
      "After a restart, the group repeats or skips records.",
    ],
    fix:
      clients.size > 1
        ? "Give each application its own group ID."
        : "Commit in one place, and in the order of the offsets.",
    during: [setbacks!.first, setbacks!.last],
    evidence: setbacks!.evidence,
  }),
  short: ({ shortByOne, clients, partition }) => ({
    summary: "never commits the last record of",
    details: [
      `${capital(theClients([...clients]))} committed the offset of the last record in partition ${partition.index} ${times(shortByOne)}, and never the next one.`,
      "So the lag never reaches 0, and each restart repeats a record.",
    ],
    fix: "Commit the offset of the last record that you handled, plus one.",
  }),
};
