import { setTimeout as sleep } from "node:timers/promises";
import { defaultCatalog } from "../../../core/catalog/index.ts";
import { type ApiName, errorCodes } from "../../../core/messages/index.ts";
import { isOver, PAUSE_MS } from "../imitation/clock.ts";
import type { CallResult, ImitatedClient } from "../imitation/imitated-client.ts";
import { blame, UseProblem } from "../imitation/problem.ts";
import type { Body } from "../model/check.ts";
import { readAssignedPartitions, readSubscribedTopics, writeMemberBytes } from "./member-bytes.ts";

/** What a member got in one generation. */
export interface Membership {
  generationId: number;
  partitions: readonly number[];
  isLeader: boolean;
  /** The JoinGroup that named the leader. */
  joined: CallResult;
  /** The SyncGroup that assigned them. */
  synced: CallResult;
  /** Its last Heartbeat. */
  heartbeat: CallResult;
}

/** Keeps an imitated consumer in its group, with the classic protocol. */
export class ImitatedMember {
  readonly client: ImitatedClient;
  /** Undefined while it joins, and until a heartbeat has succeeded. */
  membership: Membership | undefined;
  /** Why it last had to join again. */
  lastRebalance: UseProblem | undefined;
  /** How many responses it got from its coordinator. */
  responseCount = 0;
  isStopped = false;
  readonly #partitionCount: number;

  constructor(client: ImitatedClient, partitionCount: number) {
    this.client = client;
    this.#partitionCount = partitionCount;
  }

  /** Joins, sends heartbeats and joins again, until the member stops or the time is up. */
  async stayInGroup(): Promise<void> {
    const staysOn = (): boolean => !this.isStopped && !isOver(this.client.stage.clock);
    while (staysOn()) {
      const membership = await this.#join();
      while (membership && staysOn()) {
        const heartbeat = await this.call("Heartbeat", { generationId: membership.generationId });
        if (heartbeat.errorCode !== 0) break;
        this.membership = { ...membership, heartbeat };
        await sleep(PAUSE_MS);
      }
      if (this.isStopped) return;
      this.membership = undefined;
      await sleep(PAUSE_MS / 2);
    }
  }

  /** Sends a request to the coordinator. The result can have an error that makes the member join again. */
  call(api: ApiName, request: Body): Promise<CallResult> {
    const { client } = this;
    return client.persist(async () => {
      const body = { groupId: client.name, memberId: client.memberId, ...request };
      const result = await client.call(await client.findCoordinator("group"), api, body, {
        isMember: true,
        purpose: "group",
      });
      this.responseCount++;
      if (result.errorCode === errorCodes.UNKNOWN_MEMBER_ID) this.client.memberId = "";
      // Kafka gives a new member its ID with this error.
      const isHandshake = result.errorCode === errorCodes.MEMBER_ID_REQUIRED && !body.memberId && result.body.memberId;
      if (result.errorCode !== 0 && !isHandshake) {
        const error = defaultCatalog().findError(result.errorCode)!.name;
        this.lastRebalance = blame(result.call, "stops", `returned ${error}`, {
          symptom: { kind: "error", error },
          isNewStop: true,
        });
      }
      return result;
    });
  }

  /** Ends its heartbeats. */
  stop(): void {
    this.isStopped = true;
  }

  /** Leaves the group. Like real clients, it ignores any error. */
  async leave(): Promise<void> {
    const { client } = this;
    const { memberId } = client;
    if (!client.shares("LeaveGroup")) return;
    const request = { groupId: client.name, memberId, members: [{ memberId, reason: client.profile.leaveReason }] };
    try {
      await client.call(await client.findCoordinator("group"), "LeaveGroup", request, { purpose: "group" });
    } catch (error) {
      if (!(error instanceof UseProblem)) throw error;
    }
  }

  async #join(): Promise<Omit<Membership, "heartbeat"> | undefined> {
    const { name, profile } = this.client;
    const protocols = Object.entries(profile.assignors).map(([assignor, bytes]) => ({
      name: assignor,
      metadata: writeMemberBytes(bytes, name),
    }));
    const joined = await this.call("JoinGroup", { protocolType: "consumer", protocols });
    if ([0, errorCodes.MEMBER_ID_REQUIRED].includes(joined.errorCode)) this.client.memberId = joined.body.memberId;
    if (joined.errorCode !== 0) return undefined;
    const { generationId, protocolName, leader, members } = joined.body;
    const protocol = protocols.find((candidate) => candidate.name === protocolName);
    if (!protocol) throw joined.lacks("protocolName", "one of the member's assignors");
    for (const { metadata } of members) {
      if (Buffer.compare(metadata, protocol.metadata) === 0) continue;
      if (!readSubscribedTopics(metadata).includes(name))
        this.client.stopOrGoOn(joined.lacks("metadata", "the subscriptions that the members sent"));
      this.client.goOn();
    }
    const isLeader = leader === this.client.memberId;
    const memberIds: string[] = isLeader ? members.map(({ memberId }: Body) => memberId) : [];
    if (isLeader && !memberIds.includes(leader)) throw joined.lacks("members", "the leader among the members");
    const assignments = memberIds.map((memberId, place) => ({
      memberId,
      assignment: this.#writeAssignment(place, memberIds.length),
    }));
    const synced = await this.call("SyncGroup", { generationId, protocolType: "consumer", protocolName, assignments });
    if (synced.errorCode !== 0) return undefined;
    const isOtherProtocol =
      [joined, synced].some(({ body }) => (body.protocolType ?? "consumer") !== "consumer") ||
      (synced.body.protocolName ?? protocolName) !== protocolName;
    if (isOtherProtocol) this.client.goOn(synced.oddlyLacks("protocolType", "the group's protocol type and name"));
    return { generationId, partitions: this.#readAssignment(synced), isLeader, joined, synced };
  }

  #listPartitions(place: number, memberCount: number): number[] {
    return Array.from({ length: this.#partitionCount }, (_, index) => index).filter(
      (index) => index % memberCount === place,
    );
  }

  #writeAssignment(place: number, memberCount: number): Uint8Array {
    const { profile, name } = this.client;
    return writeMemberBytes(profile.assignment, name, this.#listPartitions(place, memberCount));
  }

  /** A broker may assign the partitions itself. A member that gets no bytes waits for the next rebalance. */
  #readAssignment({ body, lacks }: CallResult): number[] {
    const partitions = body.assignment.length === 0 ? [] : readAssignedPartitions(body.assignment, this.client.name);
    if (!partitions || partitions.some((index) => index < 0 || index >= this.#partitionCount))
      throw lacks("assignment", "the assignment that the leader sent");
    // A use has one or two members, so a leader can only have written three assignments.
    const sent = [this.#writeAssignment(0, 1), this.#writeAssignment(0, 2), this.#writeAssignment(1, 2)];
    if (!sent.some((bytes) => Buffer.compare(bytes, body.assignment) === 0)) this.client.goOn();
    return partitions;
  }
}
