import { groupsOf, sumOf } from "../../../core/collections/index.ts";
import { delay, grouped, rate } from "../../../core/text/index.ts";
import { type CommandFilter, placeMatcher } from "../../../traffic/analysis/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import { type Amount, delayOf, type PartitionFlow, type ReaderFlow } from "./flows.ts";

/** Numbers that are null if they are unknown. For those that the capture shows in part, `seen` has what it shows. */
type Counts<Key extends string> = Record<Key, number | null> & { seen?: Partial<Record<Key, number>> };

/** The records of a topic, and how one group or one client without a group reads them. */
export type TopicFlow = Counts<"written" | "lost" | "read" | "lag"> & {
  topic: string;
  group: string | null;
  /** Of a reader without a group. */
  clientId: string | null;
  /** The median time from the Produce request to the Fetch response, estimated from a sample. */
  delayMs: number | null;
  /** Only for a cluster: how fast the end and the group's offsets rose while kwire watched. */
  perSecond?: { written: number | null; read: number | null };
  /** Only for a cluster: what the lag did in that time. */
  trend?: "rising" | "steady" | "falling" | null;
};

/** A partition in the JSON of `kwire capture --summary`. */
export type PartitionFigures = Counts<"confirmed" | "unconfirmed" | "lost" | "end"> & {
  topic: string;
  partition: number;
  bytes: number;
  readers: (Counts<"fetched" | "committed" | "lag"> & Pick<TopicFlow, "group" | "clientId" | "delayMs">)[];
  followers: PartitionFlow["followers"];
};

/** Explains the question mark in a table, if it has one. */
export function legendOf(flows: readonly TopicFlow[]): string | undefined {
  const cells = flowRowsOf(flows).flatMap(({ Topic, group, ...counts }) => Object.values(counts));
  if (!cells.some((cell) => cell.includes("?"))) return undefined;
  return isOfCluster(flows)
    ? "? means that a partition is missing: it has no commit, or kwire got no offset."
    : "? means that the capture, or your filter, leaves out a part of this number.";
}

/** Keeps the topics and readers that the filters for topics, partitions, groups and client IDs name. */
export function selectFlows(flows: readonly PartitionFlow[], filter: CommandFilter): PartitionFlow[] {
  const { topic, group, clientId } = filter;
  const { hasPartition } = placeMatcher(filter);
  const hasClient = (clients: readonly SeenClient[]): boolean =>
    !clientId || clients.some(({ name }) => clientId.includes(name));
  const chosen = flows.map((flow) => {
    const inGroup = flow.readers.filter(
      (reader) => !group || (reader.group !== undefined && group.includes(reader.group)),
    );
    return {
      ...flow,
      readers: hasClient(flow.writers) ? inGroup : inGroup.filter(({ clients }) => hasClient(clients)),
    };
  });
  // A topic keeps all its partitions. Those that nobody reads may be what you are looking for.
  const topics = new Set(
    chosen.flatMap((flow) => (flow.readers.length > 0 || (!group && hasClient(flow.writers)) ? flow.topic : [])),
  );
  return chosen.filter(
    (flow) => topics.has(flow.topic) && (!topic || topic.includes(flow.topic)) && hasPartition(flow.partition),
  );
}

/** Writes a partition as plain data. */
export function partitionFiguresOf(flow: PartitionFlow): PartitionFigures {
  const { topic, partition, confirmed, unconfirmed, lost, end, bytes, followers } = flow;
  const readers = flow.readers.map((reader) => {
    const { fetched, committed, lag, share } = reader;
    return {
      ...namesOf(reader),
      ...countsOf({ fetched, committed, lag, ...share }),
      delayMs: delayOf([reader]) ?? null,
    };
  });
  return { topic, partition, ...countsOf({ confirmed, unconfirmed, lost, end }), bytes, readers, followers };
}

