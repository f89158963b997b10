import type { AnyResponse } from "../../../../src/conformance/cluster/bodies.ts";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { readPartition } from "../../../../src/core/records/index.ts";
import { findError, groupByTopic, type Library } from "./library.ts";
import { ClassicMembership, HeartbeatMembership, type Membership } from "./membership.ts";
import { changeRecord } from "./record-quirks.ts";

type FetchedPartition = NonNullable<NonNullable<AnyResponse<"Fetch">["responses"]>[number]["partitions"]>[number];

interface Position {
  offset?: bigint;
  committed?: bigint;
  readReplica?: number | undefined;
}

const toHex = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString("hex");

/** Does a consumer's job. In each turn, it sends a heartbeat, fetches from each node, and commits. */
export class Consumer {
  readonly #library: Library;
  readonly #membership: Membership;
  /** By partition: `a-0`. */
  #positions = new Map<string, Position>();
  /** What it had when it was fenced, if a quirk makes it keep that. */
  #formerPositions = new Map<string, Position>();
  #deliveredCount = 0;
  #hasSought = false;
  #hasStaleMetadata = true;

  constructor(library: Library) {
    this.#library = library;
    this.#membership = new (library.job.groupProtocol === "classic" ? ClassicMembership : HeartbeatMembership)(library);
  }

