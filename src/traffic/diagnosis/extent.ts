import { counted, listed } from "../../core/text/index.ts";
import type { Blindspot } from "../analysis/index.ts";
import { type Ledger, type SeenBrokers, seenBrokersOf } from "../ledger/index.ts";

/** How much of its clients' traffic a capture has. */
export interface Extent {
  brokers: SeenBrokers;
  lacksPackets: boolean;
  /** How many consumers fetch without a group. Their coordinator may be a broker that the capture lacks. */
  consumersWithoutGroup: number;
  /** How many groups commit, while their members fetch from brokers that the capture lacks. */
  groupsWithoutFetches: number;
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
}

/** Finds what a capture lacks. A consumer without a group counts only if the capture may lack a broker. */
export function extentOf(ledger: Ledger, notRead: readonly Blindspot[]): Extent {
  const brokers = seenBrokersOf(ledger);
  // Bytes that are there but unreadable have the same kind. Only missing ones come with advice, which isn't a fault.
  const lacksPackets = notRead.some(({ kind, isFault }) => kind === "lost-bytes" && !isFault);
  if (!brokers.mayLackAny) return { brokers, lacksPackets, consumersWithoutGroup: 0, groupsWithoutFetches: 0 };
  const { readings, calls, groups } = ledger;
  const loners = readings.flatMap(({ group, readers, isLent }) => (group === undefined || isLent ? readers : []));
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
  };
}

/** Returns ` on 1 of 3 brokers,`, or nothing if the capture has all brokers that its clients need. */
export function brokersText({ brokers: { seen, unseen, lacking, isLone } }: Extent): string {
  if (isLone) return " on 1 broker,";
  return lacking.length > 0 ? ` on ${seen.length} of ${seen.length + unseen.length} brokers,` : "";
}

/** Returns `. Not seen: some packets and the fetches of 1 group`, or nothing. */
export function notSeenText({ lacksPackets, consumersWithoutGroup, groupsWithoutFetches }: Extent): string {
  const parts = [
    lacksPackets && "some packets",
    consumersWithoutGroup > 0 && `a group for ${counted(consumersWithoutGroup, "consumer")}`,
    groupsWithoutFetches > 0 && `the fetches of ${counted(groupsWithoutFetches, "group")}`,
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
  if (address === undefined || !Object.values(lacks).includes(true)) return undefined;
  return { address, isSecured: candidates.some(({ broker, isSecured }) => isSecured && broker === address), ...lacks };
}
