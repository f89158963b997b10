// What a probe couldn't look at. A user who may not see something gets an empty list, which isn't a sign of health.
import { groupsOf } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { capital, listed, named } from "../../../core/text/index.ts";
import { type DescribedGroup, type Ledger, lagIn, type Partition } from "../../ledger/index.ts";
import { quorumTroubleIn } from "../checks/cluster/brokers.ts";
import { isMissing, lagsOfGroup, memberLagsIn, theBrokers } from "../checks/cluster/common.ts";
import { troubledIn } from "../checks/cluster/replicas.ts";
import {
  MIN_STILL_SECONDS,
  RARE_COMMIT_SECONDS,
  standstillsIn,
  standstillsToRead,
  TRAIL_SECONDS,
} from "../checks/cluster/standstills.ts";
import { isUnexplained } from "../checks/cluster/stopped-members.ts";

/** Something that wasn't checked. */
export interface Gap {
  text: string;
  /** Whether it keeps kwire from saying that there is no problem. Other gaps are normal for a user with few rights. */
  isMajor: boolean;
}

/** @param withProblem the groups that have a problem already */
export function* gapsIn(
  ledger: Ledger,
  withProblem: ReadonlySet<string>,
  allUndecided: readonly DescribedGroup[],
): Generator<Gap> {
  const { probe, overflows } = ledger;
  const major = (text: string): Gap => ({ text, isMajor: true });
  const silent = [...probe.brokers.advertised.keys()].filter((id) => !probe.brokers.isWorking(id));
  if (silent.length > 0) yield major(`The partitions and groups of ${theBrokers(silent)}: kwire couldn't check them.`);
  if (overflows.length > 0)
    yield major(`There were too many ${listed(overflows)} to follow them all. Add --topic or --group.`);
  const open = probe.chosenGroups.filter((group) => !withProblem.has(group.id) && !isMissing(group, probe));
  for (const same of groupsOf(
    open.map((group) => ({ group, reason: blindReasonOf(group, ledger) })),
    ({ reason }) => reason,
  )) {
    const text = `The lag of ${theGroups(same.map(({ group }) => group))}: ${same[0].reason}.`;
    if (same[0].reason) yield { text, isMajor: same.some(({ group }) => group.isNamed) };
  }
  const undecided = allUndecided.filter(({ id }) => !withProblem.has(id));
  if (undecided.length > 0 && probe.watchedSeconds >= MIN_STILL_SECONDS)
    yield {
      text: `Whether ${theGroups(undecided)} can keep up: kwire saw too few commits.${probe.watchedSeconds < RARE_COMMIT_SECONDS ? ` Add --for ${RARE_COMMIT_SECONDS + 5}.` : ""}`,
      isMajor: false,
    };
  const unknown = troubledIn(ledger).filter(({ topic, leader }) => leader >= 0 && !probe.health.minInSync.has(topic));
  if (unknown.length > 0)
    yield major(
      `Whether ${named(
        "topic",
        unknown.map(({ topic }) => topic),
      )} can take writes: reading min.insync.replicas needs DescribeConfigs.`,
    );
  for (const text of minorGapsIn(ledger)) yield { text, isMajor: false };
}

/** The groups that have a backlog, and too few commits to show a trend. */
export function undecidedIn(ledger: Ledger): DescribedGroup[] {
  if (ledger.probe.watchedSeconds < MIN_STILL_SECONDS)
    return [...new Set(standstillsIn(ledger).map(({ group }) => group))].filter(({ members }) => members.length > 0);
  const rare = memberLagsIn(ledger).filter(({ lags, moves }) => {
    const fallsBehind = ({ first, last }: (typeof lags)[number]): boolean =>
      lagIn(last) > lagIn(first) &&
      lagIn(last) > (TRAIL_SECONDS * (last.end - first.end)) / (last.time - first.time) + 1;
    return moves.length === 1 && lags.some(fallsBehind);
  });
  return [...new Set([...standstillsIn(ledger).filter(isUnexplained), ...rare].map(({ group }) => group))];
}

