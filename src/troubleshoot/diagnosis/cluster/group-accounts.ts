// Each group in scope gets an account. Facts must show that it was judged or left out, or else it's a gap.
import { quoted } from "../../../core/text/index.ts";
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
 * - `unwatched`: its lag is known, but not whether it keeps up.
 */
type Account =
  | { state: "judged" | "elsewhere"; reason?: undefined; isMajor?: undefined }
  | { state: "unmeasured" | "unwatched"; reason: string; isMajor: boolean };

const REBALANCING = "a rebalance was in progress";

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
    return accountForLag(group, watchedSeconds, ledger);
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

function accountForLag(group: DescribedGroup, watchedSeconds: number, ledger: Ledger): Account {
  const { isNamed, offsets, rebalancingSince, latest, memberCounts } = group;
  const lags = lagsOfGroup(group, ledger);
  // All its lags are in former topics, which have a gap of their own.
  if (lags.length === 0) return { state: "elsewhere" };
  if (!lags.some(({ hasCommit }) => hasCommit)) {
    const isEmpty = lags.every(({ last }) => last.end === 0);
    const reason = `nothing has been committed${isEmpty ? ", and the topics have never had a record. Check their names" : ""}`;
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
  const none = "no committed offsets are visible to this user";
  if (type !== "share") return none;
  if (!members.some(({ assigned }) => assigned?.length)) return "no member shows which topics the group reads";
  return explainNoResponse("ReadShareGroupStateSummary", undefined, ledger) ?? none;
}
