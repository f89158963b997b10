// Each group in scope gets an account. Facts must show that it was judged or left out, or else it's a gap.
import { named, quoted } from "../../../core/text/index.ts";
import type { DescribedGroup, Ledger } from "../../ledger/index.ts";
import { allLagsIn, isMissing, lagsOfGroup } from "../checks/cluster/common.ts";
import { MIN_STILL_SECONDS } from "../checks/cluster/standstills.ts";
import { judgeGroup } from "./outcomes.ts";
import { explainNoResponse, isDenial } from "./reasons.ts";

/**
 * What a diagnosis has made of a group.
 * - `judged`: the checks had its lag, or know that it doesn't exist.
 * - `elsewhere`: it doesn't read the topics in scope.
 * - `unmeasured`: its lag is unknown.
 * - `partial`: its lag is unknown in a partition that has records.
 * - `unwatched`: its lag is known, but not whether it keeps up.
 */
type Account =
  | { state: "judged" | "elsewhere"; reason?: undefined; isMajor?: undefined }
  | { state: "unmeasured" | "unwatched" | "partial"; reason: string; isMajor: boolean };

const REBALANCING = "a rebalance was in progress";
const NO_SHARE_OFFSET =
  "the share group has stored no offset yet. Kafka stores one at a partition's first acknowledgement. By default, a share group starts at the end and skips older records (share.auto.offset.reset)";
const NO_SHARE_RESPONSE = "no share coordinator returned an offset";

/** Accounts for the named groups, or else for each group that the cluster lists. */
export function accountForGroups(ledger: Ledger): (Account & { group: DescribedGroup })[] {
  const { groups, chosenGroups, watchedSeconds } = ledger.probe;
  const chosen = new Set(chosenGroups);
  const withLag = new Set(allLagsIn(ledger).map(({ group }) => group));
  const accountFor = (group: DescribedGroup): Account => {
    const { isNamed, error, offsetsError } = group;
    if (isMissing(group, ledger.probe)) return { state: "judged" };
    if (!chosen.has(group) && hasKnownTopics(group, ledger)) return { state: "elsewhere" };
    const { reason } = judgeGroup(group, ledger);
    if (reason) return { state: "unmeasured", reason, isMajor: isNamed || !isDenial(error?.code ?? offsetsError) };
    if (error || !withLag.has(group))
      return { state: "unmeasured", reason: explainMissingLag(group, chosen.has(group), ledger), isMajor: isNamed };
    return accountForShareOffsets(group, ledger) ?? accountForLag(group, watchedSeconds, ledger);
  };
  const inScope = groups.named.length > 0 ? groups.named : [...groups.all.values()];
  return inScope.map((group) => ({ group, ...accountFor(group) }));
}

/** Whether the members and the offsets show which of the topics in scope a group reads. */
function hasKnownTopics(group: DescribedGroup, { probe, cluster, partitions }: Ledger): boolean {
  const { latest, error, showsAllTopics, type, members, samples, unread } = group;
  if (!latest || error || !showsAllTopics) return false;
  if (type !== "share") return samples.last !== undefined;
  const isUnread = (topic: string): boolean =>
    cluster.topics.get(topic)!.leaders.every((_, index) => unread.has(partitions.find(topic, index)!));
  return members.length > 0 || (unread.size > 0 && probe.topics.every(isUnread));
}

/** Without a stored offset, a partition's records may wait for a share group, or be older than its start. */
function accountForShareOffsets(group: DescribedGroup, ledger: Ledger): Account | undefined {
  const { type, topics, formerTopics, offsets, unread, isNamed } = group;
  if (type !== "share") return undefined;
  const unknown = topics
    .filter((topic) => !formerTopics.has(topic) && ledger.probe.topics.includes(topic))
    .flatMap((topic) =>
      ledger.cluster.topics.get(topic)!.leaders.flatMap((_, i) => ledger.partitions.find(topic, i) ?? []),
    )
    .filter((partition) => !offsets.has(partition) && (partition.end.last ?? 0) > (partition.start ?? 0));
  if (unknown.length === 0) return undefined;
  const unanswered = unknown.filter((partition) => !unread.has(partition));
  const names = (unanswered.length > 0 ? unanswered : unknown).map(({ name }) => name);
  const reason = `in ${named("partition", names)}, ${unanswered.length > 0 ? NO_SHARE_RESPONSE : NO_SHARE_OFFSET}`;
  return { state: "partial", reason, isMajor: isNamed };
}

function accountForLag(group: DescribedGroup, watchedSeconds: number, ledger: Ledger): Account {
  const { isNamed, offsets, rebalancingSince, latest, memberCounts } = group;
  const lags = lagsOfGroup(group, ledger);
  // All its lags are in former topics, which have a gap of their own.
  if (lags.length === 0) return { state: "elsewhere" };
  if (!lags.some(({ hasCommit }) => hasCommit)) {
    const isEmpty = lags.every(({ last }) => last.end === 0);
    const verb = group.type === "share" ? "acknowledged" : "committed";
    const reason = `nothing has been ${verb}${isEmpty ? ", and the topics have never had a record. Check their names" : ""}`;
    return { state: "unmeasured", reason, isMajor: isNamed && offsets.size === 0 };
  }
  // A named group gets a finding for its rebalance.
  if (rebalancingSince && !isNamed) return { state: "unwatched", reason: REBALANCING, isMajor: false };
  const seconds = latest!.time - memberCounts.points[0]![0];
  if (seconds < MIN_STILL_SECONDS && watchedSeconds >= MIN_STILL_SECONDS)
    return { state: "unwatched", reason: "kwire only got samples late in the watch", isMajor: false };
  return { state: "judged" };
}

/** Says why a group has no lag, although its coordinator has responded. */
function explainMissingLag(group: DescribedGroup, isChosen: boolean, ledger: Ledger): string {
  const { error, latest, offsets, type, members, rebalancingSince, showsAllTopics } = group;
  if (error) return "the coordinator responds with GROUP_ID_NOT_FOUND, as it does after a group has expired";
  if (isChosen && offsets.size > 0) return "kwire has no end offset for any of its partitions";
  const protocol = latest?.protocolType || "consumer";
  if (protocol !== "consumer") return `the protocol is ${quoted(protocol)}, and kwire only judges consumers`;
  if (rebalancingSince) return REBALANCING;
  if (!showsAllTopics) return "kwire can't tell which partitions the members have";
  if (type !== "share") return "no committed offsets are visible to this user";
  if (!members.some(({ assigned }) => assigned?.length)) return "no member shows which topics the group reads";
  return explainNoResponse("ReadShareGroupStateSummary", undefined, ledger) ?? NO_SHARE_RESPONSE;
}