function* minorGapsIn(ledger: Ledger): Generator<string> {
  const { probe, catalog } = ledger;
  const { health, brokers, groups, isNarrow, chosenGroups, watchedSeconds } = probe;
  if (watchedSeconds < MIN_STILL_SECONDS && chosenGroups.some((group) => lagsOfGroup(group, ledger).length > 0))
    yield "Whether groups are stuck, slow or keep rebalancing: that takes 15 s of watching.";
  const unread = standstillsToRead(ledger).filter(({ group, records }) => group.isNamed && !records);
  if (unread.length > 0)
    yield `The waiting records of ${named(
      "partition",
      unread.map(({ partition }) => partition.name),
    )}: kwire didn't get them. It needs Read on the topic, and reads at most 30 partitions.`;
  if (groups.named.length === 0) {
    const kinds = isNarrow ? "Groups" : "Topics and groups";
    yield `${kinds} that this user may not describe. The cluster hides them.`;
    const unlisted = [...brokers.advertised.keys()].filter((id) => brokers.isWorking(id) && !groups.listings.has(id));
    if (unlisted.length > 0) yield `The groups of ${theBrokers(unlisted)}: kwire couldn't list them.`;
    for (const [id, code] of groups.listings)
      if (code !== 0) yield `Some groups of broker ${id}: it responds with ${catalog.findError(code)?.name ?? code}.`;
  }
  const held = ledger.partitions.all.filter((partition) => mayHang(partition, ledger));
  if (held.length > 0)
    yield `Whether the open transaction in ${named(
      "partition",
      held.map(({ name }) => name),
    )} hangs. That needs Read on the topic, and Describe on its transactional ID.`;
  const parts = [
    [...brokers.advertised.keys()].some((id) => brokers.isWorking(id) && !health.logDirs.has(id)) && "Log directories",
    health.hasQuorum &&
      brokers.all.size > 0 &&
      !health.quorum &&
      quorumTroubleIn(ledger) === undefined &&
      "the controller quorum",
  ].filter(Boolean) as string[];
  if (parts.length > 0)
    yield `${capital(parts.join(" and "))}: the cluster didn't show them. The user needs the Describe ACL on the cluster.`;
}

/** Whether each sample shows the same open transaction, and its coordinator is unknown. */
function mayHang(partition: Partition, { probe: { transactions } }: Ledger): boolean {
  const producerId = transactions.holding(partition)?.producerId;
  const isKnown = producerId !== undefined && transactions.byProducer.get(producerId)?.details !== undefined;
  return partition.held !== undefined && partition.held.offset === partition.stable?.points[0]?.[1] && !isKnown;
}

/** Says why nothing is known about a group's lag. */
function blindReasonOf(group: DescribedGroup, ledger: Ledger): string | undefined {
  const { error, latest, offsetsError, members, offsets, isNamed, type } = group;
  const code = error?.code ?? offsetsError;
  if (code === errorCodes.CLUSTER_AUTHORIZATION_FAILED)
    return "kwire needs the ClusterAction ACL to read a share group's offsets without changing the cluster";
  if (code === errorCodes.TOPIC_AUTHORIZATION_FAILED) return "this user may not describe one of the topics";
  // A group can expire between two samples.
  if (code === errorCodes.GROUP_ID_NOT_FOUND && !isNamed) return undefined;
  if (code !== undefined) return `the coordinator responds with ${ledger.catalog.findError(code)?.name ?? code}`;
  if (!latest) return "no coordinator responded with a description";
  const hasPartitions = members.some(({ assigned }) => assigned?.length);
  if (!isNamed && !hasPartitions) return undefined;
  const lags = lagsOfGroup(group, ledger);
  if (offsets.size === 0) {
    if (type === "share" && !hasPartitions) return "no member shows which topics the group reads";
    if (lags.length === 0) return "no committed offsets are visible to this user";
    const isEmpty = lags.every(({ last }) => last.end === 0);
    return `nothing has been committed${isEmpty ? ", and the topics have never had a record. Check their names" : ""}`;
  }
  return lags.length === 0 && (isNamed || !ledger.probe.isNarrow)
    ? "kwire couldn't get any end offsets. The partitions may be offline, hidden, or in another topic"
    : undefined;
}

function theGroups(groups: readonly DescribedGroup[]): string {
  return named(
    "group",
    groups.map(({ id }) => id),
  );
}
