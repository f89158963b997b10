import type { Catalog } from "../../../core/catalog/index.ts";
import { BoundedMap } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import { type Sighting, sightingOf } from "../measures/occurrences.ts";
import { Series } from "../measures/series.ts";
import type { Partition } from "../partitions/partition.ts";
import type { Partitions } from "../partitions/partitions.ts";
import { DescribedGroup } from "./described-group.ts";
import { descriptionsIn } from "./group-descriptions.ts";
import { nodeIdOf } from "./probe-client.ts";

const MAX_GROUPS = 20_000;
const MAX_OFFSETS = 200_000;
/** With these, a broker says that another one has the group, or none. */
const ELSEWHERE: readonly number[] = [errorCodes.NOT_COORDINATOR, errorCodes.COORDINATOR_NOT_AVAILABLE];

/** What coordinators tell a probe about their groups. */
export class DescribedGroups {
  readonly all: BoundedMap<string, DescribedGroup> = new BoundedMap(MAX_GROUPS);
  /** The error code of each broker's latest ListGroups response, by node ID. */
  readonly listings: Map<number, number> = new Map();
  readonly #catalog: Catalog;
  readonly #partitions: Partitions;
  #offsetCount = 0;

  constructor(catalog: Catalog, partitions: Partitions) {
    this.#catalog = catalog;
    this.#partitions = partitions;
  }

  get isFull(): boolean {
    return this.all.isFull || this.#offsetCount === MAX_OFFSETS;
  }

  /** The groups that the user asked for. */
  get named(): DescribedGroup[] {
    return [...this.all.values()].filter(({ isNamed }) => isNamed);
  }

  /** Notes that the user has asked for a group. */
  name(id: string): void {
    this.#at(id).isNamed = true;
  }

  add(exchange: Exchange): void {
    this.#addList(exchange);
    this.#addDescriptions(exchange);
    this.#addOffsets(exchange);
    this.#addShareOffsets(exchange);
  }

  #at(id: string): DescribedGroup {
    return this.all.at(id, () => new DescribedGroup(id));
  }

  #addList(exchange: Exchange): void {
    const { response } = bodiesOf(exchange, "ListGroups");
    const nodeId = nodeIdOf(exchange);
    if (!response || nodeId === undefined) return;
    this.listings.set(nodeId, response.errorCode);
    for (const { groupId, groupType } of response.groups) {
      const group = this.#at(groupId);
      group.type = groupType?.toLowerCase() || "classic";
      group.coordinator = nodeId;
    }
  }

  #addDescriptions(exchange: Exchange): void {
    const nodeId = nodeIdOf(exchange);
    // The probe can only ask for a group that no broker has listed if the user has named it.
    for (const id of bodiesOf(exchange, "DescribeGroups").request?.groups ?? []) if (!this.all.has(id)) this.name(id);
    for (const description of descriptionsIn(exchange, this.#catalog)) {
      const group = this.#at(description.groupId);
      const code = description.errorCode;
      if (code === 0 || code === errorCodes.GROUP_ID_NOT_FOUND) group.operations = description.authorizedOperations;
      // Some services don't list a group without members.
      if (code === 0 || (code === errorCodes.GROUP_ID_NOT_FOUND && !group.type)) group.coordinator = nodeId;
      if (code === 0) group.add(description, sightingOf(exchange));
      else if (!ELSEWHERE.includes(code)) group.error = { ...sightingOf(exchange), code, nodeId };
      else if (group.coordinator === nodeId) group.coordinator = undefined;
    }
  }

  #addOffsets(exchange: Exchange): void {
    const { request, response } = bodiesOf(exchange, "OffsetFetch");
    if (!request || !response) return;
    const sighting = sightingOf(exchange);
    const entries = response.groups ?? [
      { groupId: request.groupId!, topics: response.topics!, errorCode: response.errorCode ?? 0 },
    ];
    for (const { groupId, topics, errorCode } of entries) {
      const group = this.#at(groupId);
      group.offsetsError =
        errorCode ||
        topics.flatMap<{ errorCode: number }>(({ partitions }) => partitions).find((entry) => entry.errorCode)
          ?.errorCode;
      if (errorCode !== 0) continue;
      // In a sample, a partition without an offset has no commit.
      if (group.offsetsError === undefined) group.samples.add(sighting.time, 0, sighting.exchange);
      for (const topic of topics)
        for (const { partitionIndex, committedOffset, errorCode: own } of topic.partitions)
          if (own === 0) this.#addOffset(group, this.#partitions.at(topic, partitionIndex), committedOffset, sighting);
      if (topics.length > 0) this.#addIdleState(group);
    }
  }

  /** A group with offsets exists, even if its coordinator only lists and describes groups that have members. */
  #addIdleState(group: DescribedGroup): void {
    const { id, type, error, offsets } = group;
    const isUnlisted = !type && this.listings.get(error?.nodeId ?? -1) === 0;
    if (isUnlisted && error?.code === errorCodes.GROUP_ID_NOT_FOUND && offsets.size > 0)
      group.add({ groupId: id, errorCode: 0, groupState: "Empty", members: [] }, error);
  }

  /** Each partition of a share group has its own coordinator, so every broker is asked, and most have no offset. */
  #addShareOffsets(exchange: Exchange): void {
    const { request, response } = bodiesOf(exchange, "ReadShareGroupStateSummary");
    if (!request || !response) return;
    const sighting = sightingOf(exchange);
    const group = this.#at(request.groupId);
    for (const { topicId, partitions } of response.results)
      for (const { partition, errorCode, startOffset, deliveryCompleteCount = 0 } of partitions) {
        if (errorCode === errorCodes.CLUSTER_AUTHORIZATION_FAILED) group.offsetsError = errorCode;
        if (errorCode !== 0) continue;
        const own = this.#partitions.at({ topicId }, partition);
        const finished = startOffset + BigInt(Math.max(deliveryCompleteCount, 0));
        if (startOffset >= 0n) this.#addOffset(group, own, finished, sighting);
        else if (!group.unread.has(own) && this.#offsetCount < MAX_OFFSETS) {
          group.unread.set(own, new Series());
          this.#offsetCount++;
        }
        if (startOffset < 0n) group.unread.get(own)?.add(sighting.time, 0, sighting.exchange);
        else if (group.offsets.has(own)) group.starts.set(own, Number(startOffset));
      }
  }

  #addOffset(group: DescribedGroup, partition: Partition, offset: bigint, { time, exchange }: Sighting): void {
    if (offset < 0n) return;
    if (!group.offsets.has(partition) && this.#offsetCount < MAX_OFFSETS) {
      group.offsets.set(partition, new Series());
      this.#offsetCount++;
    }
    group.offsets.get(partition)?.add(time, Number(offset), exchange);
  }
}
