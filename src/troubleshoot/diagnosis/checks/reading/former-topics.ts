import { errorCodes } from "../../../../core/messages/index.ts";
import { cached, type Ledger, type PartitionReader } from "../../../ledger/index.ts";
import { lookup } from "../../lookups.ts";

const GONE: readonly number[] = [errorCodes.UNKNOWN_TOPIC_ID, errorCodes.INCONSISTENT_TOPIC_ID];

/** A client asks for Metadata at once after such an error, and goes on with the new ID. */
const NEW_ID_SECONDS = 2;
const MAX_FORMER = 100;

/** When the broker last rejected each topic ID for each client. */
const rejectionsIn = cached(
  ({ failures }) =>
    new Map(
      [...failures.all.values()].flatMap(({ code, client, topic, responses }) =>
        GONE.includes(code) ? [[`${topic} ${client.key}`, responses.last] as const] : [],
      ),
    ),
);

function rejectionOf({ client, partition }: PartitionReader, ledger: Ledger): number | undefined {
  return partition.hasName ? undefined : rejectionsIn(ledger).get(`${partition.topic} ${client.key}`);
}

const formerReadersAt = lookup(
  (ledger) => [...ledger.readers.all.values()].filter((own) => own.partition.isFormer || rejectionOf(own, ledger)),
  ({ client, partition }) => `${partition.hasName ? partition.topic : ""} ${partition.index} ${client.key}`,
);

/**
 * Whether a client has taken an offset along from a topic that was deleted, to a new topic of the same name. After a late
 * start, the old topic only has an ID. It then counts if the broker has rejected that ID.
 */
export function isOfFormerTopic(
  { client, partition, reset }: PartitionReader,
  offset: number,
  ledger: Ledger,
): boolean {
  const formerOf = (topic: string): readonly PartitionReader[] =>
    formerReadersAt(`${topic} ${partition.index} ${client.key}`, ledger).slice(0, MAX_FORMER);
  return [...formerOf(partition.topic), ...formerOf("")].some((old) => {
    if (old.partition.topicId === partition.topicId) return false;
    if (old.offset === offset || old.position === offset) return true;
    // A session doesn't repeat an offset that stays the same. Then only the time connects the two topics.
    const rejected = rejectionOf(old, ledger);
    return old.offset === undefined && !!rejected && !!reset && Math.abs(reset.time - rejected) <= NEW_ID_SECONDS;
  });
}
