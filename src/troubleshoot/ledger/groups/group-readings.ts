import { highest, PairMap } from "../../../core/collections/index.ts";
import type { Brokers } from "../connections/brokers.ts";
import type { SeenClient } from "../connections/clients.ts";
import type { Partition } from "../partitions/partition.ts";
import type { Partitions } from "../partitions/partitions.ts";
import type { ClusterDirectory } from "../probe/cluster-directory.ts";
import type { Readers } from "../reads/fetches.ts";
import type { PartitionReader } from "../reads/partition-reader.ts";
import type { SharedRecords } from "../reads/shared-records.ts";
import type { Assignment, Assignments } from "./assignments.ts";
import type { Commits, GroupOffset } from "./commits.ts";
import type { Groups } from "./groups.ts";

/** How a group reads a partition, or a client without a group. */
export interface PartitionReading {
  partition: Partition;
  /** The partition with its topic's name. It is another one if the fetches only have an ID whose name had to be inferred. */
  named: Partition;
  group: string | undefined;
  /** Empty if the capture has only the group's offsets. The one that got records last comes first. */
  readers: PartitionReader[];
  commit: GroupOffset | undefined;
  /** A share group has these instead of a commit. */
  shared?: SharedRecords;
  /** Whether the fetches may be those of other consumers too, which share a host and a client ID. */
  isMixed: boolean;
  /** Whether the capture can't rule that out. For example, connections took turns, or nothing shows that the member has the partition. */
  isGuessed: boolean;
  /** Whether only the cluster has named the group. Its commits and rebalances are then unknown, not absent. */
  isLent?: boolean;
}

type Parts = {
  readers: Readers;
  commits: Commits;
  groups: Groups;
  assignments: Assignments;
  brokers: Brokers;
  partitions: Partitions;
  directory: ClusterDirectory | undefined;
};

/** A few switches between connections also come from rebalances and from leaders that move. */
const MAX_SWITCHES = 3;
/** A client ID that is in more groups stands for many applications. Its fetches are listed without a group. */
const MAX_GROUPS = 20;

/** Joins the fetches of clients with the offsets of their groups. A Fetch request doesn't name its group. */
export function readingsOf(ledger: Parts, twins: ReadonlyMap<Partition, Partition>): PartitionReading[] {
  const { readers, commits } = ledger;
  const memberships = membershipsOf(ledger);
  const directory = ledger.directory?.isClusterOf(ledger) === false ? undefined : ledger.directory;
  const readings = new PairMap<Partition, string | SeenClient, PartitionReading>(Number.POSITIVE_INFINITY);
  for (const reader of readers.all.values()) {
    const { partition, client, share, switches } = reader;
    const named = twins.get(partition) ?? partition;
    const shares = share ? readers.shared.of(partition).filter(({ clients }) => clients.has(client)) : [];
    const groups = share
      ? [...new Set([share.group, ...shares.map(({ group }) => group)])]
      : groupsReading(named, client, memberships.get(client), ledger);
    const lent = groups.length > 0 ? undefined : directory?.groupOf(client, named);
    for (const group of groups.length > 0 ? groups : [lent]) {
      const commit = group === undefined ? undefined : commits.all.get(named, group);
      const make = (): PartitionReading => ({
        partition,
        named,
        group,
        readers: [],
        commit,
        isMixed: false,
        isGuessed: false,
      });
      const reading = readings.at(commit ? named : partition, group ?? client, make);
      const assignments = memberships.get(client)?.get(group ?? "") ?? [];
      const rebalances = ledger.groups.all.get(group ?? "")?.rebalances.count ?? 0;
      const isAssigned = assignments.some(({ assigned }) => assigned?.get(named.topic)?.has(named.index));
      // Streams hides its assignment, and commits through its producer.
      const isCommitter =
        commit?.clients.has(client) || (!!commit?.clients.size && !assignments.some(({ assigned }) => assigned));
      const isLinked = group === undefined || !!share || isAssigned || isCommitter;
      // The same client ID can be in another group, whose topics the capture doesn't show.
      const hasRival =
        !share &&
        [...(memberships.get(client) ?? [])].some(
          ([other, own]) => other !== group && own.some(({ topics }) => !topics),
        );
      reading.readers.push(reader);
      const shared = shares.find((own) => own.group === group);
      if (shared) reading.shared = shared;
      if (lent !== undefined) reading.isLent = true;
      reading.isMixed ||= groups.length > 1 || switches > MAX_SWITCHES + rebalances;
      reading.isGuessed ||=
        reading.isMixed || switches > 0 || reader.isShared || hasRival || (!isLinked && reader.records > 0);
    }
  }
  for (const commit of commits.all.values()) {
    const { partition, group, latest } = commit;
    if (latest)
      readings.at(partition, group, () => ({
        partition,
        named: partition,
        group,
        readers: [],
        commit,
        isMixed: false,
        isGuessed: false,
      }));
  }
  for (const reading of readings.values()) reading.readers.sort((a, b) => b.pace.last - a.pace.last);
  return [...readings.values()];
}

/** The next offset that a reading needs, as far as its fetches show. */
export function positionOf({ readers }: PartitionReading): number | undefined {
  const started = readers.filter(({ runs }) => runs.length > 0);
  if (readers[0]?.share) return highest(started, ({ position }) => position!)?.position;
  return highest(started, ({ runs }) => runs.at(-1)!.last)?.position;
}

/** The groups of each client, with its assignments in each. */
function membershipsOf({ groups, assignments }: Parts): Map<SeenClient, Map<string, Assignment[]>> {
  const memberships = new Map<SeenClient, Map<string, Assignment[]>>();
  for (const { id, members } of groups.all.values())
    for (const { client } of members) memberships.set(client, (memberships.get(client) ?? new Map()).set(id, []));
  for (const [client, own] of memberships) if (own.size > MAX_GROUPS) memberships.delete(client);
  for (const assignment of assignments.all) memberships.get(assignment.client)?.get(assignment.group)?.push(assignment);
  return memberships;
}

function hasTopic(assignments: readonly Assignment[], topic: string): boolean {
  return assignments.some(({ topics, assigned }) => topics?.includes(topic) || assigned?.has(topic));
}

/** Returns the groups for which a client may read a partition. */
function groupsReading(
  partition: Partition,
  client: SeenClient,
  own: Map<string, Assignment[]> | undefined,
  { commits }: Parts,
): string[] {
  const { topic, hasName } = partition;
  const fitting = [...(own ?? [])].map(([group, assignments]) => {
    const isCertain = hasTopic(assignments, topic) || commits.all.get(partition, group)?.clients.has(client) === true;
    const isPossible = !hasName || assignments.length === 0 || assignments.some(({ topics }) => !topics);
    return { group, isCertain, isPossible };
  });
  const certain = fitting.filter(({ isCertain }) => isCertain);
  return (certain.length > 0 ? certain : fitting.filter(({ isPossible }) => isPossible)).map(({ group }) => group);
}
