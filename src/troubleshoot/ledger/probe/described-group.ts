import { BoundedMap, groupsByKey } from "../../../core/collections/index.ts";
import { Occurrences, type Sighting } from "../measures/occurrences.ts";
import { Series } from "../measures/series.ts";
import type { Partition } from "../partitions/partition.ts";
import type { DescribedMember, GroupDescription } from "./group-descriptions.ts";

/** How often the members with one client ID and host have come and gone between samples. */
export interface Turnover {
  member: DescribedMember;
  joins: number;
  leaves: number;
  /** Whether several members had this client ID and host at once. */
  isShared: boolean;
}

const MAX_CLIENTS = 200;
const SETTLED_STATES = ["Stable", "Empty"];

/** A group over the samples of a probe. */
export class DescribedGroup {
  readonly id: string;
  /** Whether the user asked for it. */
  isNamed = false;
  /** `classic`, `consumer`, `share` or `streams`. Undefined until a broker lists the group. */
  type: string | undefined;
  /** The node ID. Undefined until a broker lists or describes it, and after that broker has given it up. */
  coordinator: number | undefined;
  /** The latest description. */
  latest: (Sighting & Pick<GroupDescription, "groupState" | "groupEpoch" | "protocolType" | "members">) | undefined;
  /** The latest members that had partitions. During a rebalance, a classic group shows none. */
  lastOwners: readonly DescribedMember[] = [];
  readonly memberCounts: Series = new Series();
  /** The rebalances that began between two samples. More can hide between them. */
  readonly rebalances: Occurrences = new Occurrences();
  /** Set while each sample shows a rebalance. */
  rebalancingSince: Sighting | undefined;
  readonly turnover: BoundedMap<string, Turnover> = new BoundedMap(MAX_CLIENTS);
  /** The committed offsets. For a share group, its start offset plus the later records that it has finished. */
  readonly offsets: Map<Partition, Series> = new Map();
  /** For a share group, the latest start offsets. They can stay behind the acknowledgements. */
  readonly starts: Map<Partition, number> = new Map();
  /** For a share group, the responses that show no offset in a partition. Kafka stores one at the first acknowledgement. */
  readonly unread: Map<Partition, Series> = new Map();
  /** The responses with its offsets. */
  readonly samples: Series = new Series();
  /** The latest error about the group, until it is described again. */
  error: (Sighting & { code: number; nodeId: number | undefined }) | undefined;
  /** Why its offsets couldn't be read, until they can. */
  offsetsError: number | undefined;
  /** The bits of the operations that the user may do. */
  operations: number | undefined;

  constructor(id: string) {
    this.id = id;
  }

  get members(): readonly DescribedMember[] {
    return this.latest?.members ?? [];
  }

  /** Whether all samples show the same members, and all their partitions. */
  get isSettled(): boolean {
    const { type, members, rebalances, rebalancingSince } = this;
    return type !== "share" && rebalances.count === 0 && !rebalancingSince && members.every(({ assigned }) => assigned);
  }

  /** The topics that it has offsets for, subscribes to, or has partitions of. */
  get topics(): string[] {
    return [...new Set([...Array.from(this.offsets.keys(), ({ topic }) => topic), ...this.#memberTopics])];
  }

  /** Whether each member shows all that it reads. During a rebalance, those of a classic group show nothing. */
  get showsAllTopics(): boolean {
    return this.members.every(({ topics, assigned }) => assigned && (topics.length > 0 || !this.rebalancingSince));
  }

  /** The topics that it only keeps old offsets for, while its members read other topics. */
  get formerTopics(): Set<string> {
    const current = new Set(this.#memberTopics);
    if (this.members.length === 0 || current.size === 0 || !this.showsAllTopics) return new Set();
    for (const [{ topic }, { points, last }] of this.offsets)
      if (points.some(([, offset]) => offset !== last)) current.add(topic);
    return new Set(this.topics.filter((topic) => !current.has(topic)));
  }

  get #memberTopics(): string[] {
    const members = new Set([...this.members, ...this.lastOwners]);
    return [...members].flatMap(({ topics, assigned = [] }) => [...topics, ...assigned.map(({ topic }) => topic)]);
  }

  add({ groupState, groupEpoch, protocolType, members }: GroupDescription, sighting: Sighting): void {
    const before = this.latest;
    const isRebalancing = !SETTLED_STATES.includes(groupState);
    if (before) {
      const hasOtherMembers = this.#addTurnover(before.members, members);
      const wasRebalancing = this.rebalancingSince !== undefined;
      // In a classic group, members that are late are removed when the rebalance ends.
      const isNew = wasRebalancing
        ? isRebalancing && hasOtherMembers
        : isRebalancing || hasOtherMembers || groupEpoch !== before.groupEpoch;
      if (isNew) this.rebalances.addAt(sighting.time, sighting.exchange);
    }
    this.rebalancingSince = isRebalancing ? (this.rebalancingSince ?? sighting) : undefined;
    this.latest = { ...sighting, groupState, protocolType, members, ...(groupEpoch !== undefined && { groupEpoch }) };
    if (members.some(({ assigned }) => assigned?.length)) this.lastOwners = members;
    this.memberCounts.add(sighting.time, members.length, sighting.exchange);
    this.error = undefined;
  }

  /** Returns whether a member has come or gone. */
  #addTurnover(before: readonly DescribedMember[], now: readonly DescribedMember[]): boolean {
    const keyOf = ({ host, clientId }: DescribedMember): string => `${host} ${clientId}`;
    const turnoverOf = (member: DescribedMember): Turnover =>
      this.turnover.at(keyOf(member), () => ({ member, joins: 0, leaves: 0, isShared: false }));
    const joined = without(now, before);
    const left = without(before, now);
    for (const member of joined) turnoverOf(member).joins++;
    for (const member of left) turnoverOf(member).leaves++;
    for (const [key, same] of [...groupsByKey(before, keyOf), ...groupsByKey(now, keyOf)])
      if (same.length > 1 && this.turnover.has(key)) this.turnover.get(key)!.isShared = true;
    return joined.length + left.length > 0;
  }
}

function without(members: readonly DescribedMember[], others: readonly DescribedMember[]): DescribedMember[] {
  const ids = new Set(others.map(({ id }) => id));
  return members.filter(({ id }) => !ids.has(id));
}
