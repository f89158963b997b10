import type { SeenClient } from "../connections/clients.ts";
import type { Sighting } from "../measures/occurrences.ts";
import type { PartitionReader } from "../reads/partition-reader.ts";

/** How the commits of a group fit what their clients had fetched from a partition at that moment. */
export class Comparison {
  count = 0;
  /** How many commits covered all records that were fetched, and how many all but the last one. */
  complete = 0;
  shortByOne = 0;
  /** Whether those were at several offsets. */
  hasSeveralShort = false;
  /** Whether it committed the offset of its first record, and then the next one. So it commits each record's own offset. */
  beganShort = false;
  #shortOffset: number | undefined;
  /** Its last commit, if that was the offset of the first record that it had fetched. */
  #startOffset: number | undefined;
  /** The first commit beyond them. */
  ahead: (Sighting & { client: SeenClient; offset: number; position: number }) | undefined;

  /** @param before the offset that the group had */
  add({ client, runs, dataEnd }: PartitionReader, offset: number, before: number, sighting: Sighting): void {
    const fetched = runs.reduce((most, { end }) => Math.max(most, end), 0);
    const position = Math.max(fetched, before);
    this.count++;
    if (offset > position) this.ahead ??= { client, offset, position, ...sighting };
    else if (offset + 1 === dataEnd) this.#addShort(offset);
    else if (offset >= (dataEnd ?? Number.POSITIVE_INFINITY) && offset <= fetched) this.complete++;
    this.beganShort ||= offset - 1 === this.#startOffset;
    this.#startOffset = offset === runs.at(-1)?.start ? offset : undefined;
  }

  #addShort(offset: number): void {
    this.shortByOne++;
    this.#shortOffset ??= offset;
    this.hasSeveralShort ||= offset !== this.#shortOffset;
  }
}
