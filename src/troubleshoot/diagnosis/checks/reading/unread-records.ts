import { highest, sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, duration, named } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import {
  type Assignment,
  cached,
  type Ledger,
  type Partition,
  type PartitionReading,
  positionOf,
} from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { offsetPicture } from "../../picture.ts";
import { clock, theClient, who } from "../../words.ts";
import { backlogOfMember, busyFix, readingsOfMember } from "./busy-member.ts";

/** Records wait in a partition, and the group that should read them doesn't move. */
export interface UnreadPartition {
  reading: PartitionReading;
  /** The member that has the partition. For one without an owner, the leader of the group. */
  assignment: Assignment;
  /** After `gone` and `left`, no other member has taken over. One that is gone fell silent without leaving. */
  owner: "alive" | "gone" | "left" | "nobody";
  position: number;
  since: number;
  until: number;
}

/** A consumer that keeps up asks for records at least this often. */
const MIN_SECONDS = 10;
/** The wait also has to be this many times as long as its usual pauses. */
const MIN_FACTOR = 3;
/** Without a usual pause to compare, a consumer may need this long for one poll. */
const SLOW_POLL_SECONDS = 60;

/** When each group last gave out an assignment, and when it last heard from a member. */
const latestAssignmentsIn = cached(({ assignments }) => {
  const latest = new Map<string, { start: number; sign: number }>();
  for (const { group, time, last } of assignments.all) {
    const { start = 0, sign = 0 } = latest.get(group) ?? {};
    latest.set(group, { start: Math.max(start, time), sign: Math.max(sign, last.time) });
  }
  return latest;
});

