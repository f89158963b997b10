// The advice of the three checks that can find that a leader waits for a follower.

import { amount, named } from "../../../core/text/index.ts";
import { command } from "../../advice/index.ts";
import type { Ledger, Partition, SeenClient } from "../../ledger/index.ts";
import type { Description } from "../check.ts";
import { theBroker } from "../words.ts";

/** Says what to do about a topic whose leader waits for its followers. */
export function replicaAdvice(
  topic: string | undefined,
  broker: string,
  client: SeenClient,
  ledger: Ledger,
): Pick<Description, "fix" | "commands"> {
  const partitions = topic === undefined ? "partitions" : `partitions of ${named("topic", topic)}`;
  return {
    fix: `Check the disk, the network and the log of each follower of the ${partitions} that ${theBroker(broker, ledger)} leads.`,
    commands: [command("describeTopic", { ...client, topic: ledger.partitions.nameOf(topic) })],
  };
}

/** Finds the follower that is furthest behind the end, if the capture has the traffic between brokers. */
export function laggardOf({ followers, end }: Partition): { id: number; offset: number } | undefined {
  const [slowest] = Array.from(followers ?? [], ([id, { offset }]) => ({ id, offset })).sort(
    (a, b) => a.offset - b.offset,
  );
  return slowest && slowest.offset < (end.last ?? 0) ? slowest : undefined;
}

/** Names that follower. */
export function followerText(partition: Partition): string {
  const laggard = laggardOf(partition);
  return laggard
    ? `Broker ${laggard.id} has only copied up to offset ${amount(laggard.offset)}.`
    : "The capture doesn't show which follower is behind.";
}
