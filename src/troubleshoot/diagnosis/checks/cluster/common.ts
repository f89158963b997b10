// What the checks of a cluster share: the lags of its groups, and the words and pictures for them.

import { closestNames } from "../../../../core/catalog/index.ts";
import { errorCodes } from "../../../../core/messages/index.ts";
import { capital, listed, named } from "../../../../core/text/index.ts";
import { addressOf } from "../../../../traffic/analysis/index.ts";
import { type CommandTarget, frameworkIn, type LibraryUser, libraryNamed } from "../../../advice/index.ts";
import {
  cached,
  type DescribedGroup,
  type DescribedMember,
  type Ledger,
  type MemberLag,
  memberLagsOf,
  type PartitionLag,
  type Point,
} from "../../../ledger/index.ts";
import { lookup } from "../../lookups.ts";
import { type Picture, partitionPicture } from "../../picture.ts";

/** The lags of the chosen groups, also in the topics that they no longer read. */
export const allLagsIn: (ledger: Ledger) => readonly MemberLag[] = cached(memberLagsOf);

/** The lags of all members of the chosen groups, in the topics that the groups still read. */
export const memberLagsIn: (ledger: Ledger) => readonly MemberLag[] = cached((ledger) =>
  allLagsIn(ledger).filter(({ isFormer }) => !isFormer),
);

/** The lags of a group's members. */
export const memberLagsOfGroup: (group: DescribedGroup, ledger: Ledger) => readonly MemberLag[] = lookup(
  memberLagsIn,
  ({ group }) => group,
);

/** The lags of all partitions that a group still reads. */
export function lagsOfGroup(group: DescribedGroup, ledger: Ledger): PartitionLag[] {
  return memberLagsOfGroup(group, ledger).flatMap(({ lags }) => lags);
}

/** Where Kafka's tools reach the cluster. */
export function toolTarget({ probe }: Ledger): CommandTarget {
  const [first] = [...probe.brokers.advertised].sort(([a], [b]) => a - b);
  return { broker: first && addressOf(first[1]), isSecured: probe.isSecured };
}

/** Group `billing`, at the start of a sentence. */
export function theGroup({ id }: DescribedGroup): string {
  return capital(named("group", id));
}

/** Client `billing-2` (10.0.3.7), in the middle of a sentence. */
export function theMember({ clientId, host }: DescribedMember): string {
  return clientId ? `${named("client", clientId)} (${host})` : `the client at ${host}`;
}

/** `broker 2`, or `brokers 2 and 3`. */
export function theBrokers(nodeIds: readonly number[]): string {
  const ids = [...new Set(nodeIds)].sort((a, b) => a - b);
  return `${ids.length === 1 ? "broker" : "brokers"} ${listed(ids)}`;
}

/** Partition `orders-1`, or partitions `a` and `b`, in the middle of a sentence. */
export function thePartitions(lags: readonly PartitionLag[]): string {
  return named(
    "partition",
    lags.map(({ partition }) => partition.name),
  );
}

/** What a member's client ID shows of its library. */
export function libraryOf(member: DescribedMember | undefined): LibraryUser | undefined {
  return member && { library: libraryNamed(null, member.clientId), ...frameworkIn(member.clientId) };
}

/** The end of a partition, and a group's offset in it. */
export function lagPicture({ partition, samples, hasCommit }: PartitionLag): Picture {
  const commits = samples.map(({ time, offset, exchange }): Point => [time, offset, exchange]);
  return partitionPicture(partition, [
    { label: "End", points: partition.end.points, fields: ["offset"], role: "end" },
    { label: "Last stable", points: partition.stable?.points ?? [], fields: ["offset"] },
    { label: "Committed", points: hasCommit ? commits : [], fields: ["committedOffset"], role: "commit" },
  ]);
}

/** How many members a group has had. */
export function memberPicture(group: DescribedGroup): Picture {
  const line = { label: "Members", points: group.memberCounts.points, fields: ["groupState"] };
  return { title: `Members of ${group.id}`, unit: "member", lines: [line] };
}

/** DescribeGroups only finds classic groups. So the same broker must not list the group either. */
export function isMissing({ type, error }: DescribedGroup, { groups }: Ledger["probe"]): boolean {
  const isListed = type !== undefined;
  return !isListed && error?.code === errorCodes.GROUP_ID_NOT_FOUND && groups.listings.get(error.nodeId ?? -1) === 0;
}

/** Returns the ID of a listed group that a name may have meant. */
export function similarGroup({ id }: DescribedGroup, { groups }: Ledger["probe"]): string | undefined {
  const listed = [...groups.all.values()].filter(({ type }) => type).map((group) => group.id);
  return closestNames(id, listed)[0];
}
