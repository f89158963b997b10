import type { StructValue } from "../../core/layout/index.ts";
import type { SessionTopics } from "./fault-plan.ts";
import { entriesAt } from "./split-entries.ts";

/** Beyond about this many partitions, the sessions that were idle longest are forgotten. */
const MAX_WEIGHT = 1_000_000;

/** Tracks the partitions of fetch sessions, because incremental requests and responses leave out idle ones. */
export class FetchSessions {
  readonly #sessions = new Map<string, { topics: SessionTopics; weight: number }>();
  #weight = 0;

  /** Takes out a request's session and applies its changes. */
  update(broker: string, request: StructValue): SessionTopics {
    const known = this.take(broker, request.sessionId as number);
    const topics: SessionTopics = (Number(request.sessionEpoch) > 0 && known) || new Map();
    applyChanges(topics, request);
    if (topics === known) this.keep(broker, request.sessionId as number, topics);
    return topics;
  }

  /** Removes a session, and returns it. */
  take(broker: string, sessionId: number | string): SessionTopics | undefined {
    return this.#remove(`${broker} ${sessionId}`);
  }

  /** Stores a session under its ID. 0 means that the broker has made none. */
  keep(broker: string, sessionId: number | string, topics: SessionTopics): void {
    if (sessionId === 0) return;
    let weight = 20;
    for (const [name, partitions] of topics) weight += 10 + (name.length >> 4) + partitions.size;
    this.take(broker, sessionId);
    this.#sessions.set(`${broker} ${sessionId}`, { topics, weight });
    this.#weight += weight;
    while (this.#weight > MAX_WEIGHT) this.#remove(this.#sessions.keys().next().value!);
  }

  #remove(key: string): SessionTopics | undefined {
    const session = this.#sessions.get(key);
    this.#sessions.delete(key);
    this.#weight -= session?.weight ?? 0;
    return session?.topics;
  }
}

/** Adds the partitions that a Fetch or ShareFetch request names, and removes those that it forgets. */
export function applyChanges(topics: SessionTopics, request: StructValue): void {
  for (const entry of entriesAt(request, "topics")) {
    const partitions = topics.getOrInsert(keyOf(entry), new Set());
    for (const { partition, partitionIndex } of entriesAt(entry, "partitions"))
      partitions.add((partition ?? partitionIndex) as number);
  }
  for (const entry of entriesAt(request, "forgottenTopicsData")) {
    for (const partition of entry.partitions as number[]) topics.get(keyOf(entry))?.delete(partition);
    if (topics.get(keyOf(entry))?.size === 0) topics.delete(keyOf(entry));
  }
}

/** Returns a Fetch request that names all partitions of its session. */
export function fullFetch(request: StructValue, version: number, session: SessionTopics): StructValue {
  const topics = [...session].map(([key, partitions]) => ({
    [version >= 13 ? "topicId" : "topic"]: key,
    partitions: [...partitions].map((partition) => ({ partition })),
  }));
  return { sessionId: request.sessionId, topics };
}

function keyOf({ topic, topicId }: StructValue): string {
  return (topic ?? topicId) as string;
}