/** A group doesn't read a partition of its topics. */
export const unreadRecords: Check<UnreadPartition> = {
  id: "unread-records",
  role: "symptom",
  *find(ledger) {
    const readings = new Map(ledger.readings.map((reading) => [`${reading.named.name} ${reading.group}`, reading]));
    const reported = new Set<string>();
    // Spark joins a group only to get the offsets. Its executors read without one.
    const readAlone = new Set(
      ledger.readings.flatMap(({ group, partition, readers }) =>
        group === undefined ? `${readers[0]!.client.host} ${partition.name}` : [],
      ),
    );
    for (const assignment of ledger.assignments.all.toReversed())
      for (const [partition, isOwned] of partitionsOf(assignment, ledger)) {
        const key = `${partition.name} ${assignment.group}`;
        const reading = readings.get(key) ?? {
          partition,
          named: partition,
          group: assignment.group,
          readers: [],
          commit: ledger.commits.all.get(partition, assignment.group),
          isMixed: false,
          isGuessed: false,
        };
        if (
          reported.has(key) ||
          (reading.readers.length === 0 && readAlone.has(`${assignment.client.host} ${partition.name}`))
        )
          continue;
        const unread = waitOf(reading, assignment, isOwned, ledger);
        if (unread && reported.add(key)) yield unread;
      }
  },
  keyOf: ({ reading, assignment, owner }) => `${owner} ${reading.named.topic} ${assignment.group}`,
  describe(all, ledger) {
    const [{ reading, assignment, owner, position, since, until }] = all;
    const { client, group } = assignment;
    const waiting = sumOf(all, (own) => own.reading.partition.end.last! - own.position);
    const names = all.map((own) => own.reading.named.name);
    const hasWorked = all.some((own) => own.reading.readers.some(({ pace }) => pace.steps > 0));
    // It reads its other partitions, and nothing shows that it ever wanted these.
    const isUnwanted = owner === "alive" && all.every((own) => isUntouched(own.reading) && worksElsewhere(own, ledger));
    const backlog = owner === "alive" ? backlogOfMember(client, group, [since, until], ledger) : undefined;
    const isFirstPoll =
      owner === "alive" &&
      hasWorked &&
      all.every((own) => stepsOf(own.reading) < MIN_FACTOR) &&
      until - since < SLOW_POLL_SECONDS;
    const isAsking = (reading.readers[0]?.asked.time ?? 0) > (since + until) / 2;
    const [reason, fix] = {
      alive: isAsking
        ? [
            `${who(client)} is assigned the partition and keeps asking for its records, but doesn't get them.`,
            "Look at the client's Fetch requests: they may fail, or get no complete response.",
          ]
        : [
            `${who(client)} is assigned the partition and sends heartbeats, but it neither fetches new records nor commits.`,
            isUnwanted
              ? `The client reads its other partitions. If it should read this partition too, look for a call of pause() in ${theClient(client)}.`
              : `Take a thread dump of ${theClient(client)}. It may hang on a record, or have paused the partition.`,
          ],
      gone: [
        `${who(client)} was assigned the partition. It stopped sending requests without leaving the group, and no other member has taken over.`,
        `Find out why ${theClient(client)} stopped, and start it again.`,
      ],
      left: [
        `${who(client)} left the group at ${clock(assignment.last.time)}, and no other member has taken over.${reading.commit?.latest && position > reading.commit.latest.offset ? " The client had just fetched records that it didn't commit, so it may have failed on them." : ""}`,
        `If ${theClient(client)} should be running, read the end of its log and start it again.`,
      ],
      nobody: [
        `${who(client)} leads the group, and assigned the partition to nobody. The group leader may not know about the partition yet.`,
        "If partitions were added, restart a member or wait for its next Metadata request. Otherwise check the group's assignor.",
      ],
    }[owner];
    return {
      // A job may end on purpose.
      isNote: isFirstPoll || isUnwanted || backlog !== undefined || owner === "left",
      allows: isUnwanted || owner === "left" ? "clean" : "unproven",
      subjects: [reading.named.topic, group, ...all.map((own) => own.assignment.client.name)],
      dependsOn: all.map((own) => own.reading.partition.watermark?.broker),
      during: [since, until],
      summary: `${capital(named("group", group))} doesn't read ${named("partition", names)}`,
      details: [
        `The group has been at offset ${amount(position)} of partition ${reading.named.index} for ${duration(until - since)}. In all, ${amountOf(waiting, "record")} ${waiting === 1 ? "waits" : "wait"}.`,
        reason,
      ],
      fix: backlog ? busyFix(client, backlog) : fix!,
      commands: [command("describeGroup", { ...client, group })],
      evidence: [assignment.last.exchange, assignment.exchange, reading.partition.end.points.at(-1)![2]],
      fields: ["assignment", "memberId", "baseOffset"],
      picture: offsetPicture(reading),
    };
  },
};

/** Lists the partitions that a member has, and for a leader those that nobody has. */
function* partitionsOf(assignment: Assignment, ledger: Ledger): Generator<[partition: Partition, isOwned: boolean]> {
  const { assigned, plan, group, time } = assignment;
  const { partitions, cluster, groups } = ledger;
  for (const [topic, indexes] of assigned ?? [])
    for (const index of indexes) {
      const partition = partitions.find(topic, index);
      if (partition) yield [partition, true];
    }
  for (const topic of plan && assigned ? plan.topics : [])
    for (const index of cluster.topics.get(topic)?.leaders.keys() ?? []) {
      const partition = plan!.assigned.get(topic)?.has(index) ? undefined : partitions.find(topic, index);
      if (partition) yield [partition, false];
    }
  if (assigned) return;
  // Without the assignment, a member has what it has read since the last rebalance.
  const isFirst = groups.all.get(group)?.rebalances.count === 0;
  for (const reading of readingsOfMember(assignment.client, group, ledger))
    if (isFirst || reading.readers[0]!.pace.last > time + 1) yield [reading.named, true];
}

