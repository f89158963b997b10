import { capital, named } from "../../../../core/text/index.ts";
import type { Ledger, PartitionReading, SeenClient } from "../../../ledger/index.ts";
import { lookup } from "../../lookups.ts";
import { theClient } from "../../words.ts";

/** A consumer that keeps up has at most this much work left. It's twice the default of `auto.commit.interval.ms`. */
const BACKLOG_SECONDS = 10;

const readingsByMember = lookup(
  ({ readings }) => readings,
  ({ readers, group }) => `${readers[0]?.client.key} ${group}`,
);

/** The readings in which a member was the last one to get records. */
export function readingsOfMember(client: SeenClient, group: string, ledger: Ledger): readonly PartitionReading[] {
  return readingsByMember(`${client.key} ${group}`, ledger);
}

/**
 * Finds a partition whose backlog a member still works through at a time. Libraries hand out all that they have fetched
 * from one partition before the next one, so the others can stand still although nothing hangs.
 */
export function backlogOfMember(
  client: SeenClient,
  group: string,
  time: number,
  ledger: Ledger,
): PartitionReading | undefined {
  return readingsOfMember(client, group, ledger).find(({ commit, partition }) => {
    if (!commit || commit.pace.steps < 2 || commit.pace.last < time - BACKLOG_SECONDS) return false;
    const { offsets, pace } = commit;
    const handled = offsets.last! - offsets.at(pace.last - BACKLOG_SECONDS);
    return partition.end.at(pace.last) - offsets.last! > handled;
  });
}

/** Says what to do about a partition that waits while its member works through another one. */
export function busyFix(client: SeenClient, backlog: PartitionReading): string {
  return `${capital(theClient(client))} is busy with a backlog in ${named("partition", backlog.named.name)}. If this one doesn't move after that, take a thread dump.`;
}
