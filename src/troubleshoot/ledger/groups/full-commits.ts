// Commits that take in all fetched records. If one comes right before a consumer closes, its library may have dropped some.
import type { SeenClient } from "../connections/clients.ts";
import type { OpenConnection } from "../connections/connections.ts";
import type { Sighting } from "../measures/occurrences.ts";
import type { Partition } from "../partitions/partition.ts";

/** A commit that raised an offset over all the records that its client had fetched from a partition. */
export interface FullCommit extends Sighting {
  partition: Partition;
  /** Whether it also covers the transaction marker after those records. */
  isPastMarker: boolean;
}

/** A consumer that closes is gone within this time after its last commit. */
const CLOSING_SECONDS = 2;

/** Takes such a commit. Of the partitions in one request, one with a marker is kept. */
export function noteFullCommit(client: SeenClient, commit: FullCommit): void {
  const isSameRequest = client.fullCommit?.exchange === commit.exchange;
  if (!isSameRequest || commit.isPastMarker) client.fullCommit = commit;
}

/** Takes the time at which a client leaves its group by itself. */
export function noteClosing(client: SeenClient, time: number): void {
  const commit = client.fullCommit;
  if (!commit || time - commit.time > CLOSING_SECONDS) return;
  if (commit.isPastMarker || !client.closingCommit?.isPastMarker) client.closingCommit = commit;
}

/** Takes a connection that its client closes. A static member, or a consumer that assigns its partitions, leaves no group. */
export function noteClosedConnection({ client, lastEnded }: OpenConnection, time: number): void {
  if (lastEnded === client.fullCommit?.time) noteClosing(client, time);
}
