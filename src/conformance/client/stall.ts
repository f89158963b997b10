import { groupsOf } from "../../core/collections/index.ts";
import { isError, type Transcript } from "./transcript.ts";

/** What a client has done since its last progress, when it has stalled or stopped. */
export interface Stall {
  /** The exchange that keeps coming back. */
  loop?: StallLoop | undefined;
  /** Whether it has only sent heartbeats without some fields since one failed. */
  owesFullHeartbeat?: boolean;
  /** The API of the last request that a fault has hit. */
  faultApi?: string | undefined;
  /** The library's last error, unless a result has followed it. */
  libraryError?: string | undefined;
}

interface StallLoop {
  api: string;
  /** The name of the error in the responses. */
  error?: string;
  /** The rules that say how to get out of it, the most general first. */
  rules: readonly string[];
}

/** How often an error or a request must come back to name a stall. */
const MIN_REPEATS = { error: 3, request: 5 };

/** The rules that say what to do after an error, the most general first. */
export const ERROR_RULES: Readonly<Record<string, readonly string[]>> = {
  OFFSET_OUT_OF_RANGE: ["reset-out-of-range", "follower-out-of-range", "detect-truncation", "int64-exact"],
  NOT_LEADER_OR_FOLLOWER: ["follow-leader", "send-to-leader", "match-by-name", "leave-read-replica"],
  NOT_COORDINATOR: ["follow-coordinator"],
  UNKNOWN_MEMBER_ID: ["rejoin-unknown-member", "rejoin-when-fenced"],
  REBALANCE_IN_PROGRESS: ["rejoin-on-rebalance"],
  ILLEGAL_GENERATION: ["rejoin-old-generation"],
  FENCED_MEMBER_EPOCH: ["rejoin-when-fenced"],
  FETCH_SESSION_ID_NOT_FOUND: ["session-lost"],
  INVALID_FETCH_SESSION_EPOCH: ["session-lost", "session-epoch"],
};

/** Finds the error that keeps coming back since a time, or else the request. */
export function findStallLoop(transcript: Transcript, since: number): StallLoop | undefined {
  const refusals = transcript.listAttempts(since).filter((line) => isError(line) && line.source!.errorCode !== 0);
  const [commonest] = groupsOf(refusals, ({ source }) => `${source!.partition} ${source!.errorCode}`)
    .filter(({ length }) => length >= MIN_REPEATS.error)
    .sort((a, b) => b.length - a.length);
  if (commonest) {
    const { api, source } = commonest[0];
    return { api, error: source!.result, rules: ERROR_RULES[source!.result] ?? [] };
  }
  // A loop can have several requests, and timing decides which of them is the commonest.
  const [repeated] = transcript
    .listRepetitions(since)
    .filter(({ count }) => count >= MIN_REPEATS.request)
    .sort((a, b) => a.api.localeCompare(b.api));
  return (
    repeated && { api: repeated.api, rules: repeated.isInsideBatch ? ["next-offset", "skip-earlier-records"] : [] }
  );
}

/** Whether heartbeats have followed the last failed one, but none with all fields. */
export function owesFullHeartbeat({ calls }: Transcript): boolean {
  const heartbeats = calls.filter(({ api }) => api === "ConsumerGroupHeartbeat");
  const failedIndex = heartbeats.findLastIndex(
    ({ delivery, lines }) => !["whole", "byte-by-byte"].includes(delivery) || lines.some(({ errorCode }) => errorCode),
  );
  const later = failedIndex < 0 ? [] : heartbeats.slice(failedIndex + 1);
  return later.length > 0 && !later.some(({ isFullHeartbeat }) => isFullHeartbeat);
}

/** Lists the rules that say how to get out of a stall, the most general first. */
export function listStallRules({ loop, owesFullHeartbeat }: Stall): readonly string[] | undefined {
  return owesFullHeartbeat && !loop?.error ? ["full-heartbeat"] : loop?.rules;
}
