import { groupsByKey, groupsOf, type Some, sumOf } from "../../../core/collections/index.ts";
import { Partition } from "../partitions/partition.ts";
import type { Partitions } from "../partitions/partitions.ts";
import type { Readers } from "../reads/fetches.ts";
import type { PartitionReader } from "../reads/partition-reader.ts";
import type { Commits, GroupOffset } from "./commits.ts";

/** What one client fetches from a topic ID, next to what it commits for a name: an entry for each partition that both have. */
interface Pair {
  id: string;
  name: string;
  places: { reader: PartitionReader; commit: GroupOffset }[];
}

/** A client with more topics than this keeps their IDs. */
const MAX_TOPICS = 50;

/** A consumer fetches at most this many records ahead. It's twice the default of `queued.min.messages` in librdkafka. */
const MAX_AHEAD = 200_000;

/** The tests for a pair, the strictest first. */
const TESTS: readonly ((pair: Pair) => boolean)[] = [followsFetches, isAmongFetched, trailsFetches];

/**
 * Gives a name to topics that the capture only has as an ID, as happens after a late start: Fetch has the ID, and
 * OffsetCommit the name. They are joined if only this ID fits the partitions and offsets of this name, and the other way round.
 * @returns the partition with the name, for each one with the ID
 */
export function twinsOf(partitions: Partitions, readers: Readers, commits: Commits): Map<Partition, Partition> {
  const twins = new Map<Partition, Partition>();
  if (partitions.all.every(({ hasName }) => hasName)) return twins;
  const commitsByClient = groupsByKey(
    [...commits.all.values()].flatMap((commit) => Array.from(commit.clients, (client) => ({ client, commit }))),
    ({ client }) => client,
  );
  const joined = groupsOf(readers.all.values(), ({ client }) => client).flatMap((own) =>
    onlyFitting(pairsOf(own, commitsByClient.get(own[0].client)?.map(({ commit }) => commit) ?? [])),
  );
  // Clients that disagree prove nothing.
  const names = new Map(unrivalled(joined).map(({ id, name }) => [id, name]));
  for (const partition of partitions.all) {
    const name = partition.hasName ? undefined : names.get(partition.topic);
    if (name)
      twins.set(partition, partitions.find(name, partition.index) ?? new Partition(name, true, partition.index));
  }
  return twins;
}

/** Lists the IDs and names of one client that nothing rules out. */
function pairsOf(readers: Some<PartitionReader>, commits: readonly GroupOffset[]): Pair[] {
  const fetched = groupsByKey(readers, ({ partition }) => partition.topic);
  const committed = groupsByKey(commits, ({ partition }) => partition.topic);
  const ids = [...fetched].filter(([id, [{ partition }]]) => !partition.hasName && !committed.has(id));
  // A name whose own ID is known doesn't belong to another one.
  const names = [...committed].filter(([name, [{ partition }]]) => !fetched.has(name) && partition.topicId === "");
  if (Math.max(ids.length, names.length) > MAX_TOPICS) return [];
  return names.flatMap(([name, own]) => {
    const byIndex = new Map(own.map((commit) => [commit.partition.index, commit]));
    return ids.flatMap(([id, ofId]) => {
      const places = ofId.flatMap((reader) => {
        const commit = byIndex.get(reader.partition.index);
        return commit ? { reader, commit } : [];
      });
      return places.length > 0 && places.every(isInLog) ? { id, name, places } : [];
    });
  });
}

function onlyFitting(pairs: readonly Pair[]): Pair[] {
  const joined: Pair[] = [];
  for (const test of TESTS) {
    const open = pairs.filter((pair) => !joined.some(({ id, name }) => id === pair.id || name === pair.name));
    for (const pair of unrivalled(open.filter(test))) joined.push(pair);
  }
  return joined;
}

/** Keeps the pairs whose ID has no other name, and whose name has no other ID. */
function unrivalled(pairs: readonly Pair[]): Pair[] {
  const [byId, byName] = [groupsByKey(pairs, ({ id }) => id), groupsByKey(pairs, ({ name }) => name)];
  return groupsOf(pairs, ({ id }) => id).flatMap(([pair]) =>
    byId.get(pair.id)!.every(({ name }) => name === pair.name) &&
    byName.get(pair.name)!.every(({ id }) => id === pair.id)
      ? pair
      : [],
  );
}

/** Whether the last commit can be an offset of that log. An end that was seen before the commit may have risen since. */
function isInLog({ reader: { partition }, commit: { latest } }: Pair["places"][number]): boolean {
  const { watermark } = partition;
  return !latest || !watermark || watermark.time < latest.time || latest.offset <= watermark.offset;
}

/** Whether most commits were at the end of what had just been fetched. */
function followsFetches({ places }: Pair): boolean {
  const comparisons = places.flatMap(({ reader, commit }) => commit.comparisons.get(reader.partition) ?? []);
  const hits = sumOf(comparisons, ({ complete, shortByOne }) => complete + shortByOne);
  return 2 * hits > sumOf(comparisons, ({ count }) => count);
}

/** Whether the last commit of each partition is among the offsets that were fetched from it. */
function isAmongFetched({ places }: Pair): boolean {
  return places.every(
    ({ reader: { runs }, commit: { latest } }) =>
      latest && runs.some(({ start, end }) => start <= latest.offset && latest.offset <= end),
  );
}

/** Whether the topic gets records, and the commits can be those of a consumer that has fetched ahead. */
function trailsFetches({ places }: Pair): boolean {
  const isNear = ({ reader, commit: { latest } }: Pair["places"][number]): boolean =>
    (reader.position ?? 0) - (latest?.offset ?? 0) <= MAX_AHEAD;
  // An idle topic fits any name.
  const isInUse = ({ reader: { records, partition } }: Pair["places"][number]): boolean =>
    records > 0 || partition.end.last !== partition.end.points[0]?.[1];
  return places.some(isInUse) && places.every(isNear);
}
