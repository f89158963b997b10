import { groupsOf, type Some, sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, duration, named } from "../../../../core/text/index.ts";
import { behaviourOf, change } from "../../../advice/index.ts";
import type { Ledger, PartitionReading, SeenClient } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { offsetPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";
import { type Repeat, repeatsOf } from "../reading/repeats.ts";

/** Connect commits once a minute, which is the longest default. */
export const SLOWEST_SECONDS = 70;
/** A member that reads for a shorter time may have lost its partitions in the first rebalance. */
const MIN_SECONDS = 5;

/** The members of a group read records, and never commit. */
export const noCommits: Check<Some<PartitionReading>> = {
  id: "no-commits",
  find(ledger) {
    const trying = new Set(
      [...ledger.commits.all.values()].flatMap(({ clients, group }) => (clients.size > 0 ? group : [])),
    );
    const silent = ledger.readings.filter(
      ({ group, readers, isMixed, isLent }) =>
        group !== undefined &&
        !trying.has(group) &&
        !isMixed &&
        !isLent &&
        readers.some(({ records, share }) => records > 0 && !share),
    );
    return groupsOf(silent, ({ group }) => group);
  },
  describe([readings], ledger) {
    const restarts = readings.flatMap(repeatsOf).filter(isRestart);
    const [restart] = restarts;
    const reading = restart?.reading ?? readings[0];
    const { client } = restart?.reader ?? reading.readers[0]!;
    const group = reading.group!;
    const seconds = Math.max(secondsAsMember(group, ledger), 0);
    // A gap can hide one commit. After a restart, the offset shows that there was none.
    const mayLackCommit = readings.some(({ readers }) =>
      readers.some((reader) => ledger.gaps.has({ client: reader.client, work: "group" })),
    );
    if (!restart && seconds < SLOWEST_SECONDS * (mayLackCommit ? 2 : 1)) return undefined;
    // A consumer that fails on its first records doesn't get to a commit either.
    const hasReadOn = restarts.some(({ earlier: { run } }) => run.steps > 2 && run.last - run.time >= MIN_SECONDS);
    if (restart && !hasReadOn && readings.some(({ commit }) => commit?.reported)) return undefined;
    const records = sumOf(
      readings.flatMap(({ readers }) => readers),
      (reader) => reader.records,
    );
    const repeated = sumOf(restarts, ({ offsets }) => offsets);
    return {
      isNote: !restart,
      leadsTo: hasReadOn ? ["stuck-consumer"] : undefined,
      subjects: [
        group,
        ...readings.flatMap((own) => [own.named.topic, ...own.readers.map((reader) => reader.client.name)]),
      ],
      summary: restart
        ? `${capital(named("group", group))} ${hasReadOn ? "never commits" : "restarted without a commit"}, so it fetched ${amountOf(repeated, "offset")} again`
        : `${capital(named("group", group))} doesn't commit`,
      details: [
        `The group's members fetched ${amountOf(records, "record")} in ${duration(seconds)}, and sent no OffsetCommit.`,
        restart
          ? `${who(client)} joined again, and started at offset ${amount(restart.run.start)} of ${named("partition", reading.named.name)} once more.`
          : "After a restart, the members will repeat or skip records, unless they store their offsets elsewhere.",
      ],
      fix: `${restart && !hasReadOn ? "The consumer's log shows whether it failed before it could commit. If it didn't fail, its code never commits. " : ""}${fixOf(client)}`,
      evidence: [(restart?.run ?? reading.readers[0]!.runs[0])?.exchange ?? 0, reading.commit?.unset?.exchange ?? 0],
      fields: ["fetchOffset", "committedOffset"],
      picture: offsetPicture(reading),
    };
  },
};

function fixOf(client: SeenClient): string {
  const automatic = `${change(client, "enable.auto.commit")} in ${theClient(client)}`;
  const { markCall } = behaviourOf(client);
  if (markCall) return `Call ${markCall} for each record that you have handled, and ${automatic}.`;
  return `Commit after you have handled the records, or ${automatic}.`;
}

/** An application that stores its offsets elsewhere goes on where it was. */
function isRestart({ run, earlier }: Repeat): boolean {
  return run.seekFrom === undefined && run.start <= earlier.run.start && run.time - earlier.run.time >= MIN_SECONDS;
}

/** The commits would go to the coordinator. So only the time counts in which the capture has that. */
function secondsAsMember(group: string, { assignments }: Ledger): number {
  const own = assignments.of(group);
  return (
    own.reduce((last, assignment) => Math.max(last, assignment.last.time), 0) -
    own.reduce((first, { time }) => Math.min(first, time), Number.POSITIVE_INFINITY)
  );
}
