import { groupsByKey } from "../../../core/collections/index.ts";
import { mayBe } from "../../../traffic/analysis/index.ts";
import { cached } from "../cached.ts";
import type { Call } from "../connections/calls.ts";
import type { Ledger } from "../ledger.ts";

/** The brokers whose clients a capture shows. All numbers are node IDs, in rising order. */
export interface SeenBrokers {
  seen: number[];
  /** The brokers that respond to no client. Empty behind NAT or a proxy, where an address doesn't tell which broker it is. */
  silent: number[];
  /** Those of them that may have clients outside the capture. */
  unseen: number[];
  /** Those of them that lead a partition of a topic in use, or coordinate a group. */
  lacking: number[];
  /** Whether Metadata proves that the capture has every broker. */
  hasAll: boolean;
  /** Whether the capture has one broker, and no Metadata that says how many there are. */
  isLone: boolean;
  /** Whether the clients may also talk to brokers that the capture lacks. */
  mayLackAny: boolean;
}

/**
 * The client IDs with which a broker calls other brokers. Each has the caller's node ID.
 * @source Kafka 3.8.0: `ReplicaFetcherManager`, `TransactionMarkerChannelManager`, `NetworkUtils.buildNetworkClient`
 */
const BROKER_CLIENT = /^(?:broker-(\d+)-(?:fetcher-\d+|txn-marker-sender)|AddPartitionsManager-client-(\d+))$/;

/** Compares the addresses in a capture with the brokers in its Metadata. */
export const seenBrokersOf: (ledger: Ledger) => SeenBrokers = cached(findSeenBrokers);

function findSeenBrokers(ledger: Ledger): SeenBrokers {
  const { cluster, brokers, calls, partitions } = ledger;
  const heard = [...calls.all.values()].filter(({ lastHeard }) => lastHeard > 0);
  const captured = capturedAddressesOf(heard);
  const nodes = [...cluster.nodes.keys()].sort((a, b) => a - b);
  const leaders = leadersByAddress(ledger);
  // Brokers with host names often share a port. Then only the partitions that an address serves tell which one it is.
  const canBe = (id: number, address: string): boolean =>
    mayBe(cluster.nodes.get(id)!, address) && (leaders.get(address)?.size !== 1 || isBestFit(id, address));
  const isBestFit = (id: number, address: string): boolean => {
    const [leader] = leaders.get(address)!;
    return id === leader || !mayBe(cluster.nodes.get(leader!) ?? "", address);
  };
  // The capture also covers a broker that refuses its clients.
  const refusing = [...brokers.all.values()].filter(({ refusals }) => refusals.count > 0).map(({ address }) => address);
  const seen = nodes.filter((id) => [...captured, ...refusing].some((address) => canBe(id, address)));
  const unmatched = nodes.filter((id) => !captured.some((address) => canBe(id, address)));
  const silent = unmatched.length < nodes.length ? unmatched : [];
  const hasAll = nodes.length === 1 || (nodes.length > 0 && unmatched.length === 0);
  // The tap has no packets, and sees all that its clients send.
  if (!brokers.hasPackets) return { seen, silent, unseen: [], lacking: [], hasAll, isLone: false, mayLackAny: false };
  const unseen = silent.filter((id) => !seen.includes(id));
  const asked = heard.flatMap(({ api, topic }) => (api === "Metadata" && topic) || []);
  const topics = [...new Set([...partitions.all.map(({ topic }) => topic), ...asked])];
  const needed = new Set([...leadersOf(ledger, topics), ...cluster.coordinators]);
  // One application may need only one broker. If many hosts use only one, the capture is from that broker.
  const isOnBroker = captured.length === 1 && new Set(heard.map(({ client }) => client.host)).size > 1;
  const lacking = unseen.filter((id) => isOnBroker || needed.has(id));
  const isLone = nodes.length === 0 && captured.length === 1;
  return {
    seen,
    silent,
    unseen,
    lacking,
    hasAll,
    isLone,
    mayLackAny: lacking.length > 0 || isLone,
  };
}

/** Returns the brokers that lead partitions of some topics, or have led them during the capture. */
export function leadersOf(
  { cluster }: Ledger,
  topics: readonly string[],
  hasPartition: (index: number) => boolean = () => true,
): Set<number> {
  const ids = new Set<number>();
  for (const topic of topics) {
    const { leaders = [], formerLeaders } = cluster.topics.get(topic) ?? {};
    for (const [index, leader] of leaders.entries())
      if (hasPartition(index)) for (const id of [leader, ...(formerLeaders?.get(index) ?? [])]) ids.add(id);
  }
  return ids;
}

/** A capture on a broker also has that broker's own calls to the others, but none of their clients. */
function capturedAddressesOf(heard: readonly Call[]): string[] {
  return [...groupsByKey(heard, ({ broker }) => broker)].flatMap(([address, own]) => {
    const callers = new Set(own.map(({ client }) => BROKER_CLIENT.exec(client.name)?.slice(1).join("")));
    return callers.size > 1 || callers.has(undefined) ? address : [];
  });
}

/** Returns the leaders of the partitions that each address has served. A proxy serves those of several brokers. */
function leadersByAddress({ partitions, cluster }: Ledger): Map<string, Set<number>> {
  const leaders = new Map<string, Set<number>>();
  for (const { topic, index, watermark, stored } of partitions.all) {
    const listed = cluster.topics.get(topic);
    const leader = listed?.leaders[index] ?? -1;
    const address = stored.last?.broker ?? watermark?.broker;
    if (address === undefined || leader < 0) continue;
    const own = leaders.get(address) ?? new Set<number>();
    for (const id of [leader, ...(listed?.formerLeaders?.get(index) ?? [])]) own.add(id);
    leaders.set(address, own);
  }
  return leaders;
}
