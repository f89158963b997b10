import { capital, named } from "../../../../core/text/index.ts";
import type { Ledger, PartitionReading, SeenClient } from "../../../ledger/index.ts";
import { lookup } from "../../lookups.ts";
import { theClient } from "../../words.ts";

/** A member that works commits this often. It's twice the default of `auto.commit.interval.ms`. */
const COMMIT_SECONDS = 10;

const readingsByMember = lookup(
  ({ readings }) => readings,
  ({ readers, group }) => `${readers[0]?.client.key} ${group}`,
);

/** The readings in which a member was the last one to get records. */
export function readingsOfMember(client: SeenClient, group: string, ledger: Ledger): readonly PartitionReading[] {
  return readingsByMember(`${client.key} ${group}`, ledger);
}

/**
 * Finds a partition whose backlog keeps a member busy while another partition waits. Java and librdkafka hand out records
 * in the order in which they were fetched. So it only counts while the member handles records that it had when the wait began.
 */
export function backlogOfMember(
  client: SeenClient,
  group: string,
  [since, until]: readonly [number, number],
  ledger: Ledger,
): PartitionReading | undefined {
  return readingsOfMember(client, group, ledger).find(({ commit, readers: [reader] }) => {
    if (!commit || commit.pace.steps < 2 || commit.pace.last < until - COMMIT_SECONDS) return false;
    const { pace, position = 0, fetched } = reader!;
    const inHand = pace.last <= since + COMMIT_SECONDS ? position : fetched.at(since + COMMIT_SECONDS);
    return commit.offsets.last! < inHand;
  });
}

/** Says what to do about a partition that waits while its member works through another one. */
export function busyFix(client: SeenClient, backlog: PartitionReading): string {
  return `${capital(theClient(client))} is busy with a backlog in ${named("partition", backlog.named.name)}. If the waiting partition doesn't move after the backlog is cleared, take a thread dump.`;
}
