import { sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, duration, named } from "../../../../core/text/index.ts";
import type { Assignment, Ledger, PartitionReading } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { failuresOfClient } from "../../lookups.ts";
import { offsetPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";
import { readingsOfMember } from "./busy-member.ts";

/** A member has records that it hasn't committed, and stays in its group without fetching. */
interface Standstill {
  assignment: Assignment;
  reading: PartitionReading;
  /** The offset at which its group would go on. */
  offset: number;
  count: number;
  since: number;
}

/** A handler may need a while for one poll. */
const MIN_SECONDS = 30;
/** The standstill also has to be this many times as long as the member's usual pauses. */
const MIN_FACTOR = 3;

/** A slow handler looks the same as one that fails on a record, so this is only a note. */
export const uncommittedRecords: Check<Standstill> = {
  id: "unread-records",
  role: "symptom",
  *find(ledger) {
    for (const assignment of ledger.assignments.all)
      if (assignment.last.time - assignment.client.lastFetch >= MIN_SECONDS) yield* listStandstills(assignment, ledger);
  },
  keyOf: ({ assignment }) => assignment.client,
  describe(all) {
    const [{ assignment, reading, offset, since }] = all;
    const { client, group, last } = assignment;
    const count = sumOf(all, (standstill) => standstill.count);
    return {
      isNote: true,
      allows: "unproven",
      subjects: [group, client.name, ...all.map((standstill) => standstill.reading.named.topic)],
      during: [since, last.time],
      summary: `A member of ${named("group", group)} fetched nothing and committed nothing new for ${duration(last.time - since)}`,
      details: [
        `${who(client)} had fetched ${amountOf(count, "record")} that it didn't commit, from offset ${amount(offset)} of ${named("partition", reading.named.name)} on. It stayed in the group.`,
        "The traffic doesn't show why. A slow handler looks the same as one that hangs, or fails on a record.",
      ],
      fix: `Read the log of ${theClient(client)}, or take a thread dump.`,
      evidence: [last.exchange, reading.readers[0]!.asked.exchange, reading.commit?.latest?.exchange ?? 0],
      fields: ["committedOffset", "fetchOffset", "memberId"],
      picture: offsetPicture(reading),
    };
  },
};

function* listStandstills(assignment: Assignment, ledger: Ledger): Generator<Standstill> {
  const { client, group, time, last } = assignment;
  const readings = readingsOfMember(client, group, ledger);
  const paces = readings.flatMap(({ readers, commit }) => [readers[0]!.pace, ...(commit ? [commit.pace] : [])]);
  const since = paces.reduce((latest, pace) => Math.max(latest, pace.last), client.lastFetch);
  const usualPause = paces.reduce((longest, pace) => Math.max(longest, pace.longestPause), 0);
  if (last.time - since < Math.max(MIN_SECONDS, MIN_FACTOR * usualPause)) return;
  // Failed commits show that it got through its records, and have their own finding.
  const hasFailedCommit = failuresOfClient(client, ledger).some(
    ({ api, responses }) => api.endsWith("OffsetCommit") && responses.last > since,
  );
  if (hasFailedCommit || ledger.gaps.has({ client, from: since, to: last.time })) return;
  for (const reading of readings) {
    const { dataEnd, runs, pace, isExact } = reading.readers[0]!;
    // At a rebalance, a member drops the records that it has fetched.
    if (dataEnd === undefined || pace.last < time || !isExact || reading.isMixed) continue;
    const offset = Math.max(reading.commit?.latest?.offset ?? 0, runs.at(-1)!.start);
    if (offset < dataEnd) yield { assignment, reading, offset, count: dataEnd - offset, since };
  }
}
