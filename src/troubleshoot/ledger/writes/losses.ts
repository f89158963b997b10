import type { Ledger } from "../ledger.ts";
import type { OffsetReuse } from "./reuses.ts";

/**
 * Says what a reuse of offsets means for the records that had them before.
 *
 * - `lost`: the log was truncated.
 * - `deleted`: the topic was created again, or the name belongs to two clusters.
 * - `unclear`: the capture fits both, or two brokers led the partition at once.
 */
export function meaningOfReuse(reuse: OffsetReuse, ledger: Ledger): "lost" | "deleted" | "unclear" {
  const { partition, renewed, last, successor, isFork } = reuse;
  if (ledger.cluster.topics.get(partition.topic)?.isShared) return "deleted";
  if (isFork) return "unclear";
  if (ledger.partitions.hasKeptId(partition, last.confirmedAt, successor.sentAt)) return "lost";
  if (renewed) return partition.topicId === "" || renewed.topicId === partition.topicId ? "unclear" : "deleted";
  // The capture may lack the first batches of a new log.
  const hasGap = ledger.gaps.has({ broker: successor.broker, work: "writes", from: last.sentAt, to: successor.sentAt });
  if (hasGap || !reuse.isAdjacent || successor.start <= partition.leaders.unplaced)
    return partition.isFormer ? "deleted" : "unclear";
  // Without Metadata or a client that moves, another broker may be in another cluster.
  const isSameCluster =
    last.broker === successor.broker || ledger.cluster.nodes.size > 1 || reuse.clients.has(successor.client);
  if (!isSameCluster) return "unclear";
  // A log is only truncated if its broker restarts or another one takes over. Both end the connection's use for it.
  return last.connection === successor.connection ? "unclear" : "lost";
}
