import { sumOf } from "../../core/collections/index.ts";
import { hasTrait } from "../../core/error-traits/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import { apiKeys, errorCodes } from "../../core/messages/index.ts";
import type { BodyPlan, RuledRequest, ShareSession } from "./fault-plan.ts";
import type { Rule } from "./rule.ts";
import { chosenPartitions, type SharePartition, withPartitions } from "./share-partitions.ts";
import { FINAL_EPOCH } from "./share-sessions.ts";
import { entriesAt } from "./split-entries.ts";

/** Where a broker gives up on a share request, in the order of its checks. `acknowledgements` lets the fetch go on. */
type Stage = "request" | "session" | "response" | "partition" | "acknowledgements";

/** The stage of errors that their traits don't place. @source Kafka 4.4.0, KafkaApis.handleShareFetchRequest */
const STAGES: ReadonlyMap<number, Stage> = new Map([
  [errorCodes.UNSUPPORTED_VERSION, "request"],
  [errorCodes.INVALID_REQUEST, "request"],
  [errorCodes.GROUP_AUTHORIZATION_FAILED, "request"],
  [errorCodes.SHARE_SESSION_NOT_FOUND, "session"],
  [errorCodes.INVALID_SHARE_SESSION_EPOCH, "session"],
  [errorCodes.KAFKA_STORAGE_ERROR, "partition"],
  [errorCodes.CORRUPT_MESSAGE, "partition"],
  [errorCodes.INVALID_RECORD_STATE, "acknowledgements"],
]);

/** The defaults would name broker 0 as the new leader. */
const UNKNOWN_LEADER: StructValue = { currentLeader: { leaderId: -1, leaderEpoch: -1 } };

/**
 * Fails a ShareFetch or ShareAcknowledge request. Without `after`, the failed part acquires and acknowledges nothing.
 * The broker still gets the rest of each request that raises the session's epoch.
 */
export function planShareError(rule: Rule, target: RuledRequest, session: ShareSession): BodyPlan | undefined {
  const stage = stageOf(rule);
  if (stage === "partition" || stage === "acknowledgements") return failPartitions(rule, target, session, stage);
  const edit = (): StructValue => ({ errorCode: rule.amount });
  if (rule.when === "after") return { edit };
  if (stage === "session") session.refusal = rule.amount;
  if (stage !== "response") return { edit, forward: null };
  const topics = entriesAt(target.body, "topics").map((topic) => ({
    ...topic,
    partitions: entriesAt(topic, "partitions").map(withoutAcknowledgements),
  }));
  const forward = { ...target.body, topics };
  return { edit, forward: fetches(target) ? withoutRecords(forward) : forward };
}

function stageOf({ amount: code, level, filter, partitions }: Rule): Stage {
  const byTrait = hasTrait(code, "aboutEntry") ? "partition" : "response";
  const stage = STAGES.get(code) ?? (hasTrait(code, "aboutSession") ? "request" : byTrait);
  if (stage === "partition" || stage === "acknowledgements") return level === "top" ? "response" : stage;
  const namesEntries = Boolean(filter.topic || partitions) && !hasTrait(code, "aboutSession");
  return (level ? level === "entry" : namesEntries) ? "partition" : stage;
}

function failPartitions(rule: Rule, target: RuledRequest, session: ShareSession, stage: Stage): BodyPlan | undefined {
  const { api, body } = target;
  const code = rule.amount;
  const chosen = chosenPartitions(rule, target);
  const unacknowledged = chosen.filter(({ entry }) => entriesAt(entry, "acknowledgementBatches").length > 0);
  const isInSession = ({ topicId, partitionIndex }: SharePartition): boolean =>
    session.topics.get(topicId)?.has(partitionIndex) ?? false;
  const unfetched = stage === "partition" && fetches(target) ? chosen.filter(isInSession) : [];
  if (unacknowledged.length + unfetched.length === 0) return undefined;

  const error = { errorCode: code, ...(hasTrait(code, "leaderMoved") && UNKNOWN_LEADER) };
  const records = new Uint8Array(0);
  const refuse = (entry: StructValue): StructValue =>
    api.apiKey === apiKeys.ShareFetch ? { records, ...entry, acknowledgeErrorCode: code } : { ...entry, ...error };
  const fail = (entry: StructValue): StructValue => ({ ...entry, ...error, records, acquiredRecords: [] });
  const edit = (response: StructValue): StructValue | undefined => {
    if (response.errorCode) return undefined;
    const refused = withPartitions(entriesAt(response, "responses"), unacknowledged, refuse);
    return { ...response, responses: withPartitions(refused, unfetched, fail) };
  };
  if (rule.when === "after") return { edit };
  const topics = withPartitions(entriesAt(body, "topics"), unacknowledged, withoutAcknowledgements);
  return { edit, forward: withoutFetching({ ...body, topics }, unfetched, session) };
}

function withoutAcknowledgements(entry: StructValue): StructValue {
  return { ...entry, acknowledgementBatches: [] };
}

/** Makes a ShareFetch ask for nothing. Version 0 only has a limit in bytes. */
function withoutRecords(request: StructValue): StructValue {
  return { ...request, ["maxRecords" in request ? "maxRecords" : "maxBytes"]: 0 };
}

/** Keeps a ShareFetch from acquiring records of some partitions. The others still deliver theirs. */
function withoutFetching(request: StructValue, failed: readonly SharePartition[], session: ShareSession): StructValue {
  if (failed.length === 0) return request;
  if (failed.length === sumOf([...session.topics.values()], ({ size }) => size)) return withoutRecords(request);
  session.isNarrowed = true;
  const keys = new Set(failed.map(({ topicId, partitionIndex }) => `${topicId} ${partitionIndex}`));
  const topics = entriesAt(request, "topics").map((topic) => ({
    ...topic,
    partitions: entriesAt(topic, "partitions").filter((one) => !keys.has(`${topic.topicId} ${one.partitionIndex}`)),
  }));
  const forgotten = failed.map(({ topicId, partitionIndex }) => ({ topicId, partitions: [partitionIndex] }));
  return { ...request, topics, forgottenTopicsData: [...entriesAt(request, "forgottenTopicsData"), ...forgotten] };
}

/** A ShareFetch that renews locks or closes its session only acknowledges. */
function fetches({ api, body }: RuledRequest): boolean {
  return api.apiKey === apiKeys.ShareFetch && !body.isRenewAck && body.shareSessionEpoch !== FINAL_EPOCH;
}
