import { readAttributes } from "../../core/records/index.ts";
import {
  acknowledgedRuns,
  acknowledgementCodesIn,
  bodiesOf,
  type Exchange,
  followerIdOf,
} from "../../traffic/dissect/index.ts";
import { abortFinder, isUnheard, type Partition, type SeenClient, timeOf } from "../ledger/index.ts";
import { batchesIn, type ScannedBatch } from "./batch-scanner.ts";
import { type CarriedRecords, deliveryIn, takenIn } from "./carried-records.ts";
import type { Watch } from "./produce-watcher.ts";
import { addRead, type LogPlace } from "./sightings.ts";

const ACKNOWLEDGEMENTS = { accept: "accepted", release: "released", reject: "rejected", renew: "renewed" } as const;
const MAX_ACQUIRED = 200_000;

/** Notes where responses have a record that matches, and what their clients do with it. */
export class FetchWatcher {
  readonly #watch: Watch;
  /** The records that members of share groups have got, by offset. */
  readonly #acquired = new Map<Partition, Map<number, LogPlace>>();
  #acquiredCount = 0;

  constructor(watch: Watch) {
    this.#watch = watch;
  }

  add(carried: CarriedRecords, partition: Partition, exchange: Exchange, isSelected: boolean): void {
    const { ledger, scanner, sightings, commits } = this.#watch;
    const client = ledger.clients.of(exchange, undefined);
    const follower = followerIdOf(exchange);
    const shareGroup = bodiesOf(exchange, "ShareFetch").request?.groupId ?? undefined;
    const sighting = { time: timeOf(exchange), exchange: exchange.number };
    const isAborted = carried.aborted?.length ? abortFinder(carried.aborted) : undefined;
    const isTaken = this.#takenIn(carried, partition, client, exchange);
    for (const batch of batchesIn(carried.bytes)) {
      const kind = follower >= 0 ? "copied" : batch.head && isAborted?.(batch.head) ? "dropped" : "fetched";
      scanner.scan(batch, partition.topic, (record) => {
        const offset = Number(record.offset);
        const place = sightings.addPlace(record, {
          partition,
          offset,
          timestamp: Number(record.timestamp),
          isAppendTime: hasAppendTime(batch),
          seenAt: sighting.time,
          reads: [],
          isSelected,
        });
        if (!place) return;
        commits.follow(partition, offset);
        if (!isTaken(offset)) return;
        addRead(
          place,
          { kind, client, follower, shareGroup, delivery: deliveryIn(carried.acquired, offset) },
          sighting,
        );
        if (shareGroup !== undefined) this.#acquire(place);
      });
    }
  }

  /** Takes any exchange, and looks for the acknowledgements of a share group. */
  addAcknowledgements(exchange: Exchange): void {
    if (this.#acquired.size === 0) return;
    const request = bodiesOf(exchange, "ShareFetch").request ?? bodiesOf(exchange, "ShareAcknowledge").request;
    if (!request?.groupId) return;
    const { catalog, clients, partitions } = this.#watch.ledger;
    const codeOf = acknowledgementCodesIn(exchange);
    const reader = { client: clients.of(exchange, undefined), follower: -1, shareGroup: request.groupId };
    // A ShareFetch waits for new records after the broker has taken its acknowledgements.
    const sighting = { time: exchange.time / 1e6, exchange: exchange.number };
    for (const topic of request.topics)
      for (const { partitionIndex, acknowledgementBatches } of topic.partitions) {
        const partition = partitions.at(topic, partitionIndex);
        const places = this.#acquired.get(partition);
        const code = codeOf(topic.topicId, partitionIndex);
        if (!places) continue;
        const refusal = code ? (catalog.findError(code)?.name ?? `error ${code}`) : undefined;
        const result = { refusal, isUnconfirmed: code === undefined };
        for (const { start, end, type } of acknowledgementBatches.flatMap(acknowledgedRuns)) {
          if (type === "gap") continue;
          for (const place of between(places, start, end - 1))
            addRead(place, { ...reader, ...result, kind: ACKNOWLEDGEMENTS[type] }, sighting);
        }
      }
  }

  /** Like {@link takenIn}, but the ledger also knows the offsets of a session. */
  #takenIn(
    carried: CarriedRecords,
    partition: Partition,
    client: SeenClient,
    exchange: Exchange,
  ): (offset: number) => boolean {
    if (isUnheard(exchange)) return () => false;
    if (carried.acquired) return takenIn(carried, exchange);
    const reader = this.#watch.ledger.readers.all.get(partition, client);
    const connection = this.#watch.ledger.connections.open.get(exchange.connection.id);
    const start = connection && reader?.offsetIn(exchange, connection);
    return (offset) => offset >= (start ?? 0);
  }

  #acquire(place: LogPlace): void {
    const places = this.#acquired.get(place.partition) ?? new Map<number, LogPlace>();
    if (places.has(place.offset) || this.#acquiredCount === MAX_ACQUIRED) return;
    this.#acquiredCount++;
    this.#acquired.set(place.partition, places.set(place.offset, place));
  }
}

function hasAppendTime({ bytes, head }: ScannedBatch): boolean {
  // The low byte of the attributes.
  return readAttributes(bytes[head ? 22 : 17] ?? 0, head ? 2 : 1).timestampType === "LogAppendTime";
}

/** The range can be far longer than the map. */
function between(places: ReadonlyMap<number, LogPlace>, first: number, last: number): LogPlace[] {
  if (last - first >= places.size)
    return [...places.values()].filter(({ offset }) => first <= offset && offset <= last);
  return Array.from({ length: last - first + 1 }, (_, i) => places.get(first + i)).filter(
    (place) => place !== undefined,
  );
}
