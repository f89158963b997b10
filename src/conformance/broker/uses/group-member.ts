import { setTimeout as sleep } from "node:timers/promises";
import { defaultCatalog } from "../../../core/catalog/index.ts";
import { type ApiName, errorCodes } from "../../../core/messages/index.ts";
import { encodeUtf8, fromHex, Writer } from "../../../core/wire/index.ts";
import type { Body } from "../check.ts";
import type { CallResult, ImitatedClient } from "./imitated-client.ts";
import { blame, isOver, PAUSE_MS, UseProblem } from "./problem.ts";
import type { MemberBytes } from "./profile.ts";

/** What a member got in one generation. */
export interface Membership {
  generationId: number;
  partitions: readonly number[];
}

/** Keeps an imitated consumer in its group, with the classic protocol. */
export class ImitatedMember {
  readonly client: ImitatedClient;
  /** Undefined while it joins, and until a heartbeat has succeeded. */
  membership: Membership | undefined;
  /** Why it last had to join again. */
  lastRebalance: UseProblem | undefined;
  isStopped = false;
  readonly #partitionCount: number;
  #lastCallAt = 0;

  constructor(client: ImitatedClient, partitionCount: number) {
    this.client = client;
    this.#partitionCount = partitionCount;
  }

  /** Joins, sends heartbeats and joins again, until the member stops or the time is up. */
  async stayInGroup(): Promise<void> {
    const { clock } = this.client.stage;
    await this.#joinAndBeat().catch((error) => {
      // The deadline can interrupt a request that was only just sent. That isn't the broker's fault.
      const isCutOff = error instanceof UseProblem && isOver(clock) && Date.now() - this.#lastCallAt < clock.lastingMs;
      if (!isCutOff) throw error;
    });
  }

  async #joinAndBeat(): Promise<void> {
    const staysOn = (): boolean => !this.isStopped && !isOver(this.client.stage.clock);
    while (staysOn()) {
      const membership = await this.#join();
      while (membership && staysOn()) {
        const { errorCode } = await this.call("Heartbeat", { generationId: membership.generationId });
        if (errorCode !== 0) break;
        this.membership = membership;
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
    this.#lastCallAt = Date.now();
    return client.persist(async () => {
      const body = { groupId: client.name, memberId: client.memberId, ...request };
      const result = await client.call(await client.findCoordinator("group"), api, body, {
        isMember: true,
        purpose: "group",
      });
      if (result.errorCode === errorCodes.UNKNOWN_MEMBER_ID) this.client.memberId = "";
      if (result.errorCode !== 0) {
        const error = defaultCatalog().findError(result.errorCode)!.name;
        this.lastRebalance = blame(result.call, "unclear", `returned ${error}`, { symptom: { kind: "error", error } });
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

  async #join(): Promise<Membership | undefined> {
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
    if (members.some(({ metadata }: Body) => Buffer.compare(metadata, protocol.metadata) !== 0))
      throw joined.lacks("metadata", "the subscriptions that the members sent");
    const memberIds: string[] = leader === this.client.memberId ? members.map(({ memberId }: Body) => memberId) : [];
    if (leader === this.client.memberId && !memberIds.includes(leader))
      throw joined.lacks("members", "the leader among the members");
    const assignments = memberIds.map((memberId, place) => ({
      memberId,
      assignment: this.#writeAssignment(place, memberIds.length),
    }));
    const synced = await this.call("SyncGroup", { generationId, protocolType: "consumer", protocolName, assignments });
    if (synced.errorCode !== 0) return undefined;
    const isOtherProtocol =
      [joined, synced].some(({ body }) => (body.protocolType ?? "consumer") !== "consumer") ||
      (synced.body.protocolName ?? protocolName) !== protocolName;
    if (isOtherProtocol) throw synced.lacks("protocolType", "the group's protocol type and name");
    return { generationId, partitions: this.#readAssignment(synced) };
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

  /** A use has one or two members, so a leader can only have written three assignments. */
  #readAssignment({ body, lacks }: CallResult): number[] {
    const places = [
      [0, 1],
      [0, 2],
      [1, 2],
    ] as const;
    const place = places.find(
      ([index, count]) => Buffer.compare(this.#writeAssignment(index, count), body.assignment) === 0,
    );
    if (!place) throw lacks("assignment", "the assignment that the leader sent");
    return this.#listPartitions(place[0], place[1]);
  }
}

/** Writes a subscription to one topic, or an assignment of its partitions. */
function writeMemberBytes({ version, end }: MemberBytes, topic: string, partitions?: readonly number[]): Uint8Array {
  const writer = new Writer();
  writer.int16(version);
  writer.int32(1);
  writer.int16(topic.length);
  writer.raw(encodeUtf8(topic));
  for (const number of partitions ? [partitions.length, ...partitions] : []) writer.int32(number);
  writer.raw(fromHex(end.replaceAll(" ", ""))!);
  return writer.finish();
}