  async run(): Promise<void> {
    const library = this.#library;
    for (; this.#deliveredCount !== library.job.closeAfter; await library.pause()) {
      if (this.#hasStaleMetadata) await library.refreshMetadata();
      this.#hasStaleMetadata = library.job.needs.includes("new-partitions");
      await this.#followGroup();
      for (const [name, position] of this.#positions)
        if (position.offset === undefined) await this.#reset(name, position);
      const former = library.has("keeps-when-fenced") ? this.#formerPositions : [];
      const ready = [...new Map([...former, ...this.#positions])].filter(([, { offset }]) => offset !== undefined);
      const byNode = Map.groupBy(ready, ([name, { readReplica }]) => readReplica ?? library.leaders.get(name) ?? -1);
      for (const [nodeId, entries] of byNode) await this.#fetch(nodeId, new Map(entries));
      await this.#commit();
    }
    await this.#membership.leave();
    library.print({ event: "closed" });
  }

  async #followGroup(): Promise<void> {
    const change = await this.#membership.update([...this.#positions.keys()]);
    if (!change) return;
    const { kept, assigned, isFenced } = change;
    if (isFenced) this.#formerPositions = this.#positions;
    this.#positions = new Map(assigned.map((name) => [name, kept.includes(name) ? this.#positions.get(name)! : {}]));
    const gained = assigned.filter((name) => !kept.includes(name));
    if (gained.length > 0) await this.#fetchOffsets(gained);
    for (const name of this.#library.has("keeps-positions") ? gained : [])
      this.#positions.set(name, this.#formerPositions.get(name) ?? this.#positions.get(name)!);
  }

  /** After an error, it sends a heartbeat, and asks again. */
  async #fetchOffsets(partitions: readonly string[]): Promise<void> {
    const asked = groupByTopic(partitions).map(({ name, indexes }) => ({ name, partitionIndexes: indexes }));
    const response = await this.#library.callCoordinator("OffsetFetch", {
      requireStable: true,
      topics: asked,
      groups: [{ groupId: "g", ...this.#membership.identity, topics: asked }],
    });
    const { errorCode, topics = [] } = response.groups?.[0] ?? response;
    if (errorCode && !this.#library.has("stale-is-none")) {
      for (const name of partitions) this.#positions.delete(name);
      return this.#followGroup();
    }
    for (const { name, partitions = [] } of topics)
      for (const { partitionIndex, committedOffset: offset = -1n } of partitions)
        if (offset >= 0n) this.#positions.set(`${name}-${partitionIndex}`, { offset, committed: offset });
  }

  /** Goes to the start of the log. */
  async #reset(partition: string, position: Position): Promise<void> {
    const topics = groupByTopic([partition]).map(({ name, indexes }) => ({
      name,
      partitions: [{ partitionIndex: indexes[0], timestamp: -2n }],
    }));
    const nodeId = this.#library.leaders.get(partition) ?? -1;
    const response = await this.#library.ask("ListOffsets", { replicaId: -1, topics }, nodeId);
    if (!response || findError(response)) this.#hasStaleMetadata = true;
    else position.offset = position.committed = response.topics![0]!.partitions![0]!.offset!;
  }

  async #fetch(nodeId: number, positions: ReadonlyMap<string, Position>): Promise<void> {
    const { needs, rack: rackId = "" } = this.#library.job;
    const topics = groupByTopic(positions.keys()).map(({ name, indexes }) => ({
      topic: name,
      partitions: indexes.map((partition) => ({
        partition,
        fetchOffset: positions.get(`${name}-${partition}`)!.offset,
        partitionMaxBytes: 1 << 20,
      })),
    }));
    const request = { topics, rackId, isolationLevel: Number(needs.includes("read-committed")) };
    const response = await this.#library.ask("Fetch", request, nodeId);
    if (!response) for (const position of positions.values()) position.readReplica = undefined;
    this.#hasStaleMetadata ||= !response || findError(response) !== 0;
    for (const { topic, partitions = [] } of response?.responses ?? [])
      for (const data of partitions)
        await this.#deliver(topic!, data, positions.get(`${topic}-${data.partitionIndex}`)!);
  }

  async #deliver(topic: string, data: FetchedPartition, position: Position): Promise<void> {
    const library = this.#library;
    const { seek, closeAfter, processingMs = 0 } = library.job;
    const { errorCode, partitionIndex: partition, preferredReadReplica = -1 } = data;
    if (errorCode === errorCodes.OFFSET_OUT_OF_RANGE && position.readReplica === undefined) delete position.offset;
    if (errorCode || preferredReadReplica >= 0) position.readReplica = errorCode ? undefined : preferredReadReplica;
    if (errorCode) return;
    const { records, nextOffset } = readPartition(data as Parameters<typeof readPartition>[0], position.offset!);
    for (const { offset, timestamp, key, value, headers } of records.slice(Number(library.has("skips-records")))) {
      if (this.#deliveredCount === closeAfter) return;
      const content = { timestamp: Number(timestamp), key: toHex(key), value: toHex(value) };
      const hexHeaders = headers.map((header) => ({ key: header.key, value: toHex(header.value) }));
      library.print({
        event: "record",
        topic,
        partition: partition!,
        offset: `${offset + BigInt(library.has("high-offsets"))}`,
        ...changeRecord(library, { ...content, headers: hexHeaders }),
      });
      this.#deliveredCount++;
      position.offset = offset + 1n;
      await library.pause(processingMs);
      if (this.#hasSought || seek?.topic !== topic || seek.partition !== partition || seek.after !== `${offset}`)
        continue;
      this.#hasSought = true;
      position.offset = BigInt(seek.to);
      return library.print({ event: "seeked" });
    }
    position.offset = nextOffset;
  }

  async #commit(): Promise<void> {
    const library = this.#library;
    const moved = new Map(
      [...this.#positions].filter(([, { offset, committed }]) => offset !== undefined && offset !== committed),
    );
    if (moved.size === 0) return;
    const topics = groupByTopic(moved.keys()).map(({ name, indexes }) => ({
      name,
      partitions: indexes.map((index) => ({
        partitionIndex: index,
        committedOffset: moved.get(`${name}-${index}`)!.offset! - BigInt(library.has("commits-last-offset")),
      })),
    }));
    if (findError(await library.callCoordinator("OffsetCommit", { ...this.#membership.identity, topics }))) return;
    for (const position of moved.values()) position.committed = position.offset!;
    for (const { name: topic, partitions } of library.job.needs.includes("commit") ? topics : [])
      for (const { partitionIndex: partition, committedOffset } of partitions)
        library.print({ event: "committed", topic, partition, offset: `${committedOffset}` });
  }
}
