import type { SeenClient } from "../connections/clients.ts";
import type { Sighting } from "../measures/occurrences.ts";
import type { PartitionReader } from "../reads/partition-reader.ts";

/** How the commits of a group fit what their clients had fetched from a partition at that moment. */
export class Comparison {
  count = 0;
  /** How many commits covered all records that were fetched, and how many all but the last one. */
  complete = 0;
  shortByOne = 0;
  /** The first commit beyond them. */
  ahead: (Sighting & { client: SeenClient; offset: number; position: number }) | undefined;

  /** @param before the offset that the group had */
  add({ client, runs, dataEnd }: PartitionReader, offset: number, before: number, sighting: Sighting): void {
    const fetched = runs.reduce((most, { end }) => Math.max(most, end), 0);
    const position = Math.max(fetched, before);
    this.count++;
    if (offset > position) this.ahead ??= { client, offset, position, ...sighting };
    else if (offset + 1 === dataEnd) this.shortByOne++;
    else if (offset >= (dataEnd ?? Number.POSITIVE_INFINITY) && offset <= fetched) this.complete++;
  }
}
