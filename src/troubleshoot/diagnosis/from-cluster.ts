import { groupsByKey } from "../../core/collections/index.ts";
import { capital, counted, listed, named } from "../../core/text/index.ts";
import { type ClusterDirectory, clusterIdsIn, type Ledger } from "../ledger/index.ts";
import type { Gap } from "./result.ts";
import { theClients } from "./words.ts";

const MAX_GROUPS = 10;

/** What a cluster has added to the diagnosis of a capture, and what kept it from that. */
export interface ClusterPart {
  fromCluster: string[];
  gaps: Gap[];
}

/** Says which names and groups are from the cluster. */
export function clusterPartOf(ledger: Ledger, directory: ClusterDirectory): ClusterPart {
  const { clusterId, names, unasked } = directory;
  const isSame = directory.isClusterOf(ledger);
  if (isSame === false) {
    const text = `Names and groups from the cluster: the capture is from ${named("cluster", clusterIdsIn(ledger))}, but kwire reached ${named("cluster", clusterId!)}.`;
    return { fromCluster: [], gaps: [{ text, allows: "incomplete" }] };
  }
  const topics = ledger.partitions.all.flatMap(({ topic, topicId }) => (names.isLent(topicId) ? topic : []));
  const groups = [...groupsByKey(lentReadingsOf(ledger), ({ group }) => group!)];
  const lines = groups.slice(0, MAX_GROUPS).map(([group, readings]) => {
    const clients = readings.flatMap(({ readers }) => readers.map(({ client }) => client));
    const isOne = new Set(clients.map(({ name }) => name)).size === 1;
    return `${capital(theClients(clients))} ${isOne ? "is" : "are"} in ${named("group", group)} now.`;
  });
  if (groups.length > MAX_GROUPS)
    lines.push(`kwire also found the members of ${counted(groups.length - MAX_GROUPS, "more group")}.`);
  if (groups.length > 0 && !isSame)
    lines.push("The capture has no cluster ID, so kwire couldn't check that this is the same cluster.");
  if (topics.length > 0)
    lines.unshift(`The ${new Set(topics).size > 1 ? "names" : "name"} of ${named("topic", topics)}.`);
  const unnamed = ledger.partitions.all.flatMap(({ hasName, followers, topicId }) =>
    hasName || followers ? [] : topicId,
  );
  if (unnamed.length > 0) lines.push(unknownIdsText(new Set(unnamed).size, isSame));
  const brokers = `${unasked.length > 1 ? "brokers" : "broker"} ${listed(unasked)}`;
  return {
    fromCluster: lines.length > 0 ? lines : ["Nothing: the cluster has no topic name or group that the capture lacks."],
    gaps:
      unasked.length > 0
        ? [{ text: `The groups of clients: kwire couldn't get the groups of ${brokers}.`, allows: "incomplete" }]
        : [],
  };
}

function unknownIdsText(count: number, isSame: boolean | undefined): string {
  const other = isSame ? "" : " It may be another cluster.";
  return `The cluster doesn't know ${counted(count, "topic ID")} of the capture.${other} A topic may ${isSame ? "" : "also "}have been deleted, or be hidden from your user.`;
}

/** Returns the readings whose group is from the cluster. */
export function lentReadingsOf({ readings }: Ledger): Ledger["readings"] {
  return readings.filter(({ isLent }) => isLent);
}
