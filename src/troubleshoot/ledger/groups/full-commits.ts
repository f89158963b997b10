// Commits that take in all fetched records. If one comes right before a consumer closes, its library may have dropped some.
import { behaviourOf } from "../../advice/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import type { OpenConnection } from "../connections/connections.ts";
import type { Sighting } from "../measures/occurrences.ts";
import type { Partition } from "../partitions/partition.ts";
import type { PartitionReader } from "../reads/partition-reader.ts";

/** A consumer that closes is gone within this time after its last commit. */
const CLOSING_SECONDS = 2;
/** The same for a library that commits records as soon as it has fetched them, because they can then wait in its buffer. */
const BUFFER_SECONDS = 60;

/** Takes a commit before it becomes the latest. Of the partitions in one request, one with a marker is kept. */
export function noteCommit(
  reader: PartitionReader,
  entry: { partition: Partition; latest: { offset: number } | undefined },
  offset: number,
  sighting: Sighting,
): void {
  const { client, dataEnd = Number.POSITIVE_INFINITY, markerEnd, position = 0 } = reader;
  const before = entry.latest?.offset ?? 0;
  const isPastMarker = offset === markerEnd && before < Math.min(dataEnd, offset - 1);
  const isComplete = before < dataEnd && dataEnd <= offset && offset <= position;
  const isFirstOfRequest = client.fullCommit?.exchange !== sighting.exchange;
  if (isPastMarker || (isComplete && isFirstOfRequest))
    client.fullCommit = { ...sighting, partition: entry.partition, isPastMarker };
}

/** Takes the time at which a client leaves its group by itself. */
export function noteClosing(client: SeenClient, time: number): void {
  const commit = client.fullCommit;
  const limit = behaviourOf(client).commitsWhenFetched ? BUFFER_SECONDS : CLOSING_SECONDS;
  if (!commit || time - commit.time > limit) return;
  if (commit.isPastMarker || !client.closingCommit?.isPastMarker) client.closingCommit = commit;
}

/** Takes a connection that its client closes. A static member, or a consumer that assigns its partitions, leaves no group. */
export function noteClosedConnection({ client, lastEnded }: OpenConnection, time: number): void {
  if (lastEnded === client.fullCommit?.time) noteClosing(client, time);
}