/** Adds up the partitions of each topic. A topic has a row for each reader, or one row without a reader. */
export function topicFlowsOf(flows: readonly PartitionFlow[]): TopicFlow[] {
  return groupsOf(flows, ({ topic }) => topic)
    .filter((own) => own.some(isInUse))
    .flatMap((own) => {
      const [{ topic }] = own;
      const elsewhere = own[0].hasUnseenPeers ? [undefined] : [];
      const written = totalOf([...own.flatMap(({ confirmed, unconfirmed }) => [confirmed, unconfirmed]), ...elsewhere]);
      const lost = totalOf([...own.map((flow) => flow.lost), ...elsewhere]);
      const readers = groupsOf(
        own.flatMap((flow) => flow.readers),
        (reader) => JSON.stringify(namesOf(reader)),
      );
      if (readers.length === 0)
        return {
          topic,
          group: null,
          clientId: null,
          ...countsOf({ written, lost, read: undefined, lag: undefined }),
          delayMs: null,
        };
      return readers.map((same) => {
        // A group has all partitions of its topics. If the capture shows nothing for one with records, the sums lack it.
        const isSilent = ({ bytes, readers }: PartitionFlow): boolean =>
          bytes > 0 && !readers.some(({ group }) => group === same[0].group);
        const unseen = same[0].group !== undefined && own.some(isSilent) ? [undefined] : elsewhere;
        const read = totalOf([...same.map(({ fetched }) => fetched), ...unseen]);
        const lag = totalOf([...same.map((reader) => reader.lag), ...unseen]);
        return {
          topic,
          ...namesOf(same[0]),
          ...countsOf({ written, lost, read, lag }),
          delayMs: delayOf(same) ?? null,
        };
      });
    });
}

/** Writes the cells of the table of flows, by the titles of their columns. A topic is only named in its first row. */
export function flowRowsOf(flows: readonly TopicFlow[]): Record<string, string>[] {
  if (isOfCluster(flows)) return flows.map((flow, i) => lagRowOf(flow, flows[i - 1]?.topic !== flow.topic));
  const hasLosses = flows.some(({ lost, seen }) => lost ?? seen?.lost);
  return flows.map((flow, i) => {
    const isFirst = flows[i - 1]?.topic !== flow.topic;
    return {
      Topic: isFirst ? flow.topic : "",
      written: isFirst ? countText(flow, "written") : "",
      ...(hasLosses && { lost: isFirst ? countText(flow, "lost") : "" }),
      group: readerText(flow),
      read: countText(flow, "read"),
      lag: countText(flow, "lag"),
      delay: flowDelayText(flow),
    };
  });
}

/** Writes a number for a table, with a question mark if it is partial, and a dash if it is unknown. */
export function countText<Key extends string>(counts: Counts<Key>, key: Key): string {
  const exact: number | null = counts[key];
  const seen = counts.seen?.[key];
  if (exact !== null) return grouped(exact);
  // A partial count of 0 says nothing about the total.
  return seen ? `${grouped(seen)}?` : "-";
}

/** Writes the time from a producer to a reader, or a dash if it is unknown. */
export function flowDelayText({ delayMs }: Pick<TopicFlow, "delayMs">): string {
  if (delayMs === null) return "-";
  return delay(delayMs);
}

/** Names a reader for a table: a group by its ID, and a client without one in parentheses. */
export function readerText({ group, clientId }: Pick<TopicFlow, "group" | "clientId">): string {
  return group ?? (clientId === null ? "-" : `(client ${clientId})`);
}

function isOfCluster(flows: readonly TopicFlow[]): boolean {
  return flows[0]?.perSecond !== undefined;
}

function lagRowOf(flow: TopicFlow, isFirst: boolean): Record<string, string> {
  const rateText = (value: number | null): string => (value === null ? "-" : value === 0 ? "0" : rate(value));
  const { perSecond, trend } = flow;
  return {
    Topic: isFirst ? flow.topic : "",
    "in/s": isFirst ? rateText(perSecond!.written) : "",
    group: readerText(flow),
    "out/s": rateText(perSecond!.read),
    lag: countText(flow, "lag") + (trend === "rising" || trend === "falling" ? ` and ${trend}` : ""),
  };
}

/** A monitor asks for the offsets of idle topics too. */
function isInUse({ writers, readers }: PartitionFlow): boolean {
  return writers.length > 0 || readers.some(({ fetched, lag }) => fetched || lag?.value);
}

function namesOf({ group, clients }: ReaderFlow): Pick<TopicFlow, "group" | "clientId"> {
  return { group: group ?? null, clientId: group === undefined ? clients[0]!.name : null };
}

function totalOf(amounts: readonly Amount[]): Amount {
  const known = amounts.filter((amount) => amount !== undefined);
  const value = sumOf(known, (amount) => amount.value);
  const isPartial = known.length < amounts.length;
  if (known.length === 0 || (isPartial && value === 0)) return undefined;
  return { value, isExact: !isPartial && known.every(({ isExact }) => isExact) };
}

function countsOf<Key extends string>(amounts: { [Name in Key]?: Amount }): Counts<Key> {
  const entries = Object.entries<Amount>(amounts as Record<string, Amount>);
  const exact = entries.map(([key, amount]) => [key, amount?.isExact ? amount.value : null]);
  const seen = entries.flatMap(([key, amount]) => (amount?.isExact === false ? [[key, amount.value]] : []));
  return Object.fromEntries(seen.length > 0 ? [...exact, ["seen", Object.fromEntries(seen)]] : exact);
}