function waitOf(
  reading: PartitionReading,
  assignment: Assignment,
  isOwned: boolean,
  ledger: Ledger,
): UnreadPartition | undefined {
  const { partition, readers, commit, isMixed } = reading;
  const { points } = partition.end;
  const position = positionOf(reading) ?? commit?.latest?.offset ?? points[0]?.[1];
  const arrival = points.find(([, end]) => end > (position ?? end));
  if (
    position === undefined ||
    !arrival ||
    isMixed ||
    partition.isFormer ||
    readers.some(({ isExact, isRedirected }) => !isExact || isRedirected)
  )
    return undefined;
  if (readers[0]?.isReadCommitted && position >= (partition.held?.offset ?? Number.POSITIVE_INFINITY)) return undefined;
  const paces = [...readers.map(({ pace }) => pace), ...(commit ? [commit.pace] : [])];
  const since = Math.max(arrival[0], assignment.time, highest(paces, ({ last }) => last)?.last ?? 0);
  const isGone = isOwned && hasVanished(assignment, ledger);
  // After its last sign in the capture, the partition may have moved to a broker that isn't in it.
  const seenUntil = ledger.cluster.nodes.size === 1 ? ledger.end : points.at(-1)![0];
  const until = Math.min(isGone ? ledger.end : assignment.last.time, seenUntil);
  const usual = highest(paces, ({ longestPause }) => longestPause)?.longestPause ?? 0;
  const limit = Math.max(MIN_SECONDS, MIN_FACTOR * Math.max(usual, (readers[0]?.maxWaitMs ?? 0) / 1000));
  if (until - since < limit || (isOwned && isOwnOutput(reading, assignment, ledger))) return undefined;
  // A gap can hide the last fetch. So more records must have come for that long outside the gaps.
  const scope = { client: isOwned ? assignment.client : undefined, work: "reads", from: since, to: until } as const;
  const lastArrival = points.find(([, end]) => end === partition.end.last)![0];
  if (ledger.gaps.has(scope) && Math.min(lastArrival, until) - since - ledger.gaps.secondsIn(scope) < limit)
    return undefined;
  const hasStoppedFirst = since < assignment.last.time - MIN_SECONDS;
  const absence = assignment.ending === "left" ? "left" : "gone";
  return {
    reading,
    assignment,
    owner: !isOwned ? "nobody" : isGone && !hasStoppedFirst ? absence : "alive",
    position,
    since,
    until,
  };
}

/** A stream processor holds the partitions of its changelogs, and only reads them to restore its state. The names are those of Quix Streams, and of Streams and Faust. */
function isOwnOutput(reading: PartitionReading, assignment: Assignment, ledger: Ledger): boolean {
  const writers = ledger.producers.writes.all.of(reading.partition);
  const isOwn =
    /^changelog__|-changelog$/.test(reading.named.topic) ||
    (writers.length > 0 && isUntouched(reading) && writers.every(({ client }) => client === assignment.client));
  return isOwn && worksElsewhere({ reading, assignment, since: assignment.time }, ledger);
}

/** Whether the group has neither an offset for a partition nor any of its records. */
function isUntouched({ commit, readers }: PartitionReading): boolean {
  return !commit?.latest && readers.every(({ records }) => records === 0);
}

/** Whether a member gets records of another topic meanwhile. */
function worksElsewhere(
  { reading, assignment: { client, group }, since }: Pick<UnreadPartition, "reading" | "assignment" | "since">,
  ledger: Ledger,
): boolean {
  return readingsOfMember(client, group, ledger).some(
    ({ named, readers }) => named.topic !== reading.named.topic && readers[0]!.pace.last > since + 1,
  );
}

/** Whether a member is away although its coordinator still works, and nobody has got an assignment since. */
function hasVanished({ ending, client, last, group }: Assignment, ledger: Ledger): boolean {
  const latest = latestAssignmentsIn(ledger).get(group)!;
  const isReplaced = latest.sign > last.time + MIN_SECONDS || latest.start > last.time;
  if (ending === "moved" || ending === "removed" || isReplaced) return false;
  const lastResponse = ledger.brokers.all.get(client.broker ?? "")?.lastResponse ?? 0;
  return lastResponse - (ending ? last.time : client.last) >= MIN_SECONDS;
}

function stepsOf({ readers }: PartitionReading): number {
  return sumOf(readers, ({ pace }) => pace.steps);
}
