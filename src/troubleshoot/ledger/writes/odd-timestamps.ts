import { PairMap } from "../../../core/collections/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import { Occurrences } from "../measures/occurrences.ts";
import type { Partition } from "../partitions/partition.ts";
import type { WriteTry } from "./write-try.ts";

/** The batches of one client for one partition whose timestamps are far from the capture's clock. */
export interface OddlyStamped {
  client: SeenClient;
  partition: Partition;
  /** The newest timestamp in the first such batch, and how far that was before the capture's clock. Both are in ms. */
  timestamp: number;
  ageMs: number;
  batches: Occurrences;
  /** How many of their records were stored. */
  stored: number;
  /** The offsets of the first such records that follow each other. `end` is the one after the last. */
  run: { start: number; end: number } | undefined;
}

/** It's the default of `message.timestamp.after.max.ms` since Kafka 4.0 (KIP-1030). */
export const MAX_AHEAD_MS = 3_600_000;
/** A time zone doesn't explain this age. */
const MAX_AGE_MS = 86_400_000;
/** A capture from before Kafka had timestamps has no real clock. It's the start of 2016. */
const FIRST_CLOCK_SECONDS = 1_451_606_400;
const MAX_ENTRIES = 20_000;

/** Compares the timestamps of batches with the time when they were sent. */
export class OddTimestamps {
  readonly all: PairMap<Partition, SeenClient, OddlyStamped> = new PairMap(MAX_ENTRIES);

  /** @param offset where the batch was stored, if the response says so */
  add({ head, sentAt, partition, client, exchange }: WriteTry, offset: number | undefined): void {
    const timestamp = head.maxTimestamp;
    const ageMs = 1000 * sentAt - timestamp;
    // -1 means that the records have no timestamp.
    if ((ageMs < MAX_AGE_MS && ageMs > -MAX_AHEAD_MS) || timestamp === -1 || sentAt < FIRST_CLOCK_SECONDS) return;
    const own = this.all.get(partition, client) ?? this.#begin(partition, client, timestamp, ageMs);
    own.batches.addAt(sentAt, exchange);
    if (offset === undefined) return;
    own.stored += head.count;
    own.run ??= { start: offset, end: offset };
    if (own.run.end === offset) own.run.end += head.count;
  }

  #begin(partition: Partition, client: SeenClient, timestamp: number, ageMs: number): OddlyStamped {
    const facts = { client, partition, timestamp, ageMs };
    return this.all.at(partition, client, () => ({ ...facts, batches: new Occurrences(), stored: 0, run: undefined }));
  }
}
