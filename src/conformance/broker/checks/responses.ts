/** How the steps of several series read a response. @module */

import { errorCodes } from "../../../core/messages/index.ts";
import type { Body, CheckStep, ResponseTo, Rows, SeriesState } from "../model/check.ts";
import { errorCodesIn } from "../model/observe.ts";

type MemberResponse = ResponseTo<"ConsumerGroupHeartbeat">;
type FindExemption = NonNullable<CheckStep["findExemption"]>;

/** Why a check of a refusal is absent. */
export const SERVED_ANYWHERE = "another broker serves this request too";
/** The default of `group.consumer.session.timeout.ms`. */
export const CONSUMER_SESSION_MS = 45_000;

/** Whether a response has no error at any level. */
export const hasNoError = (response: Body): boolean => errorCodesIn(response).length === 0;
/** Whether a response has an error at any level. */
export const hasAnyError = (response: Body): boolean => !hasNoError(response);

/** Returns a test for whether a response has this error at any level. */
export function hasError(errorCode: number): (response: Body) => boolean {
  return (response) => errorCodesIn(response).includes(errorCode);
}

/** Until the coordinator has finished a transaction, Kafka asks its producer to retry. */
export const isFinalForProducer = (response: Body): boolean => !hasError(errorCodes.NOT_ENOUGH_REPLICAS)(response);

/** Returns the partition in a Fetch response. */
export const findFetched = ({ responses }: ResponseTo<"Fetch">): Body | undefined => responses[0]?.partitions[0];
/** Whether the marker after a transaction's first two records is there. */
export const hasMarker = (response: ResponseTo<"Fetch">): boolean => findFetched(response)?.lastStableOffset > 2n;

/** Returns a test for whether the first setting in a response has this value. */
export function hasSetting(value: string): (response: ResponseTo<"DescribeConfigs">) => boolean {
  return ({ results }) => results[0]?.configs[0]?.value === value;
}

/** Whether a member has partitions, or is refused. */
export function hasAssignment({ errorCode, assignment }: MemberResponse): boolean {
  return errorCode !== 0 || Boolean(assignment?.topicPartitions.length);
}

/** Whether a member is told to release all partitions, or is refused. */
export function hasEmptyAssignment({ errorCode, assignment }: MemberResponse): boolean {
  return errorCode !== 0 || assignment?.topicPartitions.length === 0;
}

/** Notes that the change that a later step reads back was sent. */
export const keepChange = (): Partial<SeriesState> => ({ hasChanged: true });
/** Keeps the time of the response. */
export const keepTime = (): Partial<SeriesState> => ({ lastResponseTime: performance.now() });
/** Keeps the ID of the fetch session. */
export const keepSession = ({ sessionId }: ResponseTo<"Fetch">): Partial<SeriesState> => ({ sessionId });
/** Keeps the first partition of the series' topic. */
export const keepPartition = ({ topics }: Body, { name }: SeriesState): Partial<SeriesState> => ({
  partition: (topics.find((topic: Body) => topic.name === name) ?? topics[0])?.partitions[0],
});
/** Keeps the producer's ID and epoch. */
export const keepProducer = ({ producerId, producerEpoch }: Body): Partial<SeriesState> => ({
  producerId,
  producerEpoch,
});
/** Keeps the first member's ID. */
export const keepMember = ({ memberId }: ResponseTo<"JoinGroup">): Partial<SeriesState> => ({ memberId });
/** Keeps the second member's ID. */
export const keepSecondMember = ({ memberId }: Body): Partial<SeriesState> => ({ secondMemberId: memberId });

/** Keeps the ID of the first topic, if the version has one. */
export function keepTopicId({ topics }: ResponseTo<"Metadata">): Partial<SeriesState> {
  return topics[0]?.topicId ? { topicId: topics[0].topicId } : {};
}

/** Keeps the generation, and the member's ID if the response has one. */
export function keepGeneration({ memberId, generationId }: ResponseTo<"JoinGroup">): Partial<SeriesState> {
  return { generation: generationId, ...(memberId && { memberId }) };
}

/** Keeps the member's ID and epoch from a heartbeat that has succeeded. */
export function keepEpoch({ errorCode, memberId, memberEpoch }: MemberResponse): Partial<SeriesState> {
  return errorCode === 0 ? { generation: memberEpoch, ...(memberId && { memberId }) } : {};
}

/** Says whether a join has returned a member ID. */
export const describeMemberId = ({ memberId }: Body): Rows => ({ "(has a member ID)": String(memberId !== "") });

/** Says how many generations have passed since the last join. */
export function countGenerations({ generationId }: ResponseTo<"JoinGroup">, { generation }: SeriesState): Rows {
  return { "(generations later)": String(generationId - generation) };
}

/** Drops the entries of a list that aren't the series' own, because the cluster can have others. */
export function selectOwn(
  list: string,
  key: string,
  listNames = ({ name }: SeriesState): string[] => [name],
): (response: Body, series: SeriesState) => Body {
  return (response, series) => ({
    ...response,
    [list]: response[list].filter((entry: Body) => listNames(series).includes(entry[key])),
  });
}

/** Makes a check absent if its response has this error. */
export function exemptError(errorCode: number, reason: string): FindExemption {
  return (response) => (hasError(errorCode)(response) ? reason : undefined);
}

/** Makes a check absent on a broker without ACLs. */
export const exemptMissingAuthorizer: FindExemption = exemptError(
  errorCodes.SECURITY_DISABLED,
  "the broker has no authorizer",
);

/** A broker may drop a fetch session at any time. */
export function exemptEvictedSession({ errorCode }: ResponseTo<"Fetch">): string | undefined {
  return errorCode === errorCodes.FETCH_SESSION_ID_NOT_FOUND ? "the broker evicted the fetch session" : undefined;
}

/** A pause can last much longer than planned, because other series run in it. Then a member may rightly be gone. */
export function exemptLateHeartbeat(sessionMs: number): FindExemption {
  return (response, { previousRequestTime = 0 }) =>
    hasAnyError(response) && performance.now() - previousRequestTime > sessionMs
      ? "other checks took so long that the member's session ended"
      : undefined;
}

/** Makes a step absent if the broker lacks the API whose change it reads back. */
export function requireChange(api: string): (series: SeriesState) => string | undefined {
  return ({ hasChanged }) => (hasChanged ? undefined : `needs ${api}`);
}

/** Makes a step absent if the broker has no fetch sessions. */
export function requireSession({ sessionId }: SeriesState): string | undefined {
  return sessionId ? undefined : "the broker opened no fetch session";
}

/** Makes a step absent if the broker has no leader epochs. */
export function requireLeaderEpochs({ partition }: SeriesState): string | undefined {
  return partition?.leaderEpoch >= 0 ? undefined : "the broker has no leader epochs";
}
