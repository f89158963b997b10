import { groupsByKey } from "../../../core/collections/index.ts";
import { TopicNames } from "../../../traffic/dissect/index.ts";
import type { Brokers } from "../connections/brokers.ts";
import type { SeenClient } from "../connections/clients.ts";
import type { Partition } from "../partitions/partition.ts";
import type { Partitions } from "../partitions/partitions.ts";
import type { DescribedMember } from "./group-descriptions.ts";
import type { ProbeFacts } from "./probe-facts.ts";

/** The names of a capture's topic IDs, and else those that a cluster has. A topic ID is random, so no other cluster has it. */
export class LentNames extends TopicNames {
  readonly #lent: ReadonlyMap<string, string>;

  constructor(lent: ReadonlyMap<string, string>) {
    super();
    this.#lent = lent;
  }

  override find(id: string): string | undefined {
    return super.find(id) ?? this.#lent.get(id);
  }

  /** Whether the cluster has a topic with this ID. */
  isInCluster(id: string): boolean {
    return this.#lent.has(id);
  }

  /** Whether only the cluster has named this ID. */
  isLent(id: string): boolean {
    return this.#lent.has(id) && super.find(id) === undefined;
  }
}

/** What a cluster has said about its topic IDs and the members of its groups, for the diagnosis of a capture. */
export class ClusterDirectory {
  readonly clusterId: string | undefined;
  /** Read the capture with these. */
  readonly names: LentNames;
  /** The node IDs of the brokers that haven't listed and described their groups. */
  readonly unasked: number[];
  readonly #members: Map<string, { group: string; member: DescribedMember }[]>;

  constructor({ brokers, groups, topicIds }: ProbeFacts) {
    this.clusterId = brokers.clusterId;
    this.names = new LentNames(new Map(Array.from(topicIds, ([name, id]) => [id, name])));
    this.unasked = [...brokers.advertised.keys()].filter(
      (id) =>
        groups.listings.get(id) !== 0 ||
        !brokers.isWorking(id) ||
        brokers.unanswered.some(({ nodeId }) => nodeId === id),
    );
    const members = [...groups.all.values()].flatMap(({ id, members }) =>
      members.map((member) => ({ group: id, member })),
    );
    this.#members = groupsByKey(members, ({ member }) => keyOf(member.host, member.clientId));
  }

  /** Whether a capture is from this cluster. Undefined if it has neither a cluster ID nor one of the topic IDs. */
  isClusterOf(capture: { brokers: Brokers; partitions: Partitions }): boolean | undefined {
    const ids = clusterIdsIn(capture);
    // The ledger keeps only the start of a long ID.
    if (ids.length > 0 && this.clusterId !== undefined) return ids.includes(this.clusterId.slice(0, 40));
    return capture.partitions.all.some(({ topicId }) => this.names.isInCluster(topicId)) || undefined;
  }

  /** Returns the only group that has a member with a client's ID and host, unless that member reads other topics. */
  groupOf({ host, name }: SeenClient, { topic }: Partition): string | undefined {
    // A broker that wasn't asked may have another such group.
    const fitting = this.unasked.length > 0 ? [] : (this.#members.get(keyOf(host, name)) ?? []);
    if (new Set(fitting.map(({ group }) => group)).size !== 1) return undefined;
    const reads = ({ topics, assigned = [] }: DescribedMember): boolean =>
      topics.includes(topic) || assigned.some((own) => own.topic === topic);
    return fitting.find(({ member }) => reads(member))?.group;
  }
}

/** Returns the cluster IDs in a capture's Metadata. */
export function clusterIdsIn({ brokers }: { brokers: Brokers }): string[] {
  return [...new Set([...brokers.all.values()].flatMap(({ metadata }) => metadata?.clusterId ?? []))];
}

/** Java writes all groups of an IPv6 address, and a capture has its short form. */
function keyOf(host: string, clientId: string): string {
  const url = `http://[${host.split("%")[0]}]`;
  return `${URL.canParse(url) ? new URL(url).hostname : host} ${clientId}`;
}
