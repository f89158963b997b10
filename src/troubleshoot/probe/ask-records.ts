import { loadCodecs } from "../../core/compression/index.ts";
import type { FetchedPartition } from "../../live/cluster/index.ts";
import type { RecordForms } from "../../traffic/dissect/index.ts";
import { standstillsToRead } from "../diagnosis/index.ts";
import type { Ledger, Partition } from "../ledger/index.ts";
import type { ClusterConnections } from "./cluster-connections.ts";
import type { ProbeConnection } from "./probe-connection.ts";
import { type FormedRecord, formedRecordsIn, oddRecordIn, RECORDS_AFTER, RECORDS_BEFORE } from "./record-forms.ts";

/** Gets the record at which a group has stopped. */
export type RecordListener = (partition: Partition, record: FormedRecord) => void;

const MAX_PLACES = 30;
/** Under a quota, each place can take many seconds. */
const MAX_MS = 30_000;
/** A broker returns the first batch even if it is larger. */
const MAX_BYTES = 1 << 18;

/** Reads the records around the offsets at which groups stand still. The highest lags come first. */
export async function askRecords(
  connections: ClusterConnections,
  ledger: Ledger,
  onRecord?: RecordListener,
): Promise<void> {
  const places = standstillsToRead(ledger).slice(0, MAX_PLACES);
  if (places.length > 0) await loadCodecs();
  const deadline = performance.now() + MAX_MS;
  await connections.each(
    places,
    ({ partition }) => connections.leaderOf(partition),
    async (connection, own) => {
      for (const { partition, last } of own)
        if (performance.now() < deadline) await askAround(connection, partition, last.offset, onRecord);
    },
  );
}

async function askAround(
  connection: ProbeConnection,
  partition: Partition,
  offset: number,
  onRecord?: RecordListener,
): Promise<void> {
  const start = Math.max(offset - RECORDS_BEFORE, partition.start ?? 0);
  let before: FormedRecord[] = [];
  if (start < offset)
    await fetchAt(connection, partition, start, (entry) => {
      const { found, readTo } = formedRecordsIn(entry, start, offset);
      // If the response ends early, the records just before the offset are unknown.
      before = readTo >= offset ? found : [];
      return undefined;
    });
  await fetchAt(connection, partition, offset, (entry) => {
    const { found, readTo } = formedRecordsIn(entry, offset, offset + RECORDS_AFTER);
    const [first] = found;
    const odd = oddRecordIn(before, found);
    if (first) onRecord?.(partition, first);
    return {
      topic: partition.topic,
      partition: partition.index,
      offset,
      next: first?.offset ?? Math.min(readTo, offset + RECORDS_AFTER),
      timestamp: first && first.timestamp > 0 ? first.timestamp : undefined,
      odd,
    };
  });
}

function fetchAt(
  connection: ProbeConnection,
  { topic, index }: Partition,
  offset: number,
  read: (entry: FetchedPartition) => RecordForms | undefined,
): Promise<void> {
  const partitions = [{ partition: index, fetchOffset: BigInt(offset), partitionMaxBytes: MAX_BYTES }];
  return connection.ask(
    "Fetch",
    { maxWaitMs: 0, minBytes: 0, maxBytes: MAX_BYTES, isolationLevel: 1, topics: [{ topic, partitions }] },
    (response) => {
      const entry = response.responses[0]?.partitions[0];
      return { recordForms: entry?.errorCode === 0 ? read(entry) : undefined };
    },
  );
}
