import { counted, listed, named } from "../../core/text/index.ts";
import type { Blindspot } from "../../traffic/analysis/index.ts";
import { type Ledger, type SeenBrokers, seenBrokersOf } from "../ledger/index.ts";

/** How much of its clients' traffic a capture has. */
export interface Extent {
  brokers: SeenBrokers;
  lacksPackets: boolean;
  /** How many consumers fetch without a group. Their coordinator may be a broker that the capture lacks. */
  consumersWithoutGroup: number;
  /** How many groups commit, while their members fetch from brokers that the capture lacks. */
  groupsWithoutFetches: number;
  /** The groups that only the cluster has named. Their commits may go to a broker that the capture lacks. */
  groupsWithoutCommits: string[];
}

/** What the cluster could add to a capture, and how to reach it. */
export interface ClusterLead {
  /** A broker's address in the capture. */
  address: string;
  /** Whether its clients log in or use TLS. */
  isSecured: boolean;
  lacksTopicNames: boolean;
  lacksGroups: boolean;
  lacksBrokers: boolean;
  groupsWithoutCommits: string[];
}

/** Finds what a capture lacks. A consumer without a group counts only if the capture may lack a broker. */
export function extentOf(ledger: Ledger, notRead: readonly Blindspot[]): Extent {
  const brokers = seenBrokersOf(ledger);
  const lacksPackets = notRead.some(({ kind }) => kind === "lost-packets");
  if (!brokers.mayLackAny)
    return { brokers, lacksPackets, consumersWithoutGroup: 0, groupsWithoutFetches: 0, groupsWithoutCommits: [] };
  const { readings, calls, groups } = ledger;
  const loners = readings.flatMap(({ group, readers }) => (group === undefined ? readers : []));
  const lent = new Set(readings.flatMap(({ group, isLent }) => (isLent ? group! : [])));
  const fetchers = new Set([...calls.all.values()].flatMap(({ api, client }) => (api === "Fetch" ? client : [])));
  const committing = new Set(readings.flatMap(({ group, commit }) => (commit?.clients.size ? group : [])));
  const isAway = (id: string | undefined): boolean => {
    const members = groups.all.get(id ?? "")?.members ?? [];
    return members.some(({ generations }) => generations.last) && !members.some(({ client }) => fetchers.has(client));
  };
  return {
    brokers,
    lacksPackets,
    consumersWithoutGroup: new Set(loners.flatMap(({ client }) => (client.group === undefined ? client : []))).size,
    groupsWithoutFetches: [...committing].filter(isAway).length,
    groupsWithoutCommits: [...lent].filter((group) => !committing.has(group)).sort(),
  };
}

/** Returns `1 of 3 brokers`, or undefined if the capture has all brokers that its clients need. */
export function brokersText({ brokers: { seen, unseen, lacking, isLone } }: Extent): string | undefined {
  if (isLone) return "1 broker";
  return lacking.length > 0 ? `${seen.length} of ${seen.length + unseen.length} brokers` : undefined;
}

/** Returns `. Not seen: some packets and the fetches of 1 group`, or nothing. */
export function notSeenText(extent: Extent): string {
  const { lacksPackets, consumersWithoutGroup, groupsWithoutFetches, groupsWithoutCommits } = extent;
  const parts = [
    lacksPackets && "some packets",
    groupsWithoutFetches > 0 && `the fetches of ${counted(groupsWithoutFetches, "group")}`,
    groupsWithoutCommits.length > 0 && `the commits of ${named("group", groupsWithoutCommits)}`,
    consumersWithoutGroup === 1 && "the group of 1 consumer, if it has one",
    consumersWithoutGroup > 1 && `the groups of ${counted(consumersWithoutGroup, "consumer")}, if they have any`,
  ].filter((part) => part !== false);
  return parts.length > 0 ? `. Not seen: ${listed(parts)}` : "";
}

/** Returns undefined if the cluster has nothing to add. */
export function clusterLeadOf(ledger: Ledger, extent: Extent): ClusterLead | undefined {
  const { brokers, clients, readers, producers } = ledger;
  if (!brokers.hasPackets) return undefined;
  const users = [...readers.all.values(), ...producers.writes.all.values()];
  const lacks = {
    lacksTopicNames: users.some(({ partition }) => !partition.hasName),
    lacksGroups: extent.consumersWithoutGroup > 0,
    lacksBrokers: extent.brokers.lacking.length > 0 || extent.groupsWithoutFetches > 0,
  };
  // Followers use another listener, so an application's client comes first.
  const candidates = [...users.map(({ client }) => client), ...clients.all.values()];
  const address = candidates.find(({ broker }) => broker !== undefined)?.broker;
  const { groupsWithoutCommits } = extent;
  if (address === undefined || !(Object.values(lacks).includes(true) || groupsWithoutCommits.length > 0))
    return undefined;
  const isSecured = candidates.some(({ broker, isSecured }) => isSecured && broker === address);
  return { address, isSecured, groupsWithoutCommits, ...lacks };
}
