import { errorCodes, message } from "../../../../src/core/messages/index.ts";
import { assignPartitions, listTopics, namePartitions } from "./assignor.ts";
import { groupByTopic, type Library } from "./library.ts";

interface AssignmentChange {
  kept: readonly string[];
  assigned: readonly string[];
  isFenced?: boolean;
}

/** A consumer's place in group `g`. */
export interface Membership {
  /** The fields that name the member in a commit. */
  readonly identity: object;
  /** Sends a heartbeat, and joins if it must. Returns the partitions that it has now, unless they are the same. */
  update(owned: readonly string[]): Promise<AssignmentChange | undefined>;
  leave(): Promise<unknown>;
}

/** A member of a classic group. */
export class ClassicMembership implements Membership {
  readonly #library: Library;
  #memberId = "";
  #generationId = -1;
  #mustJoin = true;
  /** The number of partitions in the metadata when it last led the group. */
  #ledCount: number | undefined;

  constructor(library: Library) {
    this.#library = library;
  }

  get identity(): object {
    return {
      memberId: this.#memberId,
      generationId: this.#generationId,
      generationIdOrMemberEpoch: this.#generationId,
      groupInstanceId: this.#library.job.instanceId ?? null,
    };
  }

  async update(owned: readonly string[]) {
    const library = this.#library;
    const hasNewPartitions = (this.#ledCount ?? Infinity) < library.leaders.size;
    const mustJoin = this.#mustJoin || hasNewPartitions;
    const { errorCode } = mustJoin ? {} : await library.callCoordinator("Heartbeat", this.identity);
    if (errorCode === 0) return undefined;
    if (errorCode === errorCodes.FENCED_INSTANCE_ID) throw new Error("another process has this instance ID");
    const isCooperative = library.job.assignor === "cooperative-sticky";
    const held = isCooperative && errorCode !== errorCodes.UNKNOWN_MEMBER_ID ? owned : [];
    let assigned: string[] | undefined;
    while (!assigned) assigned = await this.#join(held);
    const kept = held.filter((name) => assigned.includes(name));
    this.#mustJoin = kept.length < held.length;
    return { kept, assigned };
  }

  leave(): Promise<unknown> {
    return this.#library.callCoordinator("LeaveGroup", { ...this.identity, members: [this.identity] });
  }

  async #join(held: readonly string[]): Promise<string[] | undefined> {
    const library = this.#library;
    const { assignor = "range", topics } = library.job;
    const subscription = { topics, ownedPartitions: listTopics(held), generationId: this.#generationId };
    const protocols = [{ name: assignor, metadata: message("ConsumerProtocolSubscription", 3).encode(subscription) }];
    const joined = await library.callCoordinator("JoinGroup", { ...this.identity, protocols });
    this.#memberId = joined.errorCode === errorCodes.UNKNOWN_MEMBER_ID ? "" : joined.memberId!;
    if (joined.errorCode) return void (await library.pause(1));
    this.#generationId = joined.generationId!;
    const leads = joined.leader === joined.memberId && !joined.skipAssignment;
    this.#ledCount = leads ? library.leaders.size : undefined;
    const plan = leads ? assignPartitions(assignor, joined.members!, [...library.leaders.keys()]) : [];
    const assignments = Array.from(plan, ([memberId, names]) => ({
      memberId,
      assignment: message("ConsumerProtocolAssignment", 0)
        .encode({ assignedPartitions: listTopics(names) })
        .subarray(0, library.has("no-user-data") ? -4 : library.has("short-assignment") ? -5 : undefined),
    }));
    const request = { ...this.identity, protocolName: assignor, assignments };
    const { errorCode, assignment: bytes } = await library.callCoordinator("SyncGroup", request);
    if (errorCode) return undefined;
    if (bytes!.length === 0) return [];
    return namePartitions(
      message("ConsumerProtocolAssignment", 3).decodeAt(Buffer.concat([bytes!, Buffer.alloc(5)]), 0, bytes!.length + 5)
        .value.assignedPartitions,
    );
  }
}

/** A member with `group.protocol=consumer`. */
export class HeartbeatMembership implements Membership {
  readonly #library: Library;
  #epoch = 0;
  #reported = "";

  constructor(library: Library) {
    this.#library = library;
  }

  get identity(): object {
    return { memberId: "member", memberEpoch: this.#epoch, generationIdOrMemberEpoch: this.#epoch };
  }

  async update(owned: readonly string[]) {
    const { cluster, job } = this.#library;
    const topicPartitions = groupByTopic(owned).map(({ name, indexes }) => ({
      topicId: cluster.findTopic({ name })!.topicId,
      partitions: indexes,
    }));
    // With all fields, it gets its assignment again, in case a response was lost.
    const all = { rebalanceTimeoutMs: 5000, subscribedTopicNames: job.topics, topicPartitions };
    const changes = this.#reported === owned.join() ? {} : { topicPartitions };
    const fields = this.#library.has("only-changes") ? changes : all;
    const request = { ...this.identity, ...(this.#epoch === 0 ? { ...all, topicPartitions: [] } : fields) };
    this.#reported = owned.join();
    const { errorCode, memberEpoch, assignment } = await this.#library.callCoordinator(
      "ConsumerGroupHeartbeat",
      request,
    );
    this.#epoch = errorCode ? 0 : memberEpoch!;
    if (errorCode) return { kept: [], assigned: [], isFenced: true };
    if (!assignment) return undefined;
    const assigned = assignment.topicPartitions!.flatMap(({ topicId, partitions }) =>
      partitions!.map((index) => `${cluster.findTopic({ topicId })!.name}-${index}`),
    );
    return { kept: owned.filter((name) => assigned.includes(name)), assigned };
  }

  leave(): Promise<unknown> {
    return this.#library.callCoordinator("ConsumerGroupHeartbeat", { ...this.identity, memberEpoch: -1 });
  }
}
