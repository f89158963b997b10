// Kafka itself can write the records that a share group has rejected, or has never finished, to a topic (KIP-1191).
import { iterateBatches } from "../../../core/records/index.ts";
import { decodeUtf8 } from "../../../core/wire/index.ts";

/** The record that a dead letter stands for. By default, Kafka doesn't copy its key or value. */
export interface DeadLetterOrigin {
  group: string;
  topic: string;
  index: number;
  offset: number;
}

/**
 * Returns the origin of each record of a batch. It is undefined if the record isn't one of Kafka's dead letters.
 * @source Kafka 4.4.0, `ShareGroupDLQStateManager`
 */
export function listOrigins(batch: Uint8Array): (DeadLetterOrigin | undefined)[] {
  return Array.from(iterateBatches(batch)).flatMap((own) =>
    Array.from(own.records(), ({ headers }) => {
      const [group, topic, partition, offset] = ["group", "topic", "partition", "offset"].map((name) => {
        const value = headers.find(({ key }) => key === `__dlq.errors.${name}`)?.value;
        return value && decodeUtf8(value).text;
      });
      return group && topic && partition && offset
        ? { group, topic, index: Number(partition), offset: Number(offset) }
        : undefined;
    }),
  );
}
