import type { StructValue } from "../../core/layout/index.ts";
import { apiKeys, errorCodes } from "../../core/messages/index.ts";
import type { RuledRequest, SessionTopics, ShareSession } from "./fault-plan.ts";
import { applyChanges, FetchSessions } from "./fetch-sessions.ts";
import { keptName } from "./sender.ts";
import { withPartitions } from "./share-partitions.ts";
import { entriesAt } from "./split-entries.ts";

/** The epoch of the request that closes a share session. */
export const FINAL_EPOCH = -1;

/** Tracks share sessions as their clients see them. A member has one on each broker. */
export class ShareSessions {
  readonly #partitions = new FetchSessions();
  readonly #sessions = new WeakMap<SessionTopics, ShareSession>();

  /** Returns the session of a ShareFetch or ShareAcknowledge request, after the request's changes. */
  update(broker: string, { api, body }: RuledRequest): ShareSession {
    const id = JSON.stringify([body.groupId, body.memberId].map((name) => keptName(String(name))));
    const known = this.#partitions.take(broker, id);
    const isFetch = api.apiKey === apiKeys.ShareFetch;
    const isOpening = isFetch && body.shareSessionEpoch === 0;
    const topics: SessionTopics = (!isOpening && known) || new Map();
    if (isFetch) applyChanges(topics, body);
    this.#partitions.keep(broker, id, topics);
    return this.#sessions.getOrInsert(topics, { topics, refusal: undefined, isNarrowed: false });
  }
}

/**
 * Returns the error for a request that goes on in a refused session. A broker closes a session whatever its epoch is.
 * @source SharePartitionManager.newContext
 */
export function refusalOf({ refusal }: ShareSession, { shareSessionEpoch }: StructValue): number | undefined {
  return shareSessionEpoch === FINAL_EPOCH && refusal === errorCodes.INVALID_SHARE_SESSION_EPOCH ? undefined : refusal;
}

/** Returns a ShareFetch request that names all partitions of its session. */
export function fullShareFetch(request: StructValue, { topics }: ShareSession): StructValue {
  const places = [...topics].flatMap(([topicId, partitions]) =>
    Array.from(partitions, (partitionIndex) => ({ topicId, partitionIndex })),
  );
  return { ...request, topics: withPartitions(entriesAt(request, "topics"), places) };
}
