import { errorCodes } from "../../../../core/messages/index.ts";
import type { Ledger, PartitionReader } from "../../../ledger/index.ts";
import { failuresOfClient, lookup } from "../../lookups.ts";

const GONE: readonly number[] = [errorCodes.UNKNOWN_TOPIC_ID, errorCodes.INCONSISTENT_TOPIC_ID];

/** A client asks for Metadata at once after such an error, and goes on with the new ID. */
const NEW_ID_SECONDS = 2;

const readersAt = lookup(
  ({ readers }) => readers.all.values(),
  ({ client, partition }) => `${partition.index} ${client.key}`,
);

/**
 * Whether a client has taken an offset along from a topic that was deleted, to a new topic of the same name. After a late
 * start, the old topic only has an ID. It then counts if the broker has rejected that ID.
 */
export function isOfFormerTopic(reader: PartitionReader, offset: number, ledger: Ledger): boolean {
  const { client, partition, reset } = reader;
  return readersAt(`${partition.index} ${client.key}`, ledger).some(({ partition: old, offset: asked, position }) => {
    const hasOffset = asked === offset || position === offset;
    if (old.topicId === partition.topicId) return false;
    if (old.hasName) return hasOffset && old.isFormer && old.topic === partition.topic;
    const gone = failuresOfClient(client, ledger).find(({ code, topic }) => topic === old.topic && GONE.includes(code));
    // A session doesn't repeat an offset that stays the same. Then only the time connects the two topics.
    const isRightBefore = !!gone && !!reset && Math.abs(reset.time - gone.responses.last) <= NEW_ID_SECONDS;
    return !!gone && (hasOffset || (asked === undefined && isRightBefore));
  });
}
