import { errorCodes } from "../../../core/messages/index.ts";
import { BoundedMap } from "../../analysis/index.ts";
import { bodiesOf, type Exchange } from "../../dissect/index.ts";
import type { SeenClient } from "./clients.ts";
import { Occurrences, timeOf } from "./occurrences.ts";
import { addEnd, addStable, type Partition, type Partitions } from "./partitions.ts";
import { Series } from "./series.ts";

/** A client that reads a partition. */
export interface PartitionReader {
  client: SeenClient;
  partition: Partition;
  /** The offset that it asks for. Requests in a session leave it out while it stays the same. */
  offset: number | undefined;
  /** The last exchange whose request had the offset. */
  askedIn: number;
  fetched: Series;
  committed: Series;
  isReadCommitted: boolean;
  maxWaitMs: number;
  /** The last fetch that returned records. */
  delivered: { offset: number; connection: number };
  /** The offset that it last went back to, although it already had its records. */
  rewind: { offset: number; fetches: Occurrences; onSameConnection: number } | undefined;
  /** Its first offset that was out of range, and where it went on. */
  reset: { from: number; to: number | undefined; evidence: number[] } | undefined;
  /** Whether the offsets are those of several consumers, which share a host and a client ID. */
  isMixed: boolean;
  group: string | undefined;
}

const MAX_READERS = 20_000;

/** The offsets that consumers fetch and commit. */
export class Consumers {
  readonly all: BoundedMap<string, PartitionReader> = new BoundedMap(MAX_READERS);
  readonly #partitions: Partitions;
  readonly #onRecords: (partition: Partition, records: Uint8Array, exchange: Exchange) => void;

  constructor(
    partitions: Partitions,
    onRecords: (partition: Partition, records: Uint8Array, exchange: Exchange) => void,
  ) {
    this.#partitions = partitions;
    this.#onRecords = onRecords;
  }

  /**
   * Returns the readers that fetch. If a client fetches one topic by an ID without a name, and commits one other topic,
   * those are the same.
   */
  get readers(): PartitionReader[] {
    const byClient = new Map<SeenClient, PartitionReader[]>();
    for (const reader of this.all.values())
      if (!byClient.get(reader.client)?.push(reader)) byClient.set(reader.client, [reader]);
    return [...byClient.values()].flatMap((own) => {
      const fetching = own.filter(({ offset }) => offset !== undefined);
      const named = new Set(fetching.map(({ partition }) => partition.topic));
      const committing = own.filter(
        ({ partition, committed }) => committed.last !== undefined && !named.has(partition.topic),
      );
      const unnamed = fetching.filter(({ partition, committed }) => !partition.hasName && committed.last === undefined);
      if ([committing, unnamed].some((some) => new Set(some.map(({ partition }) => partition.topic)).size !== 1))
        return own;
      const twins = new Map(committing.map((reader) => [reader.partition.index, reader]));
      return fetching.map((reader) => {
        const twin = reader.partition.hasName ? undefined : twins.get(reader.partition.index);
        if (!twin) return reader;
        const { name, topic } = twin.partition;
        return {
          ...reader,
          committed: twin.committed,
          group: twin.group,
          partition: { ...reader.partition, name, topic },
        };
      });
    });
  }

  addFetch(exchange: Exchange, client: SeenClient): void {
    const { request, response } = bodiesOf(exchange, "Fetch");
    if (!request || (request.replicaId ?? request.replicaState?.replicaId ?? -1) >= 0) return;
    for (const topic of request.topics)
      for (const { partition, fetchOffset } of topic.partitions) {
        const reader = this.#at(client, this.#partitions.at(topic, partition));
        reader.offset = Number(fetchOffset);
        reader.askedIn = exchange.number;
        if (!reader.reset || reader.reset.to !== undefined || reader.offset === reader.reset.from) continue;
        reader.reset.to = reader.offset;
        reader.reset.evidence.push(exchange.number);
      }
    for (const topic of response?.responses ?? [])
      for (const { partitionIndex, errorCode, highWatermark, lastStableOffset = -1, records } of topic.partitions) {
        const reader = this.#at(client, this.#partitions.at(topic, partitionIndex));
        const { partition } = reader;
        // In a session, a lost request can hide that the offset has moved.
        const offset = client.hasGaps && reader.askedIn !== exchange.number ? undefined : reader.offset;
        reader.isReadCommitted = request.isolationLevel === 1;
        reader.maxWaitMs = request.maxWaitMs;
        if (offset !== undefined) reader.fetched.advance(timeOf(exchange), offset, exchange.number);
        if (errorCode === errorCodes.OFFSET_OUT_OF_RANGE && offset !== undefined)
          reader.reset ??= { from: offset, to: undefined, evidence: [exchange.number] };
        if (errorCode !== 0) continue;
        addEnd(partition, Number(highWatermark), exchange);
        addStable(partition, Number(lastStableOffset), Number(highWatermark), exchange);
        if (!records?.length) continue;
        this.#onRecords(partition, records, exchange);
        if (offset !== undefined) deliver(reader, offset, exchange);
      }
  }

  addCommit(exchange: Exchange, client: SeenClient): void {
    const { request } = bodiesOf(exchange, "OffsetCommit");
    if (!request || !exchange.received || exchange.errors.length > 0) return;
    for (const topic of request.topics)
      for (const { partitionIndex, committedOffset } of topic.partitions) {
        const reader = this.#at(client, this.#partitions.at(topic, partitionIndex));
        reader.group ??= request.groupId;
        reader.isMixed ||= reader.group !== request.groupId;
        if (committedOffset >= 0n && reader.group === request.groupId)
          reader.committed.advance(timeOf(exchange), Number(committedOffset), exchange.number);
      }
  }

  #at(client: SeenClient, partition: Partition): PartitionReader {
    return this.all.at(`${client.key} ${partition.name}`, () => ({
      client,
      partition,
      offset: undefined,
      askedIn: 0,
      fetched: new Series(),
      committed: new Series(),
      isReadCommitted: false,
      maxWaitMs: 0,
      delivered: { offset: -1, connection: 0 },
      rewind: undefined,
      reset: undefined,
      isMixed: false,
      group: undefined,
    }));
  }
}

function deliver(reader: PartitionReader, offset: number, exchange: Exchange): void {
  const { delivered } = reader;
  const { id } = exchange.connection;
  if (offset <= delivered.offset) {
    if (reader.rewind?.offset !== offset) reader.rewind = { offset, fetches: new Occurrences(), onSameConnection: 0 };
    reader.rewind.fetches.add(exchange);
    if (id === delivered.connection) reader.rewind.onSameConnection++;
  }
  delivered.offset = offset;
  delivered.connection = id;
}
