import type { StructValue } from "../../core/layout/index.ts";
import { apiKeys } from "../../core/messages/index.ts";
import { keptName } from "./sender.ts";

const MAX_GROUPS = 10_000;
const PROTOCOL_BY_API: ReadonlyMap<number, string> = new Map([
  [apiKeys.SyncGroup, "classic"],
  [apiKeys.Heartbeat, "classic"],
  [apiKeys.ConsumerGroupHeartbeat, "consumer"],
  [apiKeys.StreamsGroupHeartbeat, "streams"],
  [apiKeys.ShareGroupHeartbeat, "share"],
]);

/** Kafka's types of groups. */
export const GROUP_PROTOCOLS: readonly string[] = [...new Set(PROTOCOL_BY_API.values())];

/** Remembers the protocol of each group. A commit doesn't name it, but its possible errors depend on it. */
export class GroupProtocols {
  readonly #byGroup = new Map<string, string>();

  /** Whether the requests of an API show their group's protocol. */
  learnsFrom(apiKey: number): boolean {
    return PROTOCOL_BY_API.has(apiKey);
  }

  learn(apiKey: number, { groupId }: StructValue): void {
    const protocol = PROTOCOL_BY_API.get(apiKey);
    if (!protocol) return;
    this.#byGroup.set(keptName(groupId as string), protocol);
    if (this.#byGroup.size > MAX_GROUPS) this.#byGroup.delete(this.#byGroup.keys().next().value!);
  }

  /** Returns the protocol of a request's group, or undefined unless its sender is a member. */
  ofMember(request: StructValue): string | undefined {
    const { groupId, generationId, memberEpoch, generationIdOrMemberEpoch, shareSessionEpoch } = request;
    if (shareSessionEpoch !== undefined) return "share";
    const isMember = Number(generationId ?? memberEpoch ?? generationIdOrMemberEpoch) > 0;
    return isMember ? this.#byGroup.get(keptName(groupId as string)) : undefined;
  }
}
