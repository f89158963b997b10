import { sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, duration, named } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { Ledger, PartitionReading, ReadRun } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { assignmentsOfMember } from "../../lookups.ts";
import { offsetPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";
import { type Repeat, repeatsOf } from "./repeats.ts";

/** At a rebalance, the old and the new owner fetch together for a moment. */
const TOGETHER_SECONDS = 5;

/** By default, a member sends a heartbeat at least every 5 s, and a broker waits at least 6 s for one. */
const SILENT_SECONDS = 5.5;

/** After this many rebalances or restarts with repeated records, there will be more. */
const MIN_OCCASIONS = 3;

/** A group reads records twice. What a consumer only fetched ahead doesn't count: it drops that at a seek or a rebalance. */
export const repeatedRecords: Check<Repeat> = {
  id: "repeated-records",
  role: "symptom",
  find: (ledger) =>
    ledger.readings
      // Without a commit, the fetches may be those of another consumer with the same client ID.
      .filter(({ commit }) => commit?.offsets.last !== undefined)
      .flatMap(repeatsOf)
      .filter(
        (repeat) => secondsTogether(repeat) >= TOGETHER_SECONDS || isCommitted(repeat) || followsCrash(repeat, ledger),
      )
      .sort((a, b) => a.run.time - b.run.time),
  keyOf: ({ reading }) => `${reading.named.topic} ${reading.group}`,
  describe(repeats, ledger) {
    const together = repeats.find((repeat) => secondsTogether(repeat) >= TOGETHER_SECONDS);
    const crash = repeats.find((repeat) => !isCommitted(repeat) && followsCrash(repeat, ledger));
    // Streams doesn't leave its group when it closes, so its silence proves nothing.
    const isCrash = crash !== undefined && crash.earlier.reader.client.framework !== "Streams";
    const shown = together ?? crash ?? repeats[0];
    const { reading, reader, run, earlier } = shown;
    const [text, fix] = explanationOf(shown, ledger);
    const { client } = reader;
    const group = reading.group!;
    // An application may seek on purpose.
    const unintended = repeats.filter((repeat) => repeat.run.seekFrom === undefined);
    if (!together && unintended.length === 0 && occasionsIn(repeats) === 1) return undefined;
    const clients = repeats.flatMap((own) => [own.reader.client.name, own.earlier.reader.client.name]);
    const count = sumOf(repeats, ({ offsets }) => offsets);
    return {
      // A consumer may start at a fixed offset on purpose, but it doesn't crash on purpose.
      isNote: !together && !isCrash && occasionsIn(unintended) < MIN_OCCASIONS,
      subjects: [reading.named.topic, group, ...clients],
      during: [repeats[0].run.time, repeats.at(-1)!.run.last],
      summary: `${capital(named("group", group))} read ${amountOf(count, "offset")} of ${named("topic", reading.named.topic)} again`,
      details: [text],
      fix,
      commands: [together && command("listMembers", { ...client, group })],
      evidence: [run.exchange, earlier.run.exchange],
      fields: ["fetchOffset"],
      picture: offsetPicture(reading),
    };
  },
};

function explanationOf(repeat: Repeat, { producers }: Ledger): [text: string, fix: string] {
  const { reading, reader, run, earlier } = repeat;
  const { client } = reader;
  const partition = `partition ${reading.named.index}`;
  if (secondsTogether(repeat) >= TOGETHER_SECONDS)
    return [
      `${who(earlier.reader.client)} and ${theClient(client)} (${client.host}) both read ${partition} for ${duration(secondsTogether(repeat))}.`,
      "This command shows which client is assigned the partition. If the other client assigns partitions itself, give it its own group ID. If it subscribes, it keeps reading after it has lost the partition.",
    ];
  if (isCommitted(repeat) && reader.isShared)
    return [
      `Two consumers with the client ID of ${theClient(client)} read ${partition} at the same time.`,
      "Give each instance its own client ID, and record the traffic again. Then kwire can tell which one repeats records.",
    ];
  if (isCommitted(repeat))
    return [
      `${who(client)} went back to offset ${amount(run.start)} of ${partition}, although the group had committed ${amount(committedBefore(reading, run))}.`,
      `If that isn't intended, look in ${theClient(client)} for a seek, or for an assignment with a fixed offset.`,
    ];
  // Streams can be silent although it was closed.
  const closing =
    earlier.reader.client.framework === "Streams" ? "" : "Close the consumer when the application stops. ";
  const isWithoutTransaction = producers.transactions.all.size > 0 && reading.commit!.clients.has(client);
  return [
    `${who(earlier.reader.client)} stopped without a last commit. So the group went on at offset ${amount(run.start)} of ${partition}.`,
    isWithoutTransaction
      ? "If the application writes its results in transactions, commit its offsets in the same transactions. Otherwise it writes those results twice."
      : `${closing}The traffic doesn't show which records were processed. If you commit after processing, a crash repeats records. If you commit before, as automatic commits can, a crash loses records, and committing more often loses more.`,
  ];
}

/** Whether the earlier reader fell silent without leaving its group. A static member does that on purpose. */
function followsCrash({ reading, run, earlier }: Repeat, ledger: Ledger): boolean {
  const { client } = earlier.reader;
  // A consumer that commits right before it ends has only fetched the rest ahead.
  const hasLastCommit = reading.commit!.offsets.points.some(([time]) => time >= earlier.run.last && time < run.time);
  if (run.seekFrom !== undefined || hasLastCommit) return false;
  return assignmentsOfMember(client, reading.group!, ledger).some(
    ({ ending, instanceId, time, last }) =>
      !ending &&
      !instanceId &&
      time <= earlier.run.last &&
      run.time - last.time >= SILENT_SECONDS &&
      // The capture may lack its farewell, or its coordinator may have moved to a broker that the capture lacks.
      earlier.run.last - last.time < SILENT_SECONDS &&
      !ledger.gaps.has({ client, work: "group", from: last.time + 0.001, to: last.time + SILENT_SECONDS }),
  );
}

/** Repeats in several partitions at about the same time count once. */
function occasionsIn(repeats: readonly Repeat[]): number {
  return repeats.filter(({ run }, i) => i === 0 || run.time - repeats[i - 1]!.run.time >= TOGETHER_SECONDS).length;
}

function secondsTogether({ run, earlier }: Repeat): number {
  const until = Math.min(run.last, earlier.run.last);
  // A member that gets a partition back can go on where it was, without having read meanwhile.
  const hasRead = earlier.reader.fetched.points.some(([time]) => time > run.time + 1 && time < until);
  return hasRead ? until - run.time : 0;
}

function isCommitted({ reading, run }: Repeat): boolean {
  return run.start < committedBefore(reading, run);
}

/** A commit in the last second may have crossed the request for the offset. */
function committedBefore({ commit }: PartitionReading, { time }: ReadRun): number {
  return commit?.offsets.valueBy(time - 1) ?? 0;
}
