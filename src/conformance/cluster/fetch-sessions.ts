import { errorCodes } from "../../core/messages/index.ts";
import type { AnyRequest } from "./bodies.ts";

type FetchTopic = AnyRequest<"Fetch">["topics"][number];

/** A partition that a client fetches. */
export type SessionPartition = FetchTopic["partitions"][number] & {
  reference: { topic: string | undefined; topicId: string | undefined };
  /** What the session's last response said about it. */
  knownState?: string | undefined;
};

interface Session {
  nodeId: number;
  nextEpoch: number;
  partitions: Map<string, SessionPartition>;
}

const MAX_SESSIONS = 1000;

/** The fetch sessions of all nodes. @source Kafka 4.3.1, `FetchManager.newContext` */
export class FetchSessionCache {
  /** The requests that continued a session. */
  incrementalCount = 0;
  readonly #sessions = new Map<number, Session>();
  #lastId = 70_000;

  /** Forgets all sessions, as a full cache does. */
  evict(): void {
    this.#sessions.clear();
  }

  /** Applies a request to its session, and returns all partitions to read. */
  update(
    request: AnyRequest<"Fetch">,
    nodeId: number,
  ): { errorCode?: number; sessionId: number; partitions: SessionPartition[] } {
    const { sessionId = 0, sessionEpoch = -1 } = request;
    if (sessionEpoch === 0 || sessionEpoch === -1) {
      if (this.#sessions.get(sessionId)?.nodeId === nodeId) this.#sessions.delete(sessionId);
      const session: Session = { nodeId, nextEpoch: 1, partitions: new Map() };
      const isKept = sessionEpoch === 0 && this.#sessions.size < MAX_SESSIONS;
      if (isKept) this.#sessions.set(++this.#lastId, session);
      return { sessionId: isKept ? this.#lastId : 0, partitions: applyChanges(session, request.topics, []) };
    }
    const session = this.#sessions.get(sessionId);
    if (session?.nodeId !== nodeId)
      return { errorCode: errorCodes.FETCH_SESSION_ID_NOT_FOUND, sessionId: 0, partitions: [] };
    if (session.nextEpoch !== sessionEpoch)
      return { errorCode: errorCodes.INVALID_FETCH_SESSION_EPOCH, sessionId: 0, partitions: [] };
    session.nextEpoch++;
    this.incrementalCount++;
    const partitions = applyChanges(session, request.topics, request.forgottenTopicsData);
    if (partitions.length === 0) this.#sessions.delete(sessionId);
    return { sessionId: partitions.length === 0 ? 0 : sessionId, partitions };
  }
}

function applyChanges(
  session: Session,
  changed: readonly FetchTopic[],
  forgotten: AnyRequest<"Fetch">["forgottenTopicsData"],
): SessionPartition[] {
  for (const { topic, topicId, partitions } of changed)
    for (const fetched of partitions) {
      const key = `${topic ?? topicId} ${fetched.partition}`;
      const knownState = session.partitions.get(key)?.knownState;
      session.partitions.set(key, { ...fetched, reference: { topic, topicId }, knownState });
    }
  for (const { topic, topicId, partitions } of forgotten ?? [])
    for (const index of partitions) session.partitions.delete(`${topic ?? topicId} ${index}`);
  return [...session.partitions.values()];
}
